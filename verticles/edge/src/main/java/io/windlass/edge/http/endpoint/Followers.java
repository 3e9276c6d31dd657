package io.windlass.edge.http.endpoint;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.windlass.edge.request.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The clients of one event loop that follow events. Those at the same cut share a page, which is
 * read and rendered once. Requests go first: on a full loop the followers fall behind. Used on that
 * loop.
 */
final class Followers {
    private static final int PAGES_MAX = 32;
    private static final int BUSY_POLLS_MAX = 2;
    private static final int QUIET_POLLS_MAX = 8;

    /** A page with fewer rows is cheap, and would only displace the others. */
    static final int ROWS_MIN = 16;

    private final Map<String, List<Waiter>> waiting = new HashMap<>();
    private final Map<String, ListedRows> recent = new LinkedHashMap<>();
    private final BackgroundTurns turns = new BackgroundTurns();

    /** Two lanes, so that a busy stream does not wait for a round of all quiet ones. */
    private final PollLane busy = new PollLane(BUSY_POLLS_MAX, turns::add);

    private final PollLane quiet = new PollLane(QUIET_POLLS_MAX, turns::add);
    private int resting;

    private record Waiter(Consumer<ListedRows> onPage, Consumer<Problem> onTrouble) {}

    /** The followers of the current event loop. */
    static Followers here() {
        Context context = Vertx.currentContext();
        if (context.get(Followers.class) == null) {
            context.put(Followers.class, new Followers());
        }
        return context.get(Followers.class);
    }

    /**
     * Gets a page for a caller that the endpoint has served before.
     *
     * @param isBusy whether the caller's last page was large
     */
    void ask(ListPages pages, String query, boolean isBusy, Consumer<ListedRows> onPage, Consumer<Problem> onTrouble) {
        String key = pages.caller().tenant() + pages.call().endpoint().path() + pages.path() + query;
        ListedRows known = recent.get(key);
        if (known != null) {
            turns.add(() -> onPage.accept(known));
            return;
        }
        List<Waiter> waiters = waiting.computeIfAbsent(key, any -> new ArrayList<>());
        waiters.add(new Waiter(onPage, onTrouble));
        if (waiters.size() == 1) {
            (isBusy ? busy : quiet).add(onEnd -> read(pages, query, key, onEnd));
        }
    }

    /** Runs {@code step} of a long response after the loop has read its sockets. */
    void later(Runnable step) {
        turns.add(step);
    }

    private void read(ListPages pages, String query, String key, Runnable onEnd) {
        pages.ask(
                query,
                (page, reply) -> {
                    arrived(key, page);
                    onEnd.run();
                },
                problem -> {
                    waiting.remove(key).forEach(one -> later(() -> one.onTrouble.accept(problem)));
                    onEnd.run();
                });
    }

    /** The number of followers that wait for their next poll. */
    int resting() {
        return resting;
    }

    void rest(long millis, Runnable then) {
        resting++;
        Vertx.currentContext().owner().setTimer(millis, timer -> {
            resting--;
            then.run();
        });
    }

    private void arrived(String key, ListedRows page) {
        if (page.rows().size() >= ROWS_MIN) {
            recent.put(key, page);
        }
        if (recent.size() > PAGES_MAX) {
            recent.remove(recent.keySet().iterator().next());
        }
        waiting.remove(key).forEach(one -> later(() -> one.onPage.accept(page)));
    }
}
