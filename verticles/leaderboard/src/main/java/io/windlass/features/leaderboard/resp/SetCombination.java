package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.keyrules.ReplaceMembers;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.features.leaderboard.score.Units;
import io.windlass.features.leaderboard.staging.Formula;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.protocol.RespBatch.WatchedKey;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.rule.Moment;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Serves {@code ZUNIONSTORE} and {@code ZINTERSTORE}: reads each source from its partition,
 * combines the scores exactly, and replaces the destination. Used by one request, on one thread at
 * a time.
 */
final class SetCombination implements Plan<Leaderboards>, SetCopy.Copying {
    static final List<RespCommand<Leaderboards>> ALL =
            List.of(command("ZUNIONSTORE", false), command("ZINTERSTORE", true));

    private static final int SOURCES_MAX = 1_000;

    /** The members that it reads if all keys share a partition, and so no message carries them. */
    static final int LOCAL_MEMBERS_MAX = 300_000;

    private final KeySteps destination;
    private final boolean isIntersection;
    private final List<KeySteps> sources = new ArrayList<>();
    private final List<BigDecimal> weights = new ArrayList<>();
    private final Map<String, Total> totals = new LinkedHashMap<>();
    private final List<WatchedKey> watches = new ArrayList<>();
    private Formula.Aggregate aggregate = Formula.Aggregate.SUM;
    private int left;

    /** The score of a member so far, and the number of sources that have it. */
    private record Total(BigDecimal score, int sources) {}

    private SetCombination(KeySteps destination, boolean isIntersection) {
        this.destination = destination;
        this.isIntersection = isIntersection;
    }

    private static RespCommand<Leaderboards> command(String name, boolean isIntersection) {
        return new RespCommand<>(
                name,
                Scope.SCORE,
                "destination numkeys key [key ...] [WEIGHTS weight ...] [AGGREGATE SUM|MIN|MAX]",
                List.of("all 2 chess chess:old WEIGHTS 1 0 AGGREGATE MAX"),
                (tenant, arguments) -> {
                    RedisArguments words = new RedisArguments(arguments);
                    SetCombination plan =
                            new SetCombination(new KeySteps(tenant, words.id(LeaderboardFields.KEY)), isIntersection);
                    plan.readSources(words, name);
                    plan.readOptions(words);
                    return words.end(() -> new Verb.Planned<>(plan));
                });
    }

    private void readSources(RedisArguments words, String name) {
        long count = words.number("numkeys");
        if (count < 1) {
            words.refuse("at least 1 input key is needed for '" + name.toLowerCase(Locale.ROOT) + "' command");
        } else if (count > words.left()) {
            words.refuse(RedisArguments.SYNTAX_ERROR);
        } else if (count > SOURCES_MAX) {
            words.refuse("a command has at most " + SOURCES_MAX + " sources");
        } else {
            for (int i = 0; i < count; i++) {
                sources.add(new KeySteps(destination.tenant(), words.sought(LeaderboardFields.KEY)));
                weights.add(BigDecimal.ONE);
            }
        }
    }

    private void readOptions(RedisArguments words) {
        while (true) {
            if (words.left() > sources.size() && words.take("WEIGHTS")) {
                weights.replaceAll(one -> words.weight());
            } else if (!words.take("AGGREGATE")) {
                return;
            } else if (words.take("SUM")) {
                aggregate = Formula.Aggregate.SUM;
            } else if (words.take("MIN")) {
                aggregate = Formula.Aggregate.MIN;
            } else if (words.take("MAX")) {
                aggregate = Formula.Aggregate.MAX;
            } else {
                words.refuse(RedisArguments.SYNTAX_ERROR);
            }
        }
    }

    @Override
    public Step<Leaderboards, Answer> begin(int partitions) {
        left = partitions == 1 ? LOCAL_MEMBERS_MAX : KeyState.MEMBERS_MAX;

        // A destination that is a source too must not lose the scores that arrive meanwhile.
        return Plan.each(sources.contains(destination) ? List.of(destination) : List.<KeySteps>of(), KeySteps::watch)
                .map(watches::addAll)
                .then(() -> Plan.each(sources, SetCombination::measure))
                .then(this::reserve)
                .then(() -> read(0))
                .recover(why -> Plan.refuse(why.isStale() ? RangeRemoval.CONTENDED : why));
    }

    @Override
    public Optional<SetCopy> staged(Leaderboards draft, Moment now) {
        Formula.Operation operation = isIntersection ? Formula.Operation.INTERSECTION : Formula.Operation.UNION;
        return SetCopy.of(draft, now, destination, sources, weights, operation, aggregate);
    }

    @Override
    public Step<Leaderboards, Answer> finish() {
        return destination.read().map(found -> KeyCommand.number(found.size()));
    }

    private static Step<Leaderboards, Integer> measure(KeySteps source) {
        return source.read()
                .then(found -> found.isHash() ? Plan.refuse(KeyRejection.WRONG_TYPE) : Plan.done(found.size()));
    }

    /** An intersection reads its smallest source, and looks up only those members in the others. */
    private Step<Leaderboards, Answer> reserve(List<Integer> sizes) {
        long members = sizes.stream().mapToLong(size -> size).sum();
        if (isIntersection) {
            int smallest = sizes.indexOf(Collections.min(sizes));
            Collections.swap(sources, 0, smallest);
            Collections.swap(weights, 0, smallest);
            members = (long) sizes.get(smallest) * Math.max(1, sources.size() - 1);
        }
        return KeyState.reserve(members, left);
    }

    private Step<Leaderboards, Answer> read(int index) {
        if (index == sources.size()) {
            return destination.read().then(this::store);
        }
        KeySteps source = sources.get(index);
        return (isIntersection && index > 0 ? source.readAmong(List.copyOf(totals.keySet())) : source.read(left))
                .then(found -> add(index, found));
    }

    private Step<Leaderboards, Answer> add(int index, KeyState source) {

        left -= source.members().size();
        for (ReplaceMembers.Member member : source.members()) {
            totals.merge(
                    member.name(),
                    new Total(
                            BigDecimal.valueOf(member.score(), source.decimals())
                                    .multiply(weights.get(index)),
                            1),
                    (old, one) -> new Total(aggregate.apply(old.score, one.score), old.sources + 1));
        }
        return read(index + 1);
    }

    private Step<Leaderboards, Answer> store(KeyState target) {
        totals.values().removeIf(total -> isIntersection && total.sources < sources.size());
        int decimals = target.isUnowned()
                ? totals.values().stream()
                        .mapToInt(total -> Units.needed(total.score))
                        .max()
                        .orElse(0)
                : target.decimals();
        List<ReplaceMembers.Member> members = new ArrayList<>();
        for (Map.Entry<String, Total> total : totals.entrySet()) {
            BigDecimal score = total.getValue().score;
            Optional<Long> whole = Units.of(score, decimals);
            if (whole.isEmpty()) {
                return Plan.done(Units.refusal(Units.misfit(score, decimals)));
            }
            members.add(new ReplaceMembers.Member(total.getKey(), whole.get()));
        }
        return destination
                .replace(destination.adding(members, decimals), watches)
                .map(success -> KeyCommand.number(members.size()));
    }
}
