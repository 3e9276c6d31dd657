package io.windlass.features.wallet.history;

import io.windlass.features.wallet.history.CrossingScan.Parties;
import io.windlass.features.wallet.history.CrossingScan.PostedSide;
import io.windlass.features.wallet.ledger.TransitChecksums;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.rule.Moment;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the movements that a cut has on one side only. It reads all logs backwards from the cut, and pairs debits with
 * credits, until the newest sides that stay single add up to the {@link TransitChecksums} of the cut.
 *
 * <p>Without checksums it has to estimate. The single sides fall into three thirds of the time read in every log:
 *
 * <pre>
 *   oldest   their other sides may be older still
 *   middle   must have none
 *   newest   are half posted, and must add up to the clearing accounts
 * </pre>
 *
 * <p>It reads on until both conditions hold. Used for one request.
 */
final class HalfPosted {
    /** A debit and a credit of two movements may cancel out on the clearing accounts, so an estimate reads this. */
    private static final long NANOS_MIN = 1_000_000_000;

    private static final int STRETCHES_MAX = 2_000;
    private static final int SINGLES_MAX = 100_000;
    static final Answer TOO_FAR = new Unavailable(
            Unavailable.Reason.OVERLOADED,
            "too much was under way between partitions at this moment, or for too long: ask for another one");

    private final int tenant;
    private final String prefix;
    private final List<Moment> cut;
    private final boolean hasChecksums;
    private final Map<List<Object>, PostedSide> singles = new HashMap<>();
    private final Map<Currency, BigInteger> transit = new HashMap<>();
    private final Map<Integer, Frontier> frontiers = new HashMap<>();
    private int stretches;

    /** The oldest place that has been read in the log of the partition at {@code index}. */
    private record Frontier(int index, long next, long sinceNanos) {}

    /** {@code areChecksumsWhole} if that holds for the {@link TransitChecksums} of every partition. */
    HalfPosted(int tenant, String prefix, List<Moment> cut, boolean areChecksumsWhole) {
        this.tenant = tenant;
        this.prefix = prefix;
        this.cut = cut;
        int generation = Lineage.generation(cut.get(0).partition());
        this.hasChecksums =
                areChecksumsWhole && cut.stream().allMatch(one -> Lineage.generation(one.partition()) == generation);
    }

    /** The debits less the credits of all parties for which they differ. */
    Step<Wallets, Map<Parties, BigInteger>> find() {
        return Plan.each(
                        IntStream.range(0, cut.size()).boxed().toList(),
                        index -> read(index, cut.get(index).sequence()))
                .then(all -> transit.isEmpty() ? Plan.done(Map.of()) : readOn());
    }

    /** After {@link #find}: whether checksums prove the result, nothing had crossed, or all logs were read whole. */
    boolean isExact() {
        return hasChecksums
                || transit.isEmpty()
                || frontiers.values().stream().allMatch(frontier -> frontier.sinceNanos == 0);
    }

    private Step<Wallets, Answer> read(int index, long last) {
        return Plan.read(Route.at(index), new CrossingScan(tenant, prefix, cut.get(index), last, hasChecksums))
                .map(stretch -> {
                    stretches++;
                    stretch.transit().forEach((money, amount) -> transit.merge(money, amount, BigInteger::add));
                    stretch.sides().forEach(this::pair);
                    frontiers.put(index, new Frontier(index, stretch.next(), stretch.sinceNanos()));
                    return Plan.OK;
                });
    }

    private void pair(PostedSide side) {
        List<Object> movement = List.of(side.id(), side.parties(), side.weight());
        PostedSide other = singles.remove(movement);
        BigInteger rest = other == null ? side.amount() : side.amount().add(other.amount());
        if (rest.signum() != 0) {
            singles.put(movement, new PostedSide(side.id(), side.parties(), rest, side.weight(), side.moment()));
        }
    }

    private Step<Wallets, Map<Parties, BigInteger>> readOn() {
        Frontier nearest = Collections.max(frontiers.values(), Comparator.comparingLong(Frontier::sinceNanos));
        Optional<Map<Parties, BigInteger>> open = hasChecksums ? matchChecksums() : estimate(nearest);
        if (open.isPresent()) {
            return Plan.done(open.get());
        }
        return nearest.next == 0 || stretches > STRETCHES_MAX || singles.size() > SINGLES_MAX
                ? Plan.refuse(TOO_FAR)
                : read(nearest.index, nearest.next).then(() -> readOn());
    }

    private Optional<Map<Parties, BigInteger>> matchChecksums() {
        Map<Currency, Long> rest = new HashMap<>();
        transit.forEach((money, checksum) -> rest.put(money, checksum.longValue()));
        List<PostedSide> newestFirst = new ArrayList<>(singles.values());
        newestFirst.sort(Comparator.comparing(PostedSide::moment, StripedStatement.ORDER.reversed()));
        Map<Parties, BigInteger> open = new HashMap<>();
        for (PostedSide side : newestFirst) {
            if (rest.getOrDefault(side.parties().money(), 0L) != 0) {
                rest.merge(side.parties().money(), -side.amount().longValue() * side.weight(), Long::sum);
                open.merge(side.parties(), side.amount(), BigInteger::add);
            }
        }
        return rest.values().stream().allMatch(checksum -> checksum == 0) ? Optional.of(open) : Optional.empty();
    }

    private Optional<Map<Parties, BigInteger>> estimate(Frontier nearest) {
        long end = cut.stream().mapToLong(Moment::timeNanos).max().orElseThrow();
        long span = end - nearest.sinceNanos;
        return Optional.of(singlesSince(nearest.sinceNanos + span / 3))
                .filter(this::explainsTransit)
                .filter(open -> nearest.next == 0 || (span >= NANOS_MIN && open.equals(singlesSince(end - span / 3))));
    }

    /** Adding up by parties also pairs a capture of format 2, whose sides have different ids. */
    private Map<Parties, BigInteger> singlesSince(long timeNanos) {
        Map<Parties, BigInteger> open = new HashMap<>();
        singles.values().stream()
                .filter(side -> side.moment().timeNanos() >= timeNanos)
                .forEach(side -> open.merge(side.parties(), side.amount(), BigInteger::add));
        open.values().removeIf(amount -> amount.signum() == 0);
        return open;
    }

    private boolean explainsTransit(Map<Parties, BigInteger> open) {
        Map<Currency, BigInteger> rest = new HashMap<>(transit);
        open.forEach((parties, amount) -> rest.merge(parties.money(), amount.negate(), BigInteger::add));
        return rest.values().stream().allMatch(amount -> amount.signum() == 0);
    }
}
