package io.windlass.metrics.alerting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.metrics.alerting.rules.RuleFile;
import io.windlass.metrics.alerting.rules.RuleGroup;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.QueryResult;
import io.windlass.metrics.promql.QuerySource;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RuleChainsTest {
    private static final Labels OLD = Labels.of(Labels.METRIC, "a", "host", "old");
    private static final Labels NEW = Labels.of(Labels.METRIC, "a", "host", "new");

    private final RuleGroup group = RuleFile.parse("f", "{rules: [{record: a, expr: up}, {alert: A, expr: a}]}")
            .get(0);
    private final RuleChains chains = new RuleChains(group);

    /** A store that shows only the first evaluation of the recording rule. */
    private record LaggingStore(boolean isLarge) implements QuerySource {
        @Override
        public boolean hasOwnDialect() {
            return true;
        }

        @Override
        public void read(List<Matcher> matchers, long from, long to, SampleBudget budget, Consumer<Series> reader) {
            if (isLarge) {
                throw QueryException.tooLarge("too many samples");
            }
            reader.accept(Series.of(OLD, 1_000, 1));
        }

        private static Engine own() {
            return new Engine((matchers, from, to, budget, reader) -> reader.accept(Series.of(OLD, 1_000, 1)));
        }

        @Override
        public QueryResult instant(String query, long atMillis, SampleBudget budget) {
            return own().instant(query, atMillis, budget);
        }

        @Override
        public QueryResult range(String query, long from, long to, long step, SampleBudget budget) {
            return own().range(query, from, to, step, budget);
        }
    }

    private double sum(LaggingStore store, Map<Labels, Series> recorded) {
        chains.note(group.rules().get(0), 2_000, recorded, Set.of(OLD));
        return new Engine(chains.over(store))
                .instant("sum(a)", 2_000, new SampleBudget(1_000))
                .series()
                .get(0)
                .value(0);
    }

    @Test
    void aRuleReadsTheSamplesThatTheStoreDoesNotShowYet() {
        assertEquals(
                50,
                sum(new LaggingStore(false), Map.of(OLD, Series.of(OLD, 2_000, 20), NEW, Series.of(NEW, 2_000, 30))));
    }

    @Test
    void aSeriesEndsBeforeTheStoreShowsItsEnd() {
        assertEquals(30, sum(new LaggingStore(false), Map.of(NEW, Series.of(NEW, 2_000, 30))));
    }

    @Test
    void theStoreEvaluatesARuleThatIsTooLarge() {
        assertEquals(1, sum(new LaggingStore(true), Map.of(NEW, Series.of(NEW, 2_000, 30))));
    }

    @Test
    void aResultOfTheStoreSaysThatItCanDiffer() {
        Engine engine = new Engine(new LaggingStore(true));

        assertEquals(
                1,
                engine.instant("a", 2_000, new SampleBudget(1_000)).warnings().size());
        assertEquals(
                1,
                engine.range("a", 0, 2_000, 1_000, new SampleBudget(1_000))
                        .warnings()
                        .size());
    }
}
