package io.windlass.features.wallet.api;

import io.windlass.features.wallet.holds.Fundings;
import io.windlass.features.wallet.holds.HoldGroup;
import io.windlass.features.wallet.holds.HoldLeg;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.GroupTransfer;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.CommandId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;

/**
 * Places the legs of a group in their partitions; that of the first leg coordinates.
 *
 * @param routes one for each leg
 * @param idlePayers those whose shares are nothing, so that they have no leg
 * @param isAwaited whether the client waits for the final outcome
 */
record GroupIntent(Catalog catalog, CommandId id, List<Route> routes, List<String> idlePayers, boolean isAwaited) {
    Verb.Intent<Wallets> ofTransfers(List<Transfer> transfers) {
        return ofTransfers(transfers, place -> place);
    }

    /** {@code index} maps the place of a transfer in the list to that in the request. */
    Verb.Intent<Wallets> ofTransfers(List<Transfer> transfers, IntUnaryOperator index) {
        List<String> payers =
                transfers.stream().map(leg -> leg.from().text()).distinct().toList();
        GuardedRequest request = new GuardedRequest(
                catalog,
                id,
                payers,
                idlePayers,
                Optional.of(transfers.get(0)),
                intent(places -> new GroupTransfer(legs(transfers, index, places), waits(places), false)));
        return request.spread(first -> partitions ->
                new RemotePayers(transfers, routes, partitions).await().then(() -> request.begin(partitions, first)));
    }

    Verb.Intent<Wallets> ofHoldLegs(List<HoldLeg> legs) {
        HoldGroup group = new HoldGroup(id, tenant(), legs, isAwaited);
        List<String> payers = group.payers().stream().map(HoldLeg.Side::account).toList();
        GuardedRequest request = new GuardedRequest(
                catalog,
                id,
                payers,
                idlePayers,
                group.routedBy(),
                intent(places -> new HoldGroup(id, tenant(), placed(legs, places), waits(places))));
        return request.spread(first -> partitions -> new RemotePayers(group.spent(), routes, partitions)
                .await()
                .then(() -> fund(request, partitions, first)));
    }

    /** Finds the legs that fund others, then runs the request; again if it has given way to another group. */
    private Step<Wallets, Answer> fund(GuardedRequest request, int partitions, int first) {
        Verb.Intent<Wallets> intent = request.intent().in(partitions, first);
        HoldGroup group = (HoldGroup) intent.command();
        if (group.legs().stream().allMatch(leg -> leg.from().partition() == group.coordinator())) {
            return request.begin(partitions, first);
        }
        return new Fundings(tenant(), group.legs(), catalog)
                .find(first)
                .then(legs -> new GuardedRequest(
                                catalog,
                                id,
                                request.payers(),
                                idlePayers,
                                request.routedBy(),
                                new Verb.Intent<>(intent.route(), new HoldGroup(id, tenant(), legs, group.isAwaited())))
                        .begin(partitions, first))
                .recover(why -> why.equals(Unavailable.IN_FLIGHT)
                        ? Plan.retry(() -> fund(request, partitions, first), why)
                        : Plan.refuse(why));
    }

    /** A payer in another partition can make the group withdraw, which its client has to hear. */
    private boolean waits(Verb.Places places) {
        int coordinator = places.of(routes.get(0).ids().get(0));
        return isAwaited
                || routes.stream().anyMatch(route -> places.of(route.ids().get(0)) != coordinator);
    }

    private int tenant() {
        return routes.get(0).tenant();
    }

    private Verb.Intent<Wallets> intent(Function<Verb.Places, Command<Wallets>> group) {
        String[] ids = routes.stream().flatMap(route -> route.ids().stream()).toArray(String[]::new);
        return new Verb.Intent<>(Route.of(tenant(), ids), group.apply(any -> Leg.HERE), Optional.of(group));
    }

    private List<HoldLeg> placed(List<HoldLeg> legs, Verb.Places places) {
        List<HoldLeg> placed = new ArrayList<>();
        for (HoldLeg leg : legs) {
            List<String> ids = routes.get(placed.size()).ids();
            placed.add(leg.in(places.of(ids.get(0)), places.of(ids.get(ids.size() - 1))));
        }
        return List.copyOf(placed);
    }

    private List<Leg> legs(List<Transfer> transfers, IntUnaryOperator index, Verb.Places places) {
        int here = places.of(routes.get(0).ids().get(0));
        Verb.Places others = name -> places.of(name) == here ? Leg.HERE : places.of(name);
        List<Leg> legs = new ArrayList<>();
        for (int i = 0; i < transfers.size(); i++) {
            List<String> ids = routes.get(i).ids();
            legs.add(new Leg(
                    transfers.get(i),
                    others.of(ids.get(0)),
                    others.of(ids.get(ids.size() - 1)),
                    index.applyAsInt(i) - i));
        }
        return List.copyOf(legs);
    }
}
