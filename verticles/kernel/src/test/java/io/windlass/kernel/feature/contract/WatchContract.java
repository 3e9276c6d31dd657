package io.windlass.kernel.feature.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Follower;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Checks that watchers receive every change once, in messages that match their declaration. */
final class WatchContract {
    /** Events from the log are delivered in parts; this limits their number. */
    private static final int PARTS_MAX = 10;

    private WatchContract() {}

    static <S> void step(LiveRun<S> live, RequestGenerator generator, Endpoint<S> endpoint, Verb.Watch<S> verb) {
        var request = generator.request(endpoint, live.shared());
        if (!(verb.reader().read(request) instanceof Read.Good<Verb.Watching<S>> good)
                || !(live.ask(good.value().first().question()) instanceof Answer.Accepted)) {
            return;
        }
        Watcher<S> watcher = good.value().watcher();
        List<Document> all = news(live, watcher);
        assertTrue(!all.isEmpty(), "who begins to watch is told nothing");
        all.forEach(message -> conforms(verb.messages(), message));
        for (int part = 0; watcher instanceof Follower<S> && part < PARTS_MAX; part++) {
            news(live, watcher).forEach(message -> conforms(verb.messages(), message));
        }
        assertEquals(List.of(), news(live, watcher), "something is told twice");
    }

    private static <S> List<Document> news(LiveRun<S> live, Watcher<S> watcher) {
        if (watcher instanceof Follower<S> follower) {
            Plans.run(follower.next(), List.of(live));
            return follower.found();
        }
        List<Document> news = new ArrayList<>();
        live.ask((rows, now) -> {
            news.addAll(live.feature().read(rows, () -> watcher.news(rows)));
            return new Finding.Found<>(Answer.done(out -> {}));
        });
        return news;
    }

    private static void conforms(List<Result> declared, Document message) {
        Set<String> met = new TreeSet<>();
        boolean isDeclared = declared.stream().anyMatch(one -> isLike(one, message, met));
        assertTrue(isDeclared, () -> "not declared: " + JsonText.of(Answer.done(message)));
    }

    private static boolean isLike(Result declared, Document message, Set<String> met) {
        try {
            Conformance.check("message", declared, message, met);
            return true;
        } catch (AssertionError other) {
            return false;
        }
    }
}
