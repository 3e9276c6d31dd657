package io.windlass.features.wallet.api;

import io.windlass.features.wallet.holds.HoldLeg;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Remark;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.CommandId;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The endpoint for atomic groups of transfers and steps of holds. */
final class GroupEndpoint {
    static final Field<List<LegsType.Wanted>> LEGS = Field.body(
            "legs",
            new LegsType(),
            "[{\"from_account\":\"bank\",\"to_account\":\"alice\",\"amount\":\"25.00\","
                    + "\"currency\":\"USD\"},"
                    + "{\"from_account\":\"alice\",\"to_account\":\"shop\","
                    + "\"amount\":\"5.00\",\"currency\":\"USD\"}]");

    static final Endpoint<Wallets> ONLY = new Endpoint<>(
            136,
            Endpoint.Method.POST,
            "/v1/transfers/group",
            DatingRights.ACCESS,
            "Executes several transfers and hold operations atomically",
            List.of(
                    WalletFields.GROUP_ID,
                    LEGS,
                    WalletFields.WAIT,
                    WalletFields.DESCRIPTION,
                    WalletFields.METADATA,
                    WalletFields.REFERENCE,
                    Split.TOTAL,
                    Split.CURRENCY,
                    WalletFields.VALUE_DATE),
            Optional.of(WalletFields.GROUP_ID),
            new Verb.Run<>(
                    WalletResults.GROUP,
                    List.of(Answer.Success.DONE, Answer.Success.PENDING),
                    GroupEndpoint::readIfAllowed));

    private GroupEndpoint() {}

    private static Read<Plan<Wallets>> readIfAllowed(Request request) {
        Stream<String> accounts = request.get(LEGS).stream().flatMap(leg -> leg.names().stream());
        return DatingRights.checked(request, accounts, request).then(GroupEndpoint::read);
    }

    private static Read<Plan<Wallets>> read(Request request) {
        int bytes = request.get(LEGS).stream()
                .flatMap(leg -> leg.remark().stream())
                .mapToInt(Remark::bytes)
                .sum();
        if (bytes > Metadata.COMMAND_BYTES) {
            return Read.bad(
                    WalletFields.METADATA_TOO_LARGE,
                    LEGS.name(),
                    "the descriptions and metadata of all legs hold at most 8 KiB");
        }
        return Read.good(new GroupDraft(request, request.get(LEGS)));
    }

    static Read<Verb.Intent<Wallets>> intent(
            Request request, List<LegsType.Wanted> all, List<String> idlePayers, Optional<String> reference) {
        CommandId id = CommandId.of(request.get(WalletFields.GROUP_ID));
        boolean isAwaited = !request.find(WalletFields.WAIT).equals(Optional.of("decided"));
        List<HoldLeg> legs = new ArrayList<>();
        long sum = 0;
        for (LegsType.Wanted wanted : all) {
            Read<HoldLeg> read = leg(request, wanted);
            if (read instanceof Read.Bad<HoldLeg> bad) {
                return new Read.Bad<>(bad.why());
            }
            HoldLeg leg = ((Read.Good<HoldLeg>) read).value();
            sum += leg.amount();
            if (sum < 0) {
                return Read.bad(Amounts.OUT_OF_RANGE, LEGS.name(), "the legs add up to more than 2^63-1");
            }
            legs.add(leg);
            if (leg.op() == HoldLeg.Op.HOLD
                    && leg.terms().holdId().value().equals(id.value())
                    && leg.from().equals(legs.get(0).from())) {
                return Read.bad(
                        FieldType.INVALID_FIELD,
                        LEGS.name(),
                        "a hold of the first payer has the id of the group: use another hold_id");
            }
        }
        legs.set(
                0,
                legs.get(0)
                        .with(Note.of(request)
                                .referenced(reference)
                                .datedBy(request)
                                .ofLeg(all.get(0).remark())));
        List<Route> routes = legs.stream().map(leg -> route(request, id, leg)).toList();
        GroupIntent group = new GroupIntent(Catalog.of(request), id, routes, idlePayers, isAwaited);
        return Read.good(
                legs.stream().allMatch(leg -> leg.op() == HoldLeg.Op.TRANSFER)
                        ? group.ofTransfers(
                                legs.stream()
                                        .map(leg -> leg.transfer(id, request.tenant())
                                                .with(leg.note()))
                                        .toList(),
                                place -> legs.get(place).index())
                        : group.ofHoldLegs(legs));
    }

    /** A leg takes the route that it would take as a request of its own. */
    private static Route route(Request request, CommandId id, HoldLeg leg) {
        return leg.op() == HoldLeg.Op.TRANSFER
                ? Catalog.of(request).route(leg.transfer(id, request.tenant()))
                : HoldEndpoints.route(request, leg.from().account(), leg.to().account());
    }

    private static Read<HoldLeg> leg(Request request, LegsType.Wanted wanted) {
        HoldLeg.Side from = new HoldLeg.Side(wanted.text(WalletFields.FROM), Leg.HERE);
        HoldLeg.Side to = new HoldLeg.Side(wanted.text(WalletFields.TO), Leg.HERE);
        if (from.equals(to)) {
            return Read.bad(Transfer.SAME_ACCOUNT, LEGS.name(), "a leg has the same account on both sides");
        }
        HoldLeg leg = new HoldLeg(wanted.index(), wanted.op(), from, to, 0, 0, terms(wanted))
                .with(Note.NONE.ofLeg(wanted.remark()));
        String amount = wanted.text(WalletFields.AMOUNT);
        String code = wanted.text(WalletFields.CURRENCY);
        if (code.isEmpty()) {
            return !amount.isEmpty() && new BigDecimal(amount).signum() == 0
                    ? Read.bad(Amounts.NOT_POSITIVE, LEGS.name(), "the amount of a capture must be more than zero")
                    : Read.good(leg);
        }
        Optional<Currency> currency = Catalog.of(request).find(code);
        if (currency.isEmpty()) {
            return Read.bad(Amounts.UNKNOWN_CURRENCY, LEGS.name(), code + " is not a known currency");
        }
        return Amounts.positive(LEGS.name(), amount, currency.get())
                .then(units -> Read.good(leg.with(
                        leg.op() == HoldLeg.Op.CAPTURE ? 0 : units,
                        currency.get().number())));
    }

    private static HoldLeg.Terms terms(LegsType.Wanted wanted) {
        if (wanted.op() == HoldLeg.Op.TRANSFER) {
            return HoldLeg.Terms.NONE;
        }
        CommandId hold = CommandId.of(wanted.text(WalletFields.LEG_HOLD));
        return wanted.op() == HoldLeg.Op.HOLD
                ? new HoldLeg.Terms(hold, wanted.seconds(), "", false)
                : new HoldLeg.Terms(hold, 0, Amounts.shortest(wanted.text(WalletFields.PART)), wanted.isFinal());
    }
}
