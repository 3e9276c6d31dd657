package io.windlass.server.simulation.wallet;

import io.windlass.server.simulation.harness.Violation;
import io.windlass.server.simulation.wallet.LegFact.Origin;
import io.windlass.server.simulation.wallet.LegFact.Part;
import io.windlass.server.simulation.wallet.LegFact.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The global model of open groups with hold legs: a part is confirmed only if every try succeeded,
 * and cancelled only if one failed (I18, I19).
 */
final class Verdicts {
    private final Map<Origin, Open> open = new HashMap<>();

    private static final class Open {
        private final LegFact.Request request;
        private final Map<Part, List<Step>> untried = new HashMap<>();
        private final Set<Part> reserved = new HashSet<>();
        private Optional<TriedFact.Failure> failure = Optional.empty();

        Open(LegFact.Request request) {
            this.request = request;
        }

        void ask(Part part, Step leg) {
            untried.computeIfAbsent(part, any -> new ArrayList<>()).add(leg);
        }
    }

    void begin(Origin origin, LegFact.Request request) {
        Open group = new Open(request);
        request.legs().forEach(leg -> group.ask(new Part(origin, leg.from(), false), leg));
        open.put(origin, group);
    }

    /** Returns the legs of a part that is tried now. */
    List<Step> trying(Part part) {
        List<Step> legs = find(part).untried.remove(part);
        Violation.unless(legs != null, () -> "I16: nobody has asked for " + part);
        return legs.stream().sorted(Comparator.comparingInt(Step::index)).toList();
    }

    /** A part has reserved its money; {@code abroad} are the legs whose receivers have not. */
    void reserved(Part part, List<Step> abroad) {
        Open group = find(part);
        group.reserved.add(part);
        abroad.forEach(leg -> group.ask(new Part(part.origin(), leg.to(), true), leg));
    }

    void refused(Part part, TriedFact.Failure no) {
        Open group = find(part);
        group.failure = group.failure.filter(one -> one.leg() < no.leg()).or(() -> Optional.of(no));
    }

    void left(Part part, boolean isConfirmed) {
        Open group = find(part);
        Violation.unless(
                isConfirmed ? group.untried.isEmpty() && group.failure.isEmpty() : group.failure.isPresent(),
                () -> "I19: a part ends as nobody has decided: " + group.request);
        Violation.unless(group.reserved.remove(part), "I18: a part ends twice, or was never tried");
    }

    /** The coordinator ends a group; returns its outcome. */
    Balances.Transfer end(Part last) {
        Open group = find(last);
        Violation.unless(
                group.reserved.isEmpty() && (group.untried.isEmpty() || group.failure.isPresent()),
                () -> "I18: a group ends before all have done their part: " + group.request);
        open.remove(last.origin());
        return outcome(group.request, group.failure);
    }

    static Balances.Transfer outcome(LegFact.Request request, Optional<TriedFact.Failure> no) {
        String word = Refusals.word(no.map(TriedFact.Failure::code).orElse(0));
        return new Balances.Transfer(request.id().id(), request.id().source(), "", 0, word, "", "");
    }

    private Open find(Part part) {
        Open group = open.get(part.origin());
        Violation.unless(group != null, () -> "I16: nobody has begun " + part);
        return group;
    }

    boolean areOver() {
        return open.isEmpty();
    }

    @Override
    public String toString() {
        return open.values().stream().map(group -> group.request).toList().toString();
    }
}
