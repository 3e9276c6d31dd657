package io.windlass.features.wallet.ids;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ids.Looks.Watched;
import io.windlass.features.wallet.ledger.ClaimIds;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.table.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Makes the ids of requests count once for each payer, whichever partitions decide them. It runs on
 * the edge before the requests, and is used once.
 *
 * <pre>
 *  look    in the payers' partitions; in all for a striped payer that has ids of format 2 or of an ancestor
 *  claim   in the payers' partitions, unless the request is decided there
 * </pre>
 *
 * <p>Only the claim decides a race. The look keeps a request that will be refused from claiming
 * anything, and finds the ids that were stored without claims.
 */
public final class IdGuard {
    private static final int CLAIMS_MAX = 1_024;
    static final Answer DONE = Answer.done();

    private final List<Watched> uses;
    private final int partitions;
    private final int first;

    /**
     * The place of an earlier request with the id.
     *
     * @param partition its index
     * @param scope the payer that has used the id
     * @param sequence 0 if it is an earlier item of the same batch
     */
    public record Rival(int partition, Id128 scope, long sequence) {}

    /** {@code first} is the number of the group's lowest partition. */
    public IdGuard(List<IdUse> uses, int partitions, int first) {
        this.uses = uses.stream().map(Watched::new).toList();
        this.partitions = partitions;
        this.first = first;
    }

    /** The reason to refuse the use at {@code index}, once {@link #begin} has succeeded. */
    public Optional<Rival> rival(int index) {
        return uses.get(index).rival();
    }

    /** The first step. The last one succeeds if every use has either its claims or a rival. */
    public Step<Wallets, Answer> begin() {
        Map<Integer, List<Looks.Look>> looks = new TreeMap<>();
        for (Watched watched : uses) {
            watched.rival = Optional.empty();
            for (IdUse.Payer payer : watched.use.payers()) {
                looks.computeIfAbsent(payer.home(), any -> new ArrayList<>()).add(new Looks.Look(watched, payer));
            }
        }
        List<Looks> atHome = looks.entrySet().stream()
                .map(some -> new Looks(some.getKey(), first, some.getValue()))
                .toList();
        return ask(atHome)
                .then(() -> lookEverywhere(
                        atHome.stream().flatMap(some -> some.older().stream()).toList()));
    }

    private Step<Wallets, Answer> lookEverywhere(List<Looks.Look> older) {
        List<Looks> all = IntStream.range(0, older.isEmpty() ? 0 : partitions)
                .mapToObj(index -> new Looks(index, first, older))
                .toList();
        return ask(all).then(() -> claim(claims().iterator()));
    }

    private static Step<Wallets, Answer> ask(List<Looks> all) {
        return Plan.readEach(all.stream().collect(Collectors.toMap(Looks::index, Looks::lookup)))
                .map(found -> {
                    all.forEach(looks -> looks.applyFindings(found.get(looks.index())));
                    return DONE;
                });
    }

    private record Submission(int partition, ClaimIds command) {}

    /** The missing claims, in the order in which they have to be made. */
    private List<Submission> claims() {
        Map<Key, Integer> taken = new HashMap<>();
        Map<Integer, List<IdClaim>> byHome = new LinkedHashMap<>();
        for (Watched watched : uses) {
            IdUse use = watched.use;
            if (watched.isLeft || watched.rival().isPresent()) {
                continue;
            }
            Integer earlier = taken.putIfAbsent(Key.of(use.owner(), use.id().value()), use.partition());
            if (earlier == null) {
                addClaims(watched, byHome);
            } else if (earlier != use.partition()) {
                watched.rival = Optional.of(new Rival(earlier, use.owner(), 0));
            }
        }
        List<Submission> all = new ArrayList<>();
        byHome.forEach((home, claims) -> {
            for (int at = 0; at < claims.size(); at += CLAIMS_MAX) {
                all.add(new Submission(
                        home, new ClaimIds(List.copyOf(claims.subList(at, Math.min(claims.size(), at + CLAIMS_MAX))))));
            }
        });
        return all;
    }

    private void addClaims(Watched watched, Map<Integer, List<IdClaim>> byHome) {
        IdUse use = watched.use;
        List<IdUse.Payer> missing = use.payers().stream()
                .filter(payer -> use.needsClaim(payer) && !watched.claimed.contains(payer.name()))
                .toList();
        if (!missing.isEmpty() && use.payers().size() > 1) {
            // Two orders of the same legs would otherwise claim each other's first payer, and both
            // fail.
            IdUse.Payer lowest = use.payers().stream()
                    .min(Comparator.comparingLong(payer -> payer.name().high()))
                    .orElseThrow();
            byHome.computeIfAbsent(lowest.home(), any -> new ArrayList<>())
                    .add(use.claim(IdClaim.Scope.GROUPS.of(lowest.name()), first));
        }
        for (IdUse.Payer payer : missing) {
            byHome.computeIfAbsent(payer.home(), any -> new ArrayList<>()).add(use.claim(payer.name(), first));
        }
    }

    private Step<Wallets, Answer> claim(Iterator<Submission> rest) {
        if (!rest.hasNext()) {
            return Plan.done(DONE);
        }
        Submission next = rest.next();
        return Plan.submit(Route.at(next.partition), next.command).transform(answer -> {
            // A lost race, or a lost answer: the look tells which.
            if (answer instanceof Rejected
                    || (answer instanceof Unavailable lost && lost.reason() == Unavailable.Reason.OUTCOME_UNKNOWN)) {
                return Plan.retry(this::begin, Unavailable.UNDER_WAY);
            }
            return answer instanceof Answer.Accepted ? claim(rest) : Plan.done(answer);
        });
    }
}
