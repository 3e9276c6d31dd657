package io.windlass.features.hotel;

import io.windlass.features.payment.WalletDraws;
import io.windlass.kernel.feature.contract.JsonText;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Random credits, write-offs and requests of the wallet against the seller of a stay, which the model follows. */
record DeskDraws(Inn inn, Entitlement model, WalletDraws wallet, SplittableRandom random) {
    static final String PAYABLE = "payments:payable:hotel:h1";

    static DeskDraws of(Inn inn, Entitlement model, SplittableRandom random) {
        WalletDraws.Caller caller = (route, fields) -> JsonText.of(inn.client.call(
                route, route.contains("{") ? Stream.of(fields).skip(1).toArray() : fields));
        return new DeskDraws(inn, model, new WalletDraws(caller, random), random);
    }

    /** Returns the name of the draw. No debt is waived while a debit runs. */
    String draw(String creditId, boolean isDebiting) {
        int dice = model.keepsCredits ? random.nextInt(12) : -1;
        if (dice == 0 && model.net(0) > 0) {
            long cents = 1 + random.nextLong(model.net(0));
            Inn.members(inn.act("credits", "credit_id", creditId, "amount", Inn.text(cents), "reason", "noise"));
            model.credit(creditId, cents);
        } else if (dice == 1) {
            model.credits.keySet().stream()
                    .filter(one -> one.startsWith("gift"))
                    .findFirst()
                    .ifPresent(this::voidCredit);
        } else if (dice == 2 && !isDebiting && model.debt() > 0) {
            Inn.members(inn.act("end-debt", "reason", "agreed"));
            model.writeOff();
        } else if (dice > 7) {
            wallet.draw(dice == 8 ? "payments:pending:hotel:h1" : PAYABLE);
        }
        return "desk " + dice;
    }

    private void voidCredit(String id) {
        inn.ok("POST /v1/reservations/{reservation_id}/credits/{credit_id}/void", inn.id, id);
        model.credits.remove(id);
    }
}
