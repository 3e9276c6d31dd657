package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Reply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Splits a batch of requests by partition, and returns the replies in the order of the requests.
 *
 * <p>Filled on any thread of the caller, completed on its loop.
 *
 * @param <T> the request type
 */
final class SplitByPartition<T extends Verb.Routed<?>> {
    private final HostedGroup group;
    private final List<T> requests;
    private final Reply[] replies;
    private final IndexesByPartition indexes;
    private int count;

    /**
     * The requests for one partition.
     *
     * @param partition the index of the partition in its group
     * @param onReplies takes their replies in the same order, on the caller's loop
     */
    record Share<T>(int partition, List<T> items, Consumer<List<Reply>> onReplies) {}

    /** Prepares for {@code size} requests over {@code partitions} partitions. */
    SplitByPartition(HostedGroup group, int size) {
        this.group = group;
        this.requests = new ArrayList<>(Collections.nCopies(size, null));
        this.replies = new Reply[size];
        this.indexes = new IndexesByPartition(group.partitions().size(), size);
    }

    /** Adds the next request, or records its parse error as its reply. */
    void add(Read<T> read) {
        int index = count++;
        if (!(read instanceof Read.Good<T> good)) {
            replies[index] = Reply.of(((Read.Bad<T>) read).why());
            return;
        }
        OptionalInt partition = group.index(good.value().route());
        if (partition.isEmpty()) {
            replies[index] = HostedGroup.unrouted(good.value().route());
            return;
        }
        requests.set(index, good.value());
        indexes.add(partition.getAsInt(), index);
    }

    /**
     * Sends every share.
     *
     * @param home the mailbox of the caller's loop
     * @param onReplies called there when all requests have replies
     */
    void send(Mailbox<Runnable> home, Consumer<Share<T>> sender, Consumer<List<Reply>> onReplies) {
        indexes.send(
                home,
                (partition, some, onEnded) -> sender.accept(share(partition, some, onEnded)),
                () -> onReplies.accept(Arrays.asList(replies)));
    }

    private Share<T> share(int partition, int[] some, Runnable onEnded) {
        List<T> items = new ArrayList<>(some.length);
        for (int index : some) {
            items.add(requests.get(index));
        }
        return new Share<>(partition, items, ofShare -> {
            for (int i = 0; i < some.length; i++) {
                replies[some[i]] = ofShare.get(i);
            }
            onEnded.run();
        });
    }
}
