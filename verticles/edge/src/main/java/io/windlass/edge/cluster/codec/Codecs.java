package io.windlass.edge.cluster.codec;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.feature.Feature;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The codecs for the commands, replies and relayed values of all features. Immutable. */
public final class Codecs {
    private final Map<String, Feature<?>> features = new HashMap<>();
    private final Map<Feature<?>, CommandCodec<?>> commands = new HashMap<>();
    private final ReplyCodec replies;
    private final NodeParts parts;

    /**
     * The codecs of these features.
     *
     * @param ofTheEdge rejections that belong to no feature
     */
    public Codecs(List<Feature<?>> all, List<? extends Rejection> ofTheEdge) {
        List<Rejection> rejections = new ArrayList<>(ofTheEdge);
        for (Feature<?> feature : all) {
            features.put(feature.name(), feature);
            commands.put(feature, new CommandCodec<>(feature));
            rejections.addAll(feature.rejections());
        }
        this.replies = new ReplyCodec(rejections);
        this.parts = new NodeParts(all);
    }

    /** Looks up a feature by name. */
    public Optional<Feature<?>> feature(String name) {
        return Optional.ofNullable(features.get(name));
    }

    /**
     * Returns the command codec of {@code feature}. The cast is safe: codecs are keyed by their
     * feature.
     */
    @SuppressWarnings("unchecked")
    public <S> CommandCodec<S> commands(Feature<S> feature) {
        return (CommandCodec<S>) commands.get(feature);
    }

    /** Returns the reply codec. */
    public ReplyCodec replies() {
        return replies;
    }

    /** Encodes a value for a cluster that writes {@code format}; one that is not plain data is a bug. */
    public byte[] encode(Object value, int format) {
        Sink sink = new Sink(512);
        new ValueOutput(sink, this, format).value(value);
        return sink.toBytes();
    }

    /**
     * Decodes a value of any format.
     *
     * @throws UnknownValueException if this version lacks a part of it
     */
    public Object decode(byte[] bytes) {
        return new ValueInput(new Source(bytes), this).value();
    }

    NodeParts parts() {
        return parts;
    }
}
