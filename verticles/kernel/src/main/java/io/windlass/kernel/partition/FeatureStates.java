package io.windlass.kernel.partition;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.FinalFile;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Tables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The features that live in one partition, with their states. */
final class FeatureStates {
    private final Map<Feature<?>, Hosted<?>> byFeature = new HashMap<>();
    private final Map<Feature<?>, Long> published = new HashMap<>();
    private final List<Hosted<?>> all = new ArrayList<>();
    private final Optional<Hosted<Formats>> formats;

    FeatureStates(List<Feature<?>> features, Tables tables) {
        for (Feature<?> feature : features) {
            Hosted<?> hosted = Hosted.of(feature, tables);
            all.add(hosted);
            byFeature.put(feature, hosted);
            published.put(feature, 0L);
        }
        this.formats = features.contains(FormatFeature.ONLY) ? Optional.of(of(FormatFeature.ONLY)) : Optional.empty();
    }

    static Tables tables(List<Feature<?>> features) {
        List<RowType<?>> types = new ArrayList<>();
        features.forEach(feature -> types.addAll(feature.tables()));
        return new Tables(types);
    }

    List<Hosted<?>> all() {
        return all;
    }

    @SuppressWarnings("unchecked")
    <S> Hosted<S> of(Feature<S> feature) {
        Hosted<?> hosted = byFeature.get(feature);
        Invariant.hold(hosted != null, "a feature was asked for in a partition without it");
        return (Hosted<S>) hosted;
    }

    /**
     * The newest format that events may be written in; unlimited if the partition tracks no format
     * or has no other replica. The raise of any partition counts, so a group that is created later needs none.
     */
    int format(Consensus group, PartitionObserver observer) {
        return formats.isEmpty() || group.isAlone()
                ? Integer.MAX_VALUE
                : Math.max(observer.clusterFormat(), formats.get().decided().inUse());
    }

    /**
     * Casts a decoded event to the type of {@code hosted}; empty if it belongs to another feature.
     */
    @SuppressWarnings("unchecked")
    static <S> Optional<Event<S>> typed(Hosted<S> hosted, EventCodec.Found<?> found) {
        return found.hosted().equals(hosted) ? Optional.of((Event<S>) found.event()) : Optional.empty();
    }

    /** Like {@link #typed}, with the event's name and moment. */
    @SuppressWarnings("unchecked")
    static <S> Optional<LoggedEvents.Logged<S>> logged(Hosted<S> hosted, EventCodec.Found<?> found, Moment moment) {
        return typed(hosted, found)
                .map(event -> new LoggedEvents.Logged<>(found.name(), event, (Event<S>) found.stored(), moment));
    }

    /**
     * The commands to decide before all others; {@code done} runs when all of them have committed.
     */
    List<WaitingCommand<?>> genesis(long now, Runnable done) {
        List<WaitingCommand<?>> commands = new ArrayList<>();
        int[] open = new int[1];
        for (Hosted<?> hosted : all) {
            commands.addAll(genesisOf(hosted, now, () -> {
                open[0]--;
                if (open[0] == 0) {
                    done.run();
                }
            }));
        }
        open[0] = commands.size();
        if (commands.isEmpty()) {
            done.run();
        }
        return commands;
    }

    /** Publishes the shared tables and the format, if they have changed. */
    void publish(PartitionObserver observer) {
        all.forEach(hosted -> publish(hosted, observer));
        int format =
                formats.isEmpty() ? Formats.FIRST : formats.get().committed().inUse();
        if (format > observer.clusterFormat()) {
            observer.formatInUse(format);
        }
    }

    /** The first final file whose sequence is greater than {@code after}. */
    Optional<FinalFile> finalFile(long after) {
        return all.stream()
                .flatMap(hosted -> finalFile(hosted, after).stream())
                .min(Comparator.comparingLong(FinalFile::sequence));
    }

    /** The feature that says which events stay in the log; empty if they expire by age. */
    Optional<Hosted<?>> keeper() {
        return all.stream()
                .filter(hosted -> hosted.feature().neededEvents().isPresent())
                .findFirst();
    }

    private static <S> Optional<FinalFile> finalFile(Hosted<S> hosted, long after) {
        return hosted.feature().finalFile(hosted.committed(), after);
    }

    private <S> void publish(Hosted<S> hosted, PartitionObserver observer) {
        Feature<S> feature = hosted.feature();
        long number = feature.sharedNumber(hosted.committed());
        if (published.put(feature, number) != number) {
            SharedTable table = feature.shared(hosted.committed());
            observer.published(table);
        }
    }

    /** Runs {@code done} if the command was decided. Otherwise the next leader submits it again. */
    private static void doneIf(Reply reply, Runnable done) {
        if (!(reply.answer() instanceof Unavailable)) {
            done.run();
        }
    }

    private static <S> List<WaitingCommand<?>> genesisOf(Hosted<S> hosted, long now, Runnable done) {
        List<WaitingCommand<?>> waiting = new ArrayList<>();
        for (Command<S> command : hosted.feature().genesis(hosted.decided())) {
            waiting.add(new WaitingCommand<>(hosted, command, reply -> doneIf(reply, done), now));
        }
        return waiting;
    }
}
