package io.windlass.kernel.partition;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.partition.events.FeatureStates;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Tables;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** The state of a feature before the first event of its group. Thread-safe. */
public final class EmptyPartition<S> {
    private final Feature<S> feature;
    private final Tables tables;
    private final S state;

    public EmptyPartition(Feature<S> feature) {
        FeatureStates states = new FeatureStates(List.of(feature));
        this.feature = feature;
        this.tables = states.tables();
        this.state = states.of(feature).committed();
    }

    public synchronized SharedTable shared() {
        return SharingFeature.sharedOf(feature, state);
    }

    /** Answers as the partition with this number would; the finding needs no log. */
    public synchronized Finding<S> ask(int partition, Question<S> question) {
        Moment start = new Moment(partition, 0, 0);
        tables.ageing().committed().clear();
        question.need(state);
        Finding<S> finding = feature.read(state, () -> question.ask(state, start));
        while (finding instanceof Finding.Traced<S> traced) {
            finding = traced.trace().read(new NoEvents<>(start)).apply(state);
        }
        return finding instanceof Finding.Logged<S> logged
                ? new Finding.Found<>(Inquiries.unknown(feature.name(), logged.sequence(), start))
                : finding;
    }

    /** Scans the partitions with these numbers. */
    public synchronized <P> Answer scan(List<Integer> partitions, Survey<P> survey) {
        return survey.join(partitions.stream()
                .map(number -> survey.part(tables.cut(), new Moment(number, 0, 0)))
                .toList());
    }

    private record NoEvents<S>(Moment newest) implements LoggedEvents<S> {
        @Override
        public Optional<LoggedEvents.Logged<S>> at(long sequence) {
            return Optional.empty();
        }

        @Override
        public Moment moment(long sequence) {
            return newest;
        }

        @Override
        public long until(long timeNanos) {
            return 0;
        }

        @Override
        public long readOn(long sequence, int max, IntPredicate isSkipped, Consumer<LoggedEvents.Logged<S>> reader) {
            return sequence + 1;
        }
    }
}
