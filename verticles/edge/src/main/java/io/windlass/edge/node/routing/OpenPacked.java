package io.windlass.edge.node.routing;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.cluster.codec.Codecs;
import io.windlass.edge.cluster.codec.CommandCodec;
import io.windlass.edge.cluster.codec.RequestHeader;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.packed.ItemCodec;
import io.windlass.kernel.packed.Packed;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.packed.PackedItems;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.events.Position;
import io.windlass.kernel.rule.IdempotentCommand;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The packed commands that one partition decides. Binary frames are forwarded as raw bytes, and items by their {@link
 * ItemCodec}. Without one, they travel as encoded command objects.
 */
final class OpenPacked<S> implements OpenCommands {
    private static final int HEADING_BYTES = 64;
    private static final int USUAL_ITEM_BYTES = 128;
    private static final int USUAL_OUTCOME_BYTES = 40;

    private final Feature<S> feature;
    private final Codecs codecs;
    private final PackedCommands<S> packed;
    private int[] places;

    /** The codec of the last request, which reads its answer. */
    private Optional<ItemCodec> sent = Optional.empty();

    /** Selects the commands at the indexes {@code places}, which must not be empty. */
    OpenPacked(Feature<S> feature, Forwarding forwarding, PackedCommands<S> packed, int[] places) {
        this.feature = feature;
        this.codecs = forwarding.codecs();
        this.packed = packed;
        this.places = places;
    }

    @Override
    public int count() {
        return places.length;
    }

    @Override
    public int bytes() {
        return places.length * packed.commandBytes();
    }

    @Override
    public void submit(Partition partition, Runnable onDone) {
        partition.submit(feature, packed, places, onDone);
    }

    @Override
    public List<byte[]> request(int partition) {
        if (packed instanceof Packed<S> bytes) {
            Packed.Frame frame = bytes.frame(places);
            Sink sink = new Sink(HEADING_BYTES);
            new RequestHeader(RequestHeader.Form.PACKED, partition, feature.name()).write(sink);
            sink.u32(frame.kind()).u32(frame.caller().tenant());
            sink.u8(frame.caller().reads() ? 1 : 0);
            return List.of(sink.toBytes(), frame.commands());
        }
        Sink sink = new Sink(HEADING_BYTES + places.length * USUAL_ITEM_BYTES);
        if (packed.hasClaims()) {
            new RequestHeader(RequestHeader.Form.CLAIMS, partition, feature.name()).write(sink);
            ForwardedClaims.write(packed, places, sink);
        }
        sent = ((PackedItems<S>) packed).codec(places);
        if (sent.isPresent()) {
            new RequestHeader(RequestHeader.Form.ITEMS, partition, feature.name()).write(sink);
            sent.get().writeItems(sink);
            return List.of(sink.toBytes());
        }
        new RequestHeader(RequestHeader.Form.COMMANDS, partition, feature.name()).write(sink);
        CommandCodec<S> codec = codecs.commands(feature);
        for (int place : places) {
            codec.write(((PackedItems<S>) packed).command(place), sink);
        }
        return List.of(sink.toBytes());
    }

    @Override
    public void take(byte[] answer) {
        if (packed instanceof Packed<S> bytes) {
            bytes.take(places, answer);
            return;
        }
        Source source = new Source(answer);
        if (sent.isPresent()) {
            sent.get().readOutcomes(source, place -> readReply(place, source));
        } else {
            Arrays.stream(places).forEach(place -> readReply(place, source));
        }
    }

    private void readReply(int place, Source source) {
        Reply reply = codecs.replies().read(source);
        packed.answered(place, reply.answer(), reply.replayed());
        for (Position position : reply.positions()) {
            packed.stands(place, position.partition(), position.sequence());
        }
    }

    /** Encodes the outcomes of forwarded items for {@link #take} on the forwarding node. */
    byte[] outcomes() {
        ItemCodec codec = ((PackedItems<S>) packed).codec(places).orElseThrow();
        Sink sink = new Sink(places.length * USUAL_OUTCOME_BYTES);
        codec.writeOutcomes(sink, place -> codecs.replies().write(Reply.ofItem(codec.outcomes(), place), sink));
        return sink.toBytes();
    }

    @Override
    public void answer(Unavailable answer) {
        for (int place : places) {
            packed.answered(place, answer, false);
        }
    }

    @Override
    public Optional<Unavailable.Reason> unavailable(int index) {
        return packed.unavailable(places[index]);
    }

    @Override
    public boolean isRepeatable(int index) {
        return packed instanceof Packed<S>
                || ((PackedItems<S>) packed).command(places[index]) instanceof IdempotentCommand<?>;
    }

    @Override
    public void keep(int[] indexes) {
        int[] kept = new int[indexes.length];
        Arrays.setAll(kept, i -> places[indexes[i]]);
        places = kept;
    }
}
