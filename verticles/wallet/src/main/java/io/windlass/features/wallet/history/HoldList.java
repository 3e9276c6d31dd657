package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.holds.HoldDocument;
import io.windlass.features.wallet.holds.Holds;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A page of the open holds, by their {@link Hold.Id#order}, which is the cursor. Used for one
 * request.
 */
public final class HoldList implements Plan<Wallets> {
    /** The holds read per round and partition; those of other tenants count too. */
    private static final int LOOKED_AT = 1_200;

    private static final int ROUNDS_MAX = 50;
    private static final long ID_BITS = 0xFFFF_FFFFL;

    private final int tenant;
    private final Optional<Id128> account;
    private final int limit;
    private final long last;
    private final List<HoldDocument> found = new ArrayList<>();
    private long next;
    private int rounds;

    /** The order up to which every partition has told its holds in this round. */
    private long reached;

    /** The request. Its cursor has 63 bits in hexadecimal. */
    public record HoldsRequest(
            @Tenant int tenant,
            @Described.AccountName Optional<String> accountId,
            @Pages.Limit int limit,

            @Property(pattern = "^[0-7]?[0-9a-f]{1,15}$", max = 16, example = "1")
            Optional<String> cursor) {}

    public HoldList(HoldsRequest request) {
        this.tenant = request.tenant;
        this.account = request.accountId.map(id -> Wallets.name(tenant, id));
        this.limit = request.limit;
        long first = account.map(Hold.Id::first).orElse(0L);
        this.last = account.isPresent() ? first | ID_BITS : Long.MAX_VALUE;
        this.next = Math.max(
                first, request.cursor.map(text -> Long.parseLong(text, 16)).orElse(0L));
    }

    @Override
    public Step<Wallets, Answer> begin(int partitions) {
        return Plan.readAll(partitions, new Look(tenant, account, next, last)).then(parts -> add(parts, partitions));
    }

    private record Part(List<HoldDocument> holds, long reached) {}

    private record Look(int tenant, Optional<Id128> account, long next, long last) implements RowLookup<Wallets, Part> {
        @Override
        public Part read(Wallets state, Moment now) {
            List<Hold> open = Holds.of(state).between(next, last, LOOKED_AT);
            long reached =
                    open.size() == LOOKED_AT ? open.get(LOOKED_AT - 1).id().order() - 1 : last;
            return new Part(
                    Stream.concat(open.stream(), Holds.of(state).claimed(next, reached).stream())
                            .filter(this::isWanted)
                            .map(hold -> HoldDocument.open(hold, Hold.Status.HELD, state, now))
                            .toList(),
                    reached);
        }

        private boolean isWanted(Hold hold) {
            return hold.terms().tenant() == tenant
                    && account.map(hold.id().account()::equals).orElse(true);
        }
    }

    private static long order(HoldDocument hold) {
        return hold.hold().id().order();
    }

    private Step<Wallets, Answer> add(List<Part> parts, int partitions) {
        reached = parts.stream().mapToLong(Part::reached).min().orElseThrow();
        parts.forEach(part -> found.addAll(part.holds));
        found.removeIf(hold -> order(hold) > reached);
        found.sort(Comparator.comparingLong(HoldList::order));
        if (found.size() > limit) {
            // Holds of one order stay on one page, since a cursor cannot lie between them.
            reached = Math.max(order(found.get(0)), order(found.get(limit)) - 1);
            found.removeIf(hold -> order(hold) > reached);
        } else if (reached < last && found.size() < limit && ++rounds < ROUNDS_MAX) {
            next = reached + 1;
            return begin(partitions);
        }
        List<HoldDocument> holds = List.copyOf(found);
        Optional<String> cursor = reached < last ? Optional.of(Long.toHexString(reached + 1)) : Optional.empty();
        return Plan.done(Answer.done(out -> {
            out.list("holds", holds);
            Pages.write(out, cursor);
        }));
    }
}
