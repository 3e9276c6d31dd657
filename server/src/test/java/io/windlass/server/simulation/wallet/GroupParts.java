package io.windlass.server.simulation.wallet;

import io.windlass.server.simulation.harness.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The naive model of groups with hold legs, as one partition sees them. */
final class GroupParts {
    private final int partition;
    private final Balances balances;
    private final Groups groups;
    private final Verdicts verdicts;
    private final Map<LegFact.Part, Rehearsal> tried = new HashMap<>();

    GroupParts(int partition, Balances balances, Groups groups) {
        this.partition = partition;
        this.balances = balances;
        this.groups = groups;
        this.verdicts = groups.verdicts();
    }

    /** Applies the next event; returns the outcome of an id, if the event decides one. */
    Optional<Balances.Transfer> apply(LegFact fact, long sequence, long timeNanos) {
        if (fact instanceof LegFact.AtOnce once) {
            return Optional.of(atOnce(once, sequence, timeNanos));
        }
        if (fact instanceof LegFact.PartReply reply) {
            return reply.isLast() ? Optional.of(verdicts.end(reply.part())) : Optional.empty();
        }
        if (fact instanceof LegFact.Opening opening) {
            LegFact.Origin origin = new LegFact.Origin(partition, sequence);
            verdicts.begin(origin, opening.request());
            LegFact.Part own = new LegFact.Part(origin, partition, false);
            attempt(own, Optional.empty(), opening.accounts(), sequence, timeNanos);
        } else if (fact instanceof LegFact.PartTry one) {
            attempt(one.part(), one.no(), one.accounts(), sequence, timeNanos);
        } else if (fact instanceof LegFact.PartEnd end) {
            verdicts.left(end.part(), end.isConfirmed());
            Rehearsal legs = tried.remove(end.part());
            if (end.isConfirmed()) {
                legs.confirm(true, groups, end.accounts(), sequence);
            } else {
                legs.cancel(end.accounts(), sequence);
            }
        }
        return Optional.empty();
    }

    private Balances.Transfer atOnce(LegFact.AtOnce fact, long sequence, long timeNanos) {
        LegFact.Request request = fact.request();
        Rehearsal legs = new Rehearsal(balances, timeNanos);
        legs.attempt(request.own(), false, fact.no());
        if (fact.no().isEmpty()) {
            Violation.unless(
                    legs.abroad().isEmpty() && request.own().equals(request.legs()), "I19: a group moves at once");
            legs.confirm(false, groups, fact.accounts(), sequence);
        }
        return Verdicts.outcome(request, fact.no());
    }

    private void attempt(
            LegFact.Part part,
            Optional<TriedFact.Failure> no,
            List<HoldFact.Posted> accounts,
            long sequence,
            long timeNanos) {
        Violation.unless(part.partition() == partition, "I16: a part is tried elsewhere");
        Rehearsal legs = new Rehearsal(balances, timeNanos);
        legs.attempt(verdicts.trying(part), part.isReceiving(), no);
        if (no.isPresent()) {
            verdicts.refused(part, no.get());
            return;
        }
        legs.reserve(accounts, sequence);
        verdicts.reserved(part, legs.abroad());
        tried.put(part, legs);
    }
}
