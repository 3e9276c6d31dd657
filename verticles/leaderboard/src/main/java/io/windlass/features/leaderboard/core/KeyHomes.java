package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.SharedTable.KeyLayout;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * Routes keys by the {@link KeyRule} of their group. A lone partition needs no stored rule: edges assume {@link
 * KeyRule#TOGETHER}, and its split stores that. Otherwise the first write stores one. It is the owner's choice if no
 * key would have to move, and else the rule of the release that has spread the keys.
 *
 * @param edge may lag behind the partitions
 */
public record KeyHomes(SharedTable.Source edge) {
    private static final String GROUP = "live";
    private static final Optional<KeyRule> TOGETHER = Optional.of(KeyRule.TOGETHER);

    /** The rule for a key; empty if the partitions have to tell it. */
    public Optional<KeyRule> known(String key) {
        return known(key, edge.keyLayout(GROUP));
    }

    private Optional<KeyRule> known(String key, KeyLayout layout) {
        SpreadNames table = edge.shared(SpreadNames.class);
        Optional<KeyRule> stored = table == null ? Optional.empty() : KeyRule.of(table);
        if (stored.isPresent() || layout == KeyLayout.ANY_PARTITIONS || layout == KeyLayout.SPREAD) {
            return stored;
        }
        if (layout == KeyLayout.ONE_PARTITION) {
            return TOGETHER;
        }
        return BoardKeys.tag(key).isEmpty() ? Optional.of(KeyRule.COLONS) : Optional.empty();
    }

    /** The rule for reading a key. It writes nothing. */
    public Plan.Step<Leaderboards, KeyRule> read(String key) {
        Optional<KeyRule> known = known(key);
        if (known.isPresent()) {
            return Plan.done(known.get());
        }
        return Plan.read(Route.at(0), new ReadKeyRule());
    }

    /** The rule for writing a key, which it fixes if the group needs one. */
    public Plan.Step<Leaderboards, KeyRule> fix(String key, int partitions) {
        KeyLayout layout = edge.keyLayout(GROUP);
        boolean isLone = partitions == 1 && layout == KeyLayout.ANY_PARTITIONS;
        Optional<KeyRule> known = known(key, isLone ? KeyLayout.ONE_PARTITION : layout);
        if (known.isPresent()) {
            return Plan.done(known.get());
        }
        if (layout == KeyLayout.UNKNOWN) {
            return fixAsReleased(key, partitions);
        }
        KeyRule chosen = layout == KeyLayout.SPREAD ? KeyRule.SPREAD : KeyRule.TOGETHER;
        return partitions == 1
                ? storeIfRoom(chosen, key)
                : Plan.readAll(partitions, new HasKeys())
                        .then(have -> have.contains(true) ? fixAsReleased(key, partitions) : chosen.store());
    }

    private Plan.Step<Leaderboards, KeyRule> fixAsReleased(String key, int partitions) {
        return hasTaggedKeys(partitions, 1).then(has -> {
            KeyRule rule = has ? KeyRule.COLONS : KeyRule.TAGS;
            return rule.agrees(KeyRule.COLONS, key) ? storeIfRoom(rule, key) : rule.store();
        });
    }

    /** For a key that is found without the rule too, so that a full group can delete it. */
    private Plan.Step<Leaderboards, KeyRule> storeIfRoom(KeyRule rule, String key) {
        return rule.store().recover(why -> isFull(why) ? read(key) : Plan.refuse(why));
    }

    private static boolean isFull(Answer why) {
        return why instanceof Unavailable down && down.reason() == Unavailable.Reason.STORAGE_FULL;
    }

    private Plan.Step<Leaderboards, Boolean> hasTaggedKeys(int partitions, long first) {
        return Plan.readAll(partitions, new FindTagged(first)).then(all -> {
            boolean has = all.stream().anyMatch(TaggedKeys::areFound);
            return has || all.stream().noneMatch(TaggedKeys::hasMore)
                    ? Plan.done(has)
                    : hasTaggedKeys(partitions, first + FindTagged.AT_ONCE);
        });
    }

    /** A question to the partition of a leaderboard. */
    public Verb.Inquiry<Leaderboards> inquiry(int tenant, String key, Question<Leaderboards> question) {
        Optional<KeyRule> known = known(key);
        return new Verb.Inquiry<>(
                known.orElse(KeyRule.COLONS).route(tenant, key),
                known.isPresent() ? question : new UnlessStale(key, question));
    }

    /** A command to the partition of a leaderboard. */
    public Verb.Intent<Leaderboards> intent(int tenant, String key, Command<Leaderboards> command) {
        Optional<KeyRule> known = known(key);
        return new Verb.Intent<>(
                known.orElse(KeyRule.COLONS).route(tenant, key),
                command,
                Optional.empty(),
                known.isPresent()
                        ? Optional.empty()
                        : Optional.of(first -> new FirstWrite(this, tenant, key, command)));
    }

    /** The steps before a batch, whose items are of one leaderboard and have been routed already. */
    public static Plan<Leaderboards> beforeBatch(Plan<Leaderboards> ofItem) {
        return partitions -> ofItem instanceof FirstWrite write
                ? write.homes
                        .fix(write.key, partitions)
                        .map(rule -> rule.agrees(KeyRule.COLONS, write.key) ? Plan.OK : SharedTable.STALE)
                : Plan.done(Plan.OK);
    }

    private record FirstWrite(KeyHomes homes, int tenant, String key, Command<Leaderboards> command)
            implements Plan<Leaderboards> {
        @Override
        public Plan.Step<Leaderboards, Answer> begin(int partitions) {
            return homes.fix(key, partitions).then(rule -> Plan.submit(rule.route(tenant, key), command));
        }
    }

    private record UnlessStale(String key, Question<Leaderboards> question) implements Question<Leaderboards> {
        @Override
        public void need(Leaderboards committed) {
            question.need(committed);
        }

        @Override
        public Finding<Leaderboards> ask(Leaderboards committed, Moment now) {
            return KeyRule.COLONS.isStale(committed, key)
                    ? new Finding.Found<>(SharedTable.STALE)
                    : question.ask(committed, now);
        }
    }

    private record ReadKeyRule() implements RowLookup<Leaderboards, KeyRule> {
        @Override
        public KeyRule read(Leaderboards state, Moment now) {
            return KeyRule.of(state).orElse(KeyRule.COLONS);
        }
    }

    private record HasKeys() implements RowLookup<Leaderboards, Boolean> {
        @Override
        public Boolean read(Leaderboards state, Moment now) {
            return !state.keys().isEmpty()
                    || state.index.from(1).anyMatch(row -> !row.rules().isSpread());
        }
    }

    private record TaggedKeys(boolean areFound, boolean hasMore) {}

    /** Deleted leaderboards count too: their readers wait for a successor in the same partition. */
    private record FindTagged(long first) implements RowLookup<Leaderboards, TaggedKeys> {
        static final int AT_ONCE = 10_000;

        @Override
        public TaggedKeys read(Leaderboards state, Moment now) {

            boolean areFound = state.keys().hasTags()
                    || state.index
                            .from(first)
                            .takeWhile(row -> row.number() < first + AT_ONCE)
                            .anyMatch(row -> !row.rules().isSpread()
                                    && BoardKeys.tag(state.idOf(row)).isPresent());
            return new TaggedKeys(areFound, state.index.next(first + AT_ONCE) != 0);
        }
    }
}
