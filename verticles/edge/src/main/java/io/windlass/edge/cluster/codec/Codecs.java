package io.windlass.edge.cluster.codec;

import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.feature.Feature;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The codecs for the commands and replies of all features. Immutable. */
public final class Codecs {
    private final Map<String, Feature<?>> features = new HashMap<>();
    private final Map<Feature<?>, CommandCodec<?>> commands = new HashMap<>();
    private final ReplyCodec replies;
    private final ValueCodec values;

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
        this.values = new ValueCodec(all, replies);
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

    /** Returns the codec of relayed values. */
    public ValueCodec values() {
        return values;
    }
}
