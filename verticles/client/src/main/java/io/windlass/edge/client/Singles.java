package io.windlass.edge.client;

import io.vertx.core.Vertx;
import io.windlass.edge.binary.PackedReplies;
import io.windlass.edge.binary.TransferFrame;
import io.windlass.edge.binary.TransferResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Batches single transfers, like the group commit of a log: transfers that are queued when a frame
 * can be sent go out together. Only retries wait for a timer.
 */
final class Singles {
    private static final int FRAME_MAX = 8_192;

    /** Two frames under load: the node works on one while the results of the other come in. */
    private static final int FRAMES_IN_FLIGHT = 2;

    /**
     * Fewer transfers than this are not split over two frames, and wait while a frame is in flight.
     */
    private static final int SHARE_MIN = 64;

    private final Vertx vertx;
    private final Waiting waiting;
    private final Runnable onReady;
    private final Consumer<Single> onRetry;
    private final ArrayDeque<Single> queue = new ArrayDeque<>();
    private Optional<Link> newest = Optional.empty();

    /** Counts only frames on the newest link, so that a closing link blocks nothing. */
    private int framesInFlight;

    /**
     * Creates an empty queue.
     *
     * @param onReady called when there is something to send
     * @param onRetry takes a transfer that is to be sent again, maybe to another node
     */
    Singles(Vertx vertx, Waiting waiting, Runnable onReady, Consumer<Single> onRetry) {
        this.onRetry = onRetry;
        this.vertx = vertx;
        this.waiting = waiting;
        this.onReady = onReady;
    }

    void add(Single single) {
        queue.add(single);
        onReady.run();
    }

    void drainTo(Singles other) {
        while (!queue.isEmpty()) {
            other.add(queue.remove());
        }
    }

    /** Sends as many queued transfers as the credit allows. */
    void flush(Link link) {
        if (!isNewest(link)) {
            newest = Optional.of(link);
            framesInFlight = 0;
        }
        while (mayFlush() && link.room() > 0) {
            Sent sent = new Sent(link, nextCount(link));
            if (sent.frame.count() == 0) {
                sent.frame.release();
                return;
            }
            framesInFlight++;
            link.commands(sent.frame, sent);
        }
    }

    private boolean isNewest(Link link) {
        return newest.isPresent() && newest.get() == link;
    }

    private boolean mayFlush() {
        int least = framesInFlight == 0 ? 1 : SHARE_MIN;
        return framesInFlight < FRAMES_IN_FLIGHT && queue.size() >= least;
    }

    private int nextCount(Link link) {
        int free = FRAMES_IN_FLIGHT - framesInFlight;
        int share = Math.max(SHARE_MIN, (queue.size() + free - 1) / free);
        int taken = Math.min(FRAME_MAX, Math.min(link.itemsMax(), link.room()));
        return Math.min(Math.min(queue.size(), share), taken);
    }

    /** A frame in flight and its transfers. */
    private final class Sent implements ReplyHandler {
        private final Link link;
        private final TransferFrame frame;
        private final Single[] singles;

        Sent(Link link, int count) {
            this.link = link;
            frame = new TransferFrame(count);
            singles = new Single[count];
            while (frame.count() < count && !queue.isEmpty()) {
                Single next = queue.remove();
                if (next.isOpen()) {
                    singles[frame.count()] = next;
                    next.write(frame);
                }
            }
        }

        @Override
        public void transferred(PackedReplies replies) {
            List<Single> again = new ArrayList<>();
            for (int place = 0; place < replies.count(); place++) {
                int index = replies.index(place);
                if (index >= 0 && index < singles.length && singles[index] != null) {
                    settle(singles[index], replies, place, again);
                    singles[index] = null;
                }
            }
            missed(again);
            releaseFrameSlot();
            retry(again);
            onReady.run();
        }

        @Override
        public void lost(String why) {
            List<Single> again = new ArrayList<>();
            missed(again);
            releaseFrameSlot();
            // No backoff here: the dialer already pauses before it reconnects.
            for (int i = again.size() - 1; i >= 0; i--) {
                queue.addFirst(again.get(i));
            }
            onReady.run();
        }

        private void releaseFrameSlot() {
            framesInFlight -= isNewest(link) ? 1 : 0;
        }

        /** Adds the transfers that got no result to {@code again}. */
        private void missed(List<Single> again) {
            for (Single single : singles) {
                if (single != null && single.isOpen()) {
                    single.missed(true);
                    again.add(single);
                }
            }
        }
    }

    private void settle(Single single, PackedReplies replies, int place, List<Single> again) {
        int code = replies.code(place);
        TransferResult result = replies.result(place);
        // "Not executed" says nothing about an earlier attempt whose outcome is open.
        if (result.isPending() || Codes.isForAnotherTime(code) || (single.mayBeDone() && code == Codes.STORAGE_FULL)) {
            single.missed(result.isPending() || code == Codes.OUTCOME_UNKNOWN);
            again.add(single);
        } else if (waiting.remove(single)) {
            single.complete(result);
        }
    }

    private void retry(List<Single> again) {
        if (!again.isEmpty()) {
            int attempts = 1;
            for (Single single : again) {
                attempts = Math.max(attempts, single.attempts());
            }
            vertx.setTimer(Dispatch.pauseMillis(attempts), timer -> again.forEach(onRetry));
        }
    }
}
