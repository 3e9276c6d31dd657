package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * Routes keys by the {@link KeyRule} of their group. A group gets {@link KeyRule#TAGS} unless a released version
 * has stored a key with a tag in it.
 *
 * @param edge may lag behind the partitions
 */
public record KeyHomes(SharedTable.Source edge) {
    /** The rule for a key; empty if the edge knows none and the key needs one. */
    public Optional<KeyRule> known(String key) {
        return BoardKeys.tag(key).isEmpty()
                ? Optional.of(KeyRule.COLONS)
                : Optional.ofNullable(edge.shared(SpreadNames.class)).flatMap(KeyRule::of);
    }

    /** The rule for reading a key. It writes nothing. */
    public Plan.Step<Leaderboards, KeyRule> read(String key) {
        Optional<KeyRule> known = known(key);
        return known.isPresent()
                ? Plan.done(known.get())
                : Plan.read(Route.at(0), new HasTagRule()).map(has -> has ? KeyRule.TAGS : KeyRule.COLONS);
    }

    /** The rule for writing a key, which it fixes if the group has none. */
    public Plan.Step<Leaderboards, KeyRule> fix(String key, int partitions) {
        Optional<KeyRule> known = known(key);
        if (known.isPresent()) {
            return Plan.done(known.get());
        }
        return hasTaggedKeys(partitions, 1)
                .then(has -> has
                        /* These keys keep the old rule by themselves, so a full group can delete them. */
                        ? KeyRule.COLONS.store().recover(why -> isFull(why) ? read(key) : Plan.refuse(why))
                        : KeyRule.TAGS.store());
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
                        .map(rule -> rule == KeyRule.COLONS ? Plan.OK : SharedTable.STALE)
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

    private record HasTagRule() implements RowLookup<Leaderboards, Boolean> {
        @Override
        public Boolean read(Leaderboards state, Moment now) {
            return KeyRule.of(state).equals(Optional.of(KeyRule.TAGS));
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
