package io.windlass.kernel.feature.contract;

import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.EffectFeature;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.ErrandFeature;
import io.windlass.kernel.feature.EvictingFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.JobFeature;
import io.windlass.kernel.feature.LogReadingFeature;
import io.windlass.kernel.feature.PublishingFeature;
import io.windlass.kernel.feature.RespFeature;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.feature.UserDataFeature;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.query.LogJob;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/** The optional parts of any feature; each is empty if the feature lacks its interface. */
public final class OptionalParts {
    private OptionalParts() {}

    public static <S> List<Command<S>> due(Feature<S> feature, S committed, Deadlines deadlines) {
        return feature instanceof ScheduledFeature<S> own ? own.due(committed, deadlines) : List.of();
    }

    public static <S> List<LoggedEvents.Maker<S>> dueFromLog(Feature<S> feature, S committed, Deadlines deadlines) {
        return feature instanceof LogReadingFeature<S> own ? own.dueFromLog(committed, deadlines) : List.of();
    }

    public static <S> Optional<LogJob<S>> dueJob(Feature<S> feature, S committed, Deadlines deadlines) {
        return feature instanceof JobFeature<S> own ? own.dueJob(committed, deadlines) : Optional.empty();
    }

    public static <S> List<Command<S>> evictions(
            Feature<S> feature, S committed, Deadlines deadlines, IntPredicate isShort) {
        return feature instanceof EvictingFeature<S> own ? own.evictions(committed, deadlines, isShort) : List.of();
    }

    public static <S> List<Effect<S>> effects(Feature<S> feature, S committed, Deadlines deadlines) {
        return feature instanceof EffectFeature<S> own ? own.effects(committed, deadlines) : List.of();
    }

    public static <S> List<Errand<S>> errands(Feature<S> feature, S committed) {
        return feature instanceof ErrandFeature<S> own ? own.errands(committed) : List.of();
    }

    public static <S> List<Command<S>> sharedChanges(Feature<S> feature, S committed, long after) {
        return feature instanceof SharingFeature<S> own ? own.sharedChanges(committed, after) : List.of();
    }

    public static <S> List<RespCommand<S>> respCommands(Feature<S> feature) {
        return feature instanceof RespFeature<S> own ? own.respCommands() : List.of();
    }

    public static <S> List<String> userRoutes(Feature<S> feature) {
        return feature instanceof UserDataFeature<S> own ? own.userRoutes() : List.of();
    }

    public static <S> List<String> webhookEvents(Feature<S> feature) {
        return feature instanceof PublishingFeature<S> own ? own.webhookEvents() : List.of();
    }

    public static <S> List<String> malformedCodes(Feature<S> feature) {
        return feature instanceof DocumentedFeature<S> own ? own.malformedCodes() : List.of();
    }
}
