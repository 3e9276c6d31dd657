package io.windlass.edge.node.routing;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.edge.cluster.codec.CommandCodec;
import io.windlass.edge.cluster.codec.RequestHeader;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.overload.Shed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.PackedFeature;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.packed.Packed;
import io.windlass.kernel.packed.PackedItems;
import io.windlass.kernel.rule.Command;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Executes commands that other nodes forward to this one as the leader. If it is not the leader, it
 * refuses them and never forwards to a third node. Used on event loops.
 *
 * @param groups provides the admission limits, shared with this node's own clients
 * @param partitions finds the replica of a partition
 */
record ForwardDesk(
        Forwarding forwarding, HostedGroups groups, IntFunction<Optional<PartitionVerticle>> partitions, Relay relay)
        implements PeerCalls.Server {
    /** See {@link RequestHeader}. */
    private static final byte[] NOT_HERE = {};

    @Override
    public void serve(String node, byte[] request, Consumer<byte[]> onAnswer) {
        Source source = new Source(request);
        RequestHeader heading = RequestHeader.read(source);
        if (heading.form() == RequestHeader.Form.RELAY) {
            relay.serve(node, heading.partition(), source, onAnswer);
            return;
        }
        Optional<PartitionVerticle> replica = partitions.apply(heading.partition());
        if (heading.form() == RequestHeader.Form.LEADER) {
            Optional<String> leader =
                    replica.flatMap(one -> one.leadership().leader().node());
            onAnswer.accept(leader.orElse("").getBytes(StandardCharsets.UTF_8));
            return;
        }
        Optional<PartitionVerticle> partition =
                replica.filter(one -> one.leadership().isHere());
        Optional<Feature<?>> feature = forwarding.codecs().feature(heading.feature());
        boolean isTaken = partition.isPresent()
                && feature.isPresent()
                && takes(feature.get(), partition.get())
                && serve(heading, feature.get(), partition.get(), source, onAnswer);
        if (!isTaken) {
            onAnswer.accept(NOT_HERE);
        }
    }

    /** No node hosts a new group before all its leaders have answered {@link GroupSplits#wholeFrom}. */
    private boolean takes(Feature<?> feature, PartitionVerticle partition) {
        return groups.hosting(partition).isThere()
                || (feature instanceof FormatFeature
                        && Lineage.generation(partition.settings().number()) == 0);
    }

    /** Returns false and executes nothing if this version does not know the command type. */
    private <S> boolean serve(
            RequestHeader heading,
            Feature<S> feature,
            PartitionVerticle partition,
            Source source,
            Consumer<byte[]> onAnswer) {
        if (heading.form() == RequestHeader.Form.COMMANDS) {
            return commands(feature, partition, source, onAnswer);
        }
        if (heading.form() == RequestHeader.Form.ITEMS) {
            decide(feature, partition, items(feature, source), onAnswer);
            return true;
        }
        if (heading.form() == RequestHeader.Form.CLAIMS) {
            claims(feature, partition, source, onAnswer);
            return true;
        }

        int number = source.u32();
        int tenant = source.u32();
        Packed.Caller caller = new Packed.Caller(tenant, source.u8() != 0);
        byte[] bytes = source.raw(source.remaining());
        Optional<Packed<S>> packed = PackedFeature.packedOf(feature).stream()
                .filter(kind -> kind.number() == number)
                .findFirst()
                .flatMap(kind -> kind.opener().open(caller, bytes));
        packed.ifPresent(opened -> {
            int[] places = IntStream.range(0, opened.count()).toArray();
            List<PartitionVerticle> all = groups.of(feature);
            for (int place : places) {
                PackedCall.decides(opened, place, all);
            }
            OpenCommands open = new OpenPacked<>(feature, forwarding, opened, places);
            new ReadBefore<>(
                            feature,
                            opened,
                            all,
                            forwarding,
                            forwarding.callers().home())
                    .start(() -> decide(partition, open, opened::results, onAnswer));
        });
        return packed.isPresent();
    }

    private <S> PackedItems<S> items(Feature<S> feature, Source source) {
        return ((PackedFeature<S>) feature).readItems(relay.tables()::get, source);
    }

    private <S> void decide(
            Feature<S> feature, PartitionVerticle partition, PackedItems<S> items, Consumer<byte[]> onAnswer) {
        OpenPacked<S> open = new OpenPacked<>(
                feature, forwarding, items, IntStream.range(0, items.count()).toArray());
        decide(partition, open, open::outcomes, onAnswer);
    }

    private <S> void claims(Feature<S> feature, PartitionVerticle partition, Source source, Consumer<byte[]> onAnswer) {
        ForwardedClaims claims = ForwardedClaims.read(source);
        if (RequestHeader.read(source).form() == RequestHeader.Form.ITEMS) {
            PackedItems<S> items = items(feature, source);
            claims.giveTo(items);
            decide(feature, partition, items, onAnswer);
            return;
        }
        ClaimingCommands<S> all = new ClaimingCommands<>(read(feature, source).orElseThrow(), claims.areSingle(), 0);
        claims.giveTo(all);
        int[] places = IntStream.range(0, all.count()).toArray();
        Supplier<byte[]> replies = () -> {
            Sink sink = new Sink(0);
            IntStream.of(places).forEach(place -> forwarding.codecs().replies().write(all.reply(place), sink));
            return sink.toBytes();
        };
        decide(partition, new OpenPacked<>(feature, forwarding, all, places), replies, onAnswer);
    }

    private <S> boolean commands(
            Feature<S> feature, PartitionVerticle partition, Source source, Consumer<byte[]> onAnswer) {
        Optional<ListedCommands<S>> open =
                read(feature, source).map(commands -> new ListedCommands<>(feature, forwarding.codecs(), commands));
        open.ifPresent(commands -> decide(partition, commands, commands::answer, onAnswer));
        return open.isPresent();
    }

    /** Empty if this version does not know one of the commands. */
    private <S> Optional<List<Command<S>>> read(Feature<S> feature, Source source) {
        CommandCodec<S> codec = forwarding.codecs().commands(feature);
        List<Command<S>> commands = new ArrayList<>();
        while (source.remaining() > 0) {
            Optional<Command<S>> command = codec.read(source);
            if (command.isEmpty()) {
                return Optional.empty();
            }
            commands.add(command.get());
        }
        return Optional.of(commands);
    }

    private void decide(
            PartitionVerticle partition, OpenCommands commands, Supplier<byte[]> answer, Consumer<byte[]> onAnswer) {
        int count = commands.count();
        Mailbox<Runnable> home = forwarding.callers().home();
        HostedGroup group = groups.hosting(partition);
        if (!group.isThere()) {
            LocalTask.send(partition, commands, () -> home.put(() -> onAnswer.accept(written(commands, answer))));
            return;
        }
        Runnable done = () -> home.put(() -> {
            group.admission().leave(count);
            onAnswer.accept(written(commands, answer));
        });
        Runnable start = () -> LocalTask.send(partition, commands, done);
        Runnable refuse = () -> {
            Shed.COMMANDS.add();
            commands.answer(NodeReplies.FULL);
            onAnswer.accept(written(commands, answer));
        };
        if (group.batches().enter(count, commands.isUrgent())) {
            start.run();
        } else if (group.admission().isSmall(count)) {
            refuse.run();
        } else {
            group.batches().add(new WaitingBatches.Batch(count, commands.bytes(), home, start, refuse));
        }
    }

    /** Encodes the answer, or a failure if encoding throws, so that the peer does not time out. */
    private static byte[] written(OpenCommands commands, Supplier<byte[]> answer) {
        try {
            return answer.get();
        } catch (RuntimeException | Error exception) {
            InternalErrors.PEER.add(exception);
            commands.answer(Unavailable.FAILED);
            return answer.get();
        }
    }
}
