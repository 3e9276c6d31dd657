package io.windlass.features.wallet;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reversals in the accounts of hotels and payments, which refund their own transfers. */
class OrderedTransfersTest {
    private final PartitionedWallet wallet = new PartitionedWallet(1).funded();

    @ParameterizedTest
    @CsvSource({
        "hotel:h1, h1:3czk8la6eqpee-1",
        "hotel:h1, h1:3czk8la6eqpee-c2",
        "hotel:h1, h1:3czk8la6eqpee-f1",
        "payments:owed:USD, payments:472-0-0"
    })
    void onlyForceReversesAWholeTransferOfAStayOrAPayment(String account, String id) {
        wallet.open(account, "system", "affinity", true);
        wallet.transfer(id, in(1), account, "3.00");
        wallet.transfer(id, account, in(2), "1.00");

        has(reverse(id, in(1)), "invalid-field force");
        has(reverse(id, account), "invalid-field force");
        has(reverse(id, in(1), "amount", "3.0"), "invalid-field force");
        has(reverse(id, in(1), "force", true), "SUCCEEDED");
        has(reverse(id, in(1)), "idempotency-mismatch");
        wallet.stands(in(1), "10.00", "0.00", "0.00");
    }

    @ParameterizedTest
    @CsvSource({
        "hotel:h1, h1:3czk8la6eqpee-1, SUCCEEDED, 9.99",
        "payments:owed:USD, payments:472-0-0, invalid-field force, 7.00"
    })
    void onlyAPartOfAStaysPaymentGoesBackWithoutForce(String account, String id, String answer, String balance) {
        wallet.open(account, "system", "affinity", true);
        wallet.transfer(id, in(1), account, "3.00");

        has(reverse(id, in(1), "amount", "2.99"), answer);
        wallet.stands(in(1), balance, "0.00", "0.00");
    }

    @ParameterizedTest
    @CsvSource({
        "hotel:h1, h1:minibar-1",
        "hotel:h1, h1:breakfast-1",
        "hotel:h1, h1:202601021200-1",
        "payments:card, payments:1042",
        "payments:card, payments:2026-01-02",
        "payments:fees:USD, correction",
        "shop:1, payments:472-0-0"
    })
    void aClientReversesItsOwnTransfer(String account, String id) {
        wallet.open(account, "system", "affinity", true);
        wallet.transfer(id, in(1), account, "3.00");

        has(reverse(id, in(1)), "SUCCEEDED");
    }

    @ParameterizedTest
    @CsvSource({
        "hotel:h1, hotel:commission:USD, h1:3czk8la6eqpee-f1",
        "payments:provider:USD, payments:pending:s1, payments:472-0-0"
    })
    void aPartOfATransferBetweenTheirOwnAccountsNeedsForce(String from, String to, String id) {
        wallet.open(from, "system", "affinity", true);
        wallet.open(to, "system", "affinity", true);
        wallet.transfer(id, from, to, "3.00");

        has(reverse(id, from, "amount", "1.00"), "invalid-field force");
        has(reverse(id, from, "amount", "1.00", "force", true), "SUCCEEDED");
    }

    private String reverse(String id, String payer, Object... more) {
        return wallet.call(
                "POST /v1/transfers/{transfer_id}/reverse",
                Map.of("transfer_id", id, "from_account", payer, "transaction_id", "r"),
                more);
    }
}
