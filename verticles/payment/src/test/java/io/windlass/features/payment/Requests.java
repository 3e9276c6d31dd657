package io.windlass.features.payment;

import io.windlass.base.wire.Hmac;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.PageFeature;
import io.windlass.kernel.feature.contract.Conformance;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.feature.contract.ReadRequest;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.PageAnswer;
import io.windlass.kernel.protocol.PageRequest;
import io.windlass.kernel.query.Question;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Serves the endpoints and pages of a feature on a {@link MoneyPartition}, as the edge does. */
public record Requests<S>(MoneyPartition partition, MoneyPartition.Hosted<S> hosted) {
    private record Visit(
            List<String> path,
            Map<String, String> parameters,
            String text,
            JsonMembers members,
            MoneyPartition partition)
            implements PageRequest {
        @Override
        public int tenant() {
            return 0;
        }

        @Override
        public long timeNanos() {
            return partition.nowNanos();
        }

        @Override
        public Optional<String> header(String name) {
            return Optional.ofNullable(parameters.get(name));
        }

        @Override
        public byte[] body() {
            return text.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public <T extends SharedTable> T shared(Class<T> type) {
            return type.cast(partition.wallet.shared());
        }
    }

    /** Opens a page, commits, and returns the body or the answer as text. */
    String open(String name, List<String> path, Map<String, String> fields, String body) {
        Visit visit = new Visit(path, fields, body, new JsonMembers(Map.copyOf(fields)), partition);
        Page.Reading<S> reading = PageFeature.pagesOf(hosted.feature).stream()
                .filter(one -> name.equals(one.method() + " " + one.path()))
                .findFirst()
                .orElseThrow()
                .reader()
                .read(visit);
        Answer answer = serve(reading.verb(), visit);
        partition.commit();
        return reading.shown()
                .apply(answer)
                .map(PageAnswer::body)
                .orElseGet(() -> answer instanceof Malformed ? answer.toString() : JsonText.of(answer));
    }

    /** Delivers a signed webhook of Stripe, and does not commit. */
    Answer webhook(String type, Map<String, Object> object, String secret, String... tenant) {
        long time = partition.nowNanos() / 1_000_000_000L;
        String mac = HexFormat.of().formatHex(Hmac.of(secret.getBytes(StandardCharsets.UTF_8), time + "." + type));
        Visit visit = new Visit(
                List.of(tenant),
                Map.of("Stripe-Signature", "t=" + time + ",v1=" + mac),
                type,
                new JsonMembers(Map.of("type", type, "data", Map.of("object", object))),
                partition);
        String path = "/v1/psp/stripe/webhooks" + (tenant.length == 0 ? "" : "/{tenant}");
        return serve(
                PageFeature.pagesOf(hosted.feature).stream()
                        .filter(page -> page.path().equals(path))
                        .findFirst()
                        .orElseThrow()
                        .reader()
                        .read(visit)
                        .verb(),
                visit);
    }

    /** Calls an endpoint with names and values of fields, and commits. A batch has one item. */
    public Answer call(String name, Object... fields) {
        Map<String, Object> raw = new HashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            raw.put((String) fields[i], fields[i + 1]);
        }
        Endpoint<S> route = hosted.endpoint(name);
        Endpoint<S> endpoint = route.verb() instanceof Verb.Batch<S> batch
                ? batch.item().with(batch.item().fields(), batch.item().id(), batch.submit())
                : route;
        Answer answer = then(
                ReadRequest.read(0, partition.wallet.shared(), endpoint.fields(), raw),
                request -> serve(endpoint.verb(), request));
        partition.commit();
        return Conformance.checked(endpoint, answer);
    }

    Answer serve(Verb<S> verb, Request request) {
        if (verb instanceof Verb.Submit<S> submit) {
            return then(submit.reader().read(request), this::submit);
        }
        if (verb instanceof Verb.Run<S> run) {
            return then(run.reader().read(request), this::ask);
        }
        if (verb instanceof Verb.Ask<S> ask) {
            return then(ask.reader().read(request), this::ask);
        }
        return partition.survey(((Verb.Scan<S>) verb).survey().apply(request));
    }

    private Answer submit(Verb.Intent<S> intent) {
        Answer guarded = intent.guard().map(this::ask).orElse(Plan.OK);
        return guarded instanceof Answer.Accepted
                ? hosted.submit(intent.command()).get()
                : guarded;
    }

    private Answer ask(Verb.Asking<S> asking) {
        if (asking instanceof Plan<S> plan) {
            return Plans.runAlone(plan, this::ask, this::submit);
        }
        return ask(((Verb.Inquiry<S>) asking).question());
    }

    private Answer ask(Question<S> question) {
        return hosted.answer(hosted.read(() -> question.ask(hosted.committed, partition.committedMoment())));
    }

    private static <T> Answer then(Read<T> read, Function<T, Answer> next) {
        return read instanceof Read.Good<T> good ? next.apply(good.value()) : ((Read.Bad<T>) read).why();
    }
}
