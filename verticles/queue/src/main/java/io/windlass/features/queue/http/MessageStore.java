package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.topics.MessageDecoder;
import io.windlass.features.queue.workers.Work;
import io.windlass.features.queue.workers.Worker;
import io.windlass.kernel.endpoint.Plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;

/** The place where the messages of a poll are: the logs, or a Kafka cluster. */
public interface MessageStore {
    /**
     * The first messages from the start of a portion on, at most as many as it has offsets. Where a new portion has
     * offsets without a message, they reach beyond it.
     *
     * @param next the first offset that was not read
     */
    record Bodies(List<ReadMessage> messages, long next, int bytes) {
        /** Collects them from {@code reading}, which visits messages and returns the offset to continue at. */
        private static Bodies of(Portion portion, int bytesWanted, ToLongFunction<MessageDecoder.Visitor> reading) {
            long end = portion.isNew() ? Long.MAX_VALUE : portion.to();
            List<ReadMessage> messages = new ArrayList<>();
            int[] bytes = {0};
            long next = reading.applyAsLong((offset, content) -> {
                if (offset < end) {
                    messages.add(ReadMessage.of(portion.lane().partition(), offset, content));
                    bytes[0] += content.bytes();
                }
                return offset + 1 < end && messages.size() < portion.count() && bytes[0] < bytesWanted;
            });
            return new Bodies(messages, Math.min(end, next), bytes[0]);
        }

        Bodies omitting(int omittedBytes) {
            return omittedBytes == 0
                    ? this
                    : new Bodies(
                            messages.stream()
                                    .map(one -> one.omitting(omittedBytes))
                                    .toList(),
                            next,
                            bytes);
        }

        /** Reads one portion after the other, until one is incomplete or the bytes are reached. */
        public static List<Bodies> ofEach(
                List<Portion> portions, int bytesWanted, ToLongBiFunction<Portion, MessageDecoder.Visitor> reading) {
            List<Bodies> all = new ArrayList<>();
            int bytesLeft = bytesWanted;
            for (Portion portion : portions) {
                Bodies read = of(portion, bytesLeft, visitor -> reading.applyAsLong(portion, visitor));
                all.add(read);
                bytesLeft -= read.bytes;
                if (bytesLeft <= 0 || read.next < portion.to()) {
                    break;
                }
            }
            return all;
        }
    }

    /** The work of the logs that have some within {@code waitNanos}, see {@link FindWork}. */
    Step<Topics, Map<Integer, Work>> find(
            PollRound round, IntFunction<Worker> workerOfLog, long waitNanos, boolean prepares);

    /** Reads leased offsets, see {@link Bodies#ofEach}. */
    Step<Topics, List<Bodies>> read(int log, List<Portion> portions, int bytesWanted);
}
