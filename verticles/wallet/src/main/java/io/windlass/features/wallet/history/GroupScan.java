package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.runs.RunTransfers;
import io.windlass.features.wallet.tcc.BranchEnded;
import io.windlass.features.wallet.tcc.GroupEvent;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.features.wallet.tcc.TccGroups;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the shares of groups that are on the other side of a cut than their {@code transfer.succeeded}. That is the
 * last event of a group, and it has the position at which each partition has posted.
 *
 * @param cut one position of each partition
 * @param fromNanos with {@code toNanos}, the times around the cut in which to look
 * @param open groups that have not ended; if there are any, it looks only for what participants have posted of those
 */
record GroupScan(int tenant, List<Moment> cut, long fromNanos, long toNanos, List<OpenGroup.Id> open)
        implements Lookup<Wallets, GroupScan.Part> {
    private static final int ENDED = EventTypes.numbers("GroupEnded").iterator().next();
    private static final int BRANCH_ENDED =
            EventTypes.numbers("BranchEnded").iterator().next();

    /** The most events on either side of the cut. */
    private static final long EVENTS_MAX = 200_000;

    /** A side of a movement that has to be posted, or with a negative amount taken back. */
    record Correction(Id128 account, boolean isDebit, BigInteger amount) {}

    /** The findings; {@code decidedNanos} is the oldest decision among the {@code open} groups. */
    record Part(List<Correction> corrections, List<OpenGroup.Id> open, long decidedNanos) {}

    @Override
    public Finding<Wallets> ask(Wallets state, Moment now, Consumer<Part> found) {
        List<OpenGroup> groups = open.isEmpty() ? TccGroups.of(state).confirmed() : List.of();
        Function<LoggedEvents<Wallets>, Stream<OpenGroup>> singles =
                open.isEmpty() ? RunTransfers.decided(state) : log -> Stream.empty();
        long at = cut.stream()
                .filter(one -> Lineage.descends(now.partition(), one.partition()))
                .mapToLong(Moment::sequence)
                .max()
                .orElse(0);
        if (now.sequence() < at) {
            return new Finding.Found<>(Statement.AHEAD);
        }
        return new Finding.Traced<>(log -> {
            List<Correction> corrections = new ArrayList<>();
            long first = Math.max(log.ancestry().publishedAfter(), Math.max(log.until(fromNanos), at - EVENTS_MAX)) + 1;
            long last = open.isEmpty() ? Math.min(log.until(toNanos), at + EVENTS_MAX) : at;
            Set<OpenGroup.Id> ids = Set.copyOf(open);
            for (long next = first; next <= last; ) {
                next = log.readOn(
                        next, Integer.MAX_VALUE, type -> type != (open.isEmpty() ? ENDED : BRANCH_ENDED), logged -> {
                            if (logged.event() instanceof GroupEvent.GroupEnded ended && isOwn(ended.open())) {
                                correct(ended.open(), includes(logged.moment()), Integer.MAX_VALUE, corrections);
                            } else if (logged.event() instanceof BranchEnded ended
                                    && ended.cause().isConfirmed()
                                    && ids.contains(ended.cause().id())
                                    && includes(logged.moment())) {
                                add(ended.shares(), false, corrections);
                            }
                        });
            }
            List<OpenGroup> decided = Stream.concat(groups.stream(), singles.apply(log))
                    .filter(this::isOwn)
                    .toList();
            decided.forEach(group -> correct(group, false, 1, corrections));
            long oldest = decided.stream()
                    .mapToLong(group -> postings(group).get(0).timeNanos())
                    .min()
                    .orElse(Long.MAX_VALUE);
            Part part =
                    new Part(corrections, decided.stream().map(OpenGroup::id).toList(), oldest);
            return rows -> Lookup.done(found, part);
        });
    }

    private boolean isOwn(OpenGroup group) {
        return group.group().first().tenant() == tenant;
    }

    /** The steps in which partitions have posted; the first is the coordinator's. */
    private static List<OpenGroup.Step> postings(OpenGroup group) {
        return group.steps().stream()
                .filter(step -> step.kind() == OpenGroup.Kind.CONFIRMED)
                .toList();
    }

    private void correct(OpenGroup group, boolean isTold, int stepsMax, List<Correction> corrections) {
        List<OpenGroup.Step> steps = postings(group);
        for (int i = 0; i < Math.min(stepsMax, steps.size()); i++) {
            if (includes(steps.get(i).moment()) != isTold) {
                add(
                        Share.of(
                                group.group().legs(),
                                i == 0 ? Leg.HERE : steps.get(i).partition()),
                        isTold,
                        corrections);
            }
        }
    }

    private static void add(List<Share> shares, boolean isTold, List<Correction> corrections) {
        for (Share share : shares) {
            long amount = Math.abs(share.amount());
            corrections.add(
                    new Correction(share.account(), share.gives(), BigInteger.valueOf(isTold ? amount : -amount)));
        }
    }

    /** The partitions of one line go on with the same sequences. */
    private boolean includes(Moment event) {
        return cut.stream()
                .anyMatch(one ->
                        one.sequence() >= event.sequence() && Lineage.descends(one.partition(), event.partition()));
    }
}
