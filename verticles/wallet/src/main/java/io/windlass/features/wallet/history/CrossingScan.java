package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransitChecksums;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.Direction;
import io.windlass.features.wallet.tcc.BranchEnded;
import io.windlass.features.wallet.tcc.GroupHeard;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowNotFetchedException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reads the sides that one partition has posted of movements between partitions, in a stretch of its log.
 *
 * @param cut the partition's position in the cut; the stretch that ends there also reads the clearing accounts
 * @param last the sequence at which the stretch ends
 * @param hasChecksums whether it reads the {@link TransitChecksums} in place of the clearing accounts
 */
record CrossingScan(int tenant, String prefix, Moment cut, long last, boolean hasChecksums)
        implements Lookup<Wallets, CrossingScan.ScannedSides> {
    private static final int EVENTS_MIN = 256;
    private static final int EVENTS_MAX = 8_192;

    /** A payer and a receiver, whether each has the prefix, and whether the leg is one of a {@link GroupScan}. */
    record Parties(
            Id128 from,
            Id128 to,
            Currency money,
            boolean hasPayer,
            boolean hasReceiver,
            @Since(6) boolean isOfGroup) {}

    /** One side of a movement. As on a clearing account, a debit is positive and a credit negative. */
    record PostedSide(Id128 id, Parties parties, BigInteger amount, long weight, Moment moment) {}

    /**
     * The findings.
     *
     * @param next the end of the stretch before it; 0 if the log has none
     * @param sinceNanos the time of its first event; 0 if no event was ever before it
     */
    record ScannedSides(List<PostedSide> sides, Map<Currency, BigInteger> transit, long next, long sinceNanos) {}

    @Override
    public Finding<Wallets> ask(Wallets state, Moment now, Consumer<ScannedSides> found) {
        if (now.sequence() < cut.sequence() || !Lineage.descends(now.partition(), cut.partition())) {
            return new Finding.Found<>(Statement.AHEAD);
        }
        return last == cut.sequence()
                ? rewind(new PastTransit(tenant, state, now, hasChecksums ? cut.partition() : 0), found)
                : read(Map.of(), found);
    }

    private Finding<Wallets> rewind(PastTransit transit, Consumer<ScannedSides> found) {
        return new Finding.Traced<>(log -> {
            Consumer<Wallets> undo = transit.read(log, last);
            return state -> {
                undo.accept(state);
                return transit.isDone() ? read(Map.copyOf(transit.sums()), found) : rewind(transit, found);
            };
        });
    }

    private Finding<Wallets> read(Map<Currency, BigInteger> transit, Consumer<ScannedSides> found) {
        return new Finding.Traced<>(log -> {
            long beginning = log.ancestry().publishedAfter() + 1;
            long oldest = Math.max(beginning, log.oldest());
            long first = Math.max(oldest, log.floor(last - Math.min(EVENTS_MAX, EVENTS_MIN + cut.sequence() - last)));
            List<LoggedEvents.Logged<Wallets>> bookings = new ArrayList<>();
            long next = first;
            while (next <= last) {
                next = log.readOn(
                        next, (int) Math.min(EVENTS_MAX, last - next + 1), PastTransit::booksNothing, bookings::add);
            }
            bookings.removeIf(logged -> logged.moment().sequence() > last);
            long since = first == beginning
                    ? 0
                    : first > last ? cut.timeNanos() : log.moment(first).timeNanos();
            return state -> {
                List<PostedSide> sides =
                        RowNotFetchedException.readEach(bookings, logged -> sides(logged, state)).stream()
                                .flatMap(List::stream)
                                .toList();
                return Lookup.done(found, new ScannedSides(sides, transit, first == oldest ? 0 : first - 1, since));
            };
        });
    }

    private List<PostedSide> sides(LoggedEvents.Logged<Wallets> logged, Wallets state) {
        List<PostedSide> sides = new ArrayList<>();
        for (Movement moved : Movement.posted(logged.event(), state)) {
            Transfer transfer = moved.transfer();
            if (transfer.tenant() == tenant && moved.sides() != Direction.BOTH) {
                Parties parties = new Parties(
                        transfer.from().name(),
                        transfer.to().name(),
                        state.currency(transfer.currency()),
                        transfer.from().text().startsWith(prefix),
                        transfer.to().text().startsWith(prefix),
                        logged.event() instanceof GroupHeard || logged.event() instanceof BranchEnded);
                BigInteger amount = BigInteger.valueOf(moved.debits() ? transfer.amount() : -transfer.amount());
                sides.add(
                        new PostedSide(transfer.id().value(), parties, amount, moved.weight(logged), logged.moment()));
            }
        }
        return sides;
    }
}
