package io.windlass.kernel.partition.events;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.archive.RowSieve;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.FinalFile;
import io.windlass.kernel.feature.FinalFileFeature;
import io.windlass.kernel.feature.LogReadingFeature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.format.SplitState;
import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Tables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The features that live in one partition, with their states. */
public final class FeatureStates {
    private final Map<Feature<?>, Hosted<?>> byFeature = new HashMap<>();
    private final Map<Feature<?>, Long> published = new HashMap<>();
    private final List<Hosted<?>> all = new ArrayList<>();
    private final List<SharingFeature<?>> sharing = new ArrayList<>();
    private final List<FinalFileFeature<?>> reporting = new ArrayList<>();
    private final Optional<Hosted<Formats>> formats;
    private final Tables tables;

    public FeatureStates(List<Feature<?>> features) {
        List<RowType<?>> types = new ArrayList<>();
        features.forEach(feature -> types.addAll(feature.tables()));
        this.tables = new Tables(types);
        for (Feature<?> feature : features) {
            Hosted<?> hosted = Hosted.of(feature, tables);
            all.add(hosted);
            byFeature.put(feature, hosted);
            if (feature instanceof SharingFeature<?> one) {
                sharing.add(one);
                published.put(one, 0L);
            }
            if (feature instanceof FinalFileFeature<?> one) {
                reporting.add(one);
            }
        }
        this.formats = features.contains(FormatFeature.ONLY) ? Optional.of(of(FormatFeature.ONLY)) : Optional.empty();
        formats.ifPresent(hosted -> {
            hosted.decided().split().attach(new AllFeatures());
            hosted.committed().split().attach(new AllFeatures());
        });
    }

    public List<Hosted<?>> all() {
        return all;
    }

    public Tables tables() {
        return tables;
    }

    /** A codec of the events of these features, for use by one thread. */
    public EventCodec newCodec() {
        return new EventCodec(all, formats);
    }

    @SuppressWarnings("unchecked")
    public <S> Hosted<S> of(Feature<S> feature) {
        Hosted<?> hosted = byFeature.get(feature);
        Invariant.hold(hosted != null, "a feature was asked for in a partition without it");
        return (Hosted<S>) hosted;
    }

    /**
     * The newest format that events may be written in; unlimited if the partition tracks no format
     * or has no other replica. The raise of any partition counts, so a group that is created later needs none.
     */
    public int format(Consensus group, PartitionObserver observer) {
        return formats.isEmpty() || group.isAlone()
                ? Integer.MAX_VALUE
                : Math.max(observer.clusterFormat(), formats.get().decided().inUse());
    }

    /**
     * Publishes the shared tables and the format, if they have changed. A child publishes none of its parent's tables,
     * since it may be about to drop them.
     */
    public void publish(int partition, PartitionObserver observer) {
        if (isDivided(partition)) {
            sharing.forEach(feature -> publish(feature, observer));
        }
        int format =
                formats.isEmpty() ? Formats.FIRST : formats.get().committed().inUse();
        if (format > observer.clusterFormat()) {
            observer.formatInUse(format);
        }
    }

    /** The first final file whose sequence is greater than {@code after}. */
    public Optional<FinalFile> finalFile(long after) {
        return reporting.stream()
                .flatMap(feature -> finalFile(feature, after).stream())
                .min(Comparator.comparingLong(FinalFile::sequence));
    }

    /** See {@link FinalFileFeature#hasFinalFile}. */
    public boolean hasFinalFile(String subject) {
        return reporting.stream().anyMatch(feature -> hasFinalFile(feature, subject));
    }

    private <S> boolean hasFinalFile(FinalFileFeature<S> feature, String subject) {
        return feature.hasFinalFile(of(feature).committed(), subject);
    }

    /** See {@link FinalFileFeature#erasures}. */
    public long erasures() {
        return reporting.stream().mapToLong(this::erasures).sum();
    }

    private <S> long erasures(FinalFileFeature<S> feature) {
        return feature.erasures(of(feature).committed());
    }

    /** See {@link FinalFileFeature#sieves}. */
    public Map<String, Function<Cut, RowSieve>> sieves() {
        Map<String, Function<Cut, RowSieve>> sieves = new TreeMap<>();
        reporting.forEach(feature -> sieves.putAll(feature.sieves()));
        return sieves;
    }

    /** The feature that says which events stay in the log; empty if they expire by age. */
    public Optional<Hosted<?>> keeper() {
        return all.stream()
                .filter(hosted -> hosted.feature() instanceof LogReadingFeature)
                .findFirst();
    }

    private <S> Optional<FinalFile> finalFile(FinalFileFeature<S> feature, long after) {
        return feature.finalFile(of(feature).committed(), after);
    }

    private <S> void publish(SharingFeature<S> feature, PartitionObserver observer) {
        Hosted<S> hosted = of(feature);
        long number = feature.sharedNumber(hosted.committed());
        if (published.put(feature, number) != number) {
            SharedTable table = feature.shared(hosted.committed());
            observer.published(table);
        }
    }

    /** The ancestry of the partition with this number, as far as the committed rows have come. */
    public Ancestry ancestry(int partition) {
        return formats.map(hosted -> hosted.committed().split().forks().ancestry(partition))
                .orElseGet(() -> Ancestry.none(partition));
    }

    /** The generation of the committed rows. */
    public int generation() {
        return formats.isEmpty() ? 0 : formats.get().committed().split().forks().generation();
    }

    /** Whether the committed rows are those of the partition with this number, and not of an ancestor. */
    public boolean isDivided(int partition) {
        return generation() == Lineage.generation(partition);
    }

    /** Whether a split has paused the decided rows. */
    public boolean isPaused() {
        return formats.isPresent() && formats.get().decided().split().isPaused();
    }

    boolean areDrained() {
        return new AllFeatures().areDrained();
    }

    private final class AllFeatures implements SplitState.Features {
        @Override
        public boolean areDrained() {
            return all.stream().allMatch(hosted -> hosted.isDrained(tables.committed()));
        }

        @Override
        public Optional<String> obstacle() {
            return all.stream()
                    .flatMap(hosted -> hosted.obstacleToSplit().stream())
                    .findFirst();
        }

        @Override
        public long rowsOf(Fork fork) {
            return all.stream()
                    .mapToLong(hosted -> hosted.rowsOf(tables.committed(), fork))
                    .sum();
        }

        @Override
        public void divide(Fork fork) {
            all.forEach(hosted -> hosted.divide(tables.committed(), fork));
        }
    }
}
