package io.windlass.server.simulation.harness;

import io.windlass.edge.json.JsonReader;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.PageFeature;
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
import java.util.function.Function;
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
        Page<S> page = PageFeature.pagesOf(feature).stream()
                .filter(one -> path.equals(one.method() + " " + one.path()))
                .findFirst()
                .orElseThrow();
        Page.Reading<S> reading = page.reader().read(visit);
        Consumer<Reply> shown = reply -> then.accept(reading.shown().apply(reply.answer()));

        Function<Route, Life> at =
                route -> lives.get(route.partition(partitions).orElseThrow());
        var plans = new SimulatedPlans<S>(
                partitions,
                (one, onReply) -> at.apply(one.route()).post(here -> here.ask(feature, one.question(), onReply)),
                (one, onReply) -> at.apply(one.route()).post(here -> here.submit(feature, one.command(), onReply)));
        if (reading.verb() instanceof Verb.Submit<S> submit) {
            plans.submitter().accept(good(submit.reader().read(visit)), shown);
        } else {
            plans.run(good(((Verb.Ask<S>) reading.verb()).reader().read(visit)), shown);
        }
    }

    private static <T> T good(Read<? extends T> read) {
        return ((Read.Good<? extends T>) read).value();
    }
}
