package io.windlass.server.simulation.harness;

import io.windlass.edge.json.JsonReader;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.PageAnswer;
import io.windlass.kernel.protocol.PageRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Serves pages of features as the edge does. */
public record PageVisits(Caller.Site site, int partitions) {

    /** A request to a page. */
    public record Visit(long timeNanos, Map<String, String> parameters, Map<String, String> headers, String text)
            implements PageRequest {
        @Override
        public int tenant() {
            return 0;
        }

        @Override
        public List<String> path() {
            return List.of();
        }

        @Override
        public Optional<String> header(String name) {
            return Optional.ofNullable(headers.get(name));
        }

        @Override
        public byte[] body() {
            return text.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public JsonMembers members() {
            return JsonReader.read(body()) instanceof Read.Good<Map<String, Object>> good
                    ? new JsonMembers(good.value())
                    : JsonMembers.NONE;
        }

        @Override
        public <T extends SharedTable> T shared(Class<T> type) {
            throw new Violation("no page here asks for " + type);
        }
    }

    /** Passes the page on; it is empty if the node failed. */
    public <S> void open(Feature<S> feature, String path, Visit visit, Consumer<Optional<PageAnswer>> then) {
        List<Life> lives = IntStream.range(0, partitions)
                .mapToObj(site::serving)
                .flatMap(Optional::stream)
                .toList();
        if (lives.size() < partitions) {
            then.accept(Optional.empty());
            return;
        }
        Page<S> page = feature.pages().stream()
                .filter(one -> path.equals(one.method() + " " + one.path()))
                .findFirst()
                .orElseThrow();
        Page.Reading<S> reading = page.reader().read(visit);
        Consumer<Reply> shown = reply -> then.accept(reading.shown().apply(reply.answer()));

        if (reading.verb() instanceof Verb.Submit<S> submit) {
            Verb.Intent<S> intent = good(submit.reader().read(visit));
            lives.get(intent.route().partition(partitions).orElseThrow())
                    .post(here -> here.submit(feature, intent.command(), shown));
        } else {
            Verb.Asking<S> asking = good(((Verb.Ask<S>) reading.verb()).reader().read(visit));
            if (!(asking instanceof Verb.Inquiry<S> inquiry)) {
                gather(lives, feature, (Verb.Gathering<S>) asking, 0, shown);
                return;
            }
            lives.get(inquiry.route().partition(partitions).orElseThrow())
                    .post(here -> here.ask(feature, inquiry.question(), shown));
        }
    }

    private <S> void gather(
            List<Life> lives, Feature<S> feature, Verb.Gathering<S> gathering, int index, Consumer<Reply> then) {
        if (index == partitions) {
            gathering
                    .answer()
                    .ifPresentOrElse(
                            answer -> then.accept(Reply.of(answer)), () -> gather(lives, feature, gathering, 0, then));
            return;
        }
        if (!gathering.asks(index, partitions)) {
            gather(lives, feature, gathering, index + 1, then);
            return;
        }
        Consumer<Reply> next = reply -> {
            if (reply.isAccepted()) {
                gather(lives, feature, gathering, index + 1, then);
            } else {
                then.accept(reply);
            }
        };
        lives.get(index).post(here -> here.ask(feature, gathering.question(index), next));
    }

    private static <T> T good(Read<? extends T> read) {
        return ((Read.Good<? extends T>) read).value();
    }
}
