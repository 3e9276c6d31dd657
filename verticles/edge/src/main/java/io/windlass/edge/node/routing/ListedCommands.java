package io.windlass.edge.node.routing;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.cluster.codec.Codecs;
import io.windlass.edge.cluster.codec.CommandCodec;
import io.windlass.edge.cluster.codec.RequestHeader;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.IdempotentCommand;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A list of command objects and their replies. */
final class ListedCommands<S> implements OpenCommands {
    /** The estimated size of a reply. */
    private static final int REPLY_BYTES = 512;

    private final Feature<S> feature;
    private final Codecs codecs;
    private final List<Command<S>> commands;
    private final Reply[] replies;
    private int[] open;
    private int waiting;

    /** Takes ownership of the list {@code commands}. */
    ListedCommands(Feature<S> feature, Codecs codecs, List<Command<S>> commands) {
        this.feature = feature;
        this.codecs = codecs;
        this.commands = commands;
        this.replies = new Reply[commands.size()];
        this.open = new int[commands.size()];
        Arrays.setAll(open, index -> index);
    }

    /** The replies in the order of the commands. */
    List<Reply> replies() {
        return Arrays.asList(replies);
    }

    /** Encodes the replies for {@link #take} on the forwarding node. */
    byte[] answer() {
        Sink sink = new Sink(commands.size() * REPLY_BYTES);
        for (Reply reply : replies) {
            codecs.replies().write(reply, sink);
        }
        return sink.toBytes();
    }

    @Override
    public int count() {
        return open.length;
    }

    @Override
    public int bytes() {
        int bytes = 0;
        for (int index : open) {
            bytes += commands.get(index).bytes();
        }
        return bytes;
    }

    @Override
    public void submit(Partition partition, Runnable onDone) {
        partition.submitWhole(bytes(), isUrgent(), () -> submitEach(partition, onDone));
    }

    private void submitEach(Partition partition, Runnable onDone) {
        waiting = open.length;
        for (int index : open) {
            partition.submit(feature, commands.get(index), reply -> {
                replies[index] = reply;
                waiting--;
                if (waiting == 0) {
                    onDone.run();
                }
            });
        }
    }

    @Override
    public List<byte[]> request(int partition) {
        Sink sink = new Sink(bytes());
        new RequestHeader(RequestHeader.Form.COMMANDS, partition, feature.name()).write(sink);
        CommandCodec<S> codec = codecs.commands(feature);
        for (int index : open) {
            codec.write(commands.get(index), sink);
        }
        return List.of(sink.toBytes());
    }

    @Override
    public int format() {
        CommandCodec<S> codec = codecs.commands(feature);
        return Arrays.stream(open)
                .map(index -> codec.format(commands.get(index)))
                .max()
                .orElse(0);
    }

    @Override
    public boolean isLong() {
        return commands.stream().anyMatch(Command::isLong);
    }

    @Override
    public boolean isUrgent() {
        for (int index : open) {
            if (!commands.get(index).isUrgent()) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void take(byte[] answer) {
        Source source = new Source(answer);
        for (int index : open) {
            replies[index] = codecs.replies().read(source);
        }
    }

    @Override
    public void answer(Unavailable answer) {
        Reply reply = Reply.of(answer);
        for (int index : open) {
            replies[index] = reply;
        }
    }

    @Override
    public Optional<Unavailable.Reason> unavailable(int index) {
        return replies[open[index]].answer() instanceof Unavailable unavailable
                ? Optional.of(unavailable.reason())
                : Optional.empty();
    }

    @Override
    public boolean isRepeatable(int index) {
        return commands.get(open[index]) instanceof IdempotentCommand<?>;
    }

    @Override
    public void keep(int[] indexes) {
        int[] kept = new int[indexes.length];
        Arrays.setAll(kept, i -> open[indexes[i]]);
        open = kept;
    }
}
