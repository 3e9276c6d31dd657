package io.windlass.features.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.page.PageCodes;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.packed.MalformedCodes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The result codes of transfers in {@code binary-protocol.md} match those of the wallet. */
class CodesPageTest {
    /** The reasons for which a transfer, or the name of an account, can be refused. */
    private static final List<WalletRejection> OF_TRANSFERS = List.of(
            WalletRejection.SOURCE_NOT_FOUND,
            WalletRejection.DESTINATION_NOT_FOUND,
            WalletRejection.SOURCE_CLOSED,
            WalletRejection.SOURCE_FROZEN,
            WalletRejection.DESTINATION_CLOSED,
            WalletRejection.DESTINATION_FROZEN,
            WalletRejection.CURRENCY_MISMATCH,
            WalletRejection.INSUFFICIENT_FUNDS,
            WalletRejection.BALANCE_OVERFLOW,
            WalletRejection.ACCOUNT_NOT_FOUND,
            WalletRejection.IDEMPOTENCY_MISMATCH);

    @Test
    void thePageTellsEveryCodeOfATransfer() throws IOException {
        Map<Integer, String> codes = new TreeMap<>();
        OF_TRANSFERS.forEach(rejection -> codes.put(rejection.number(), rejection.code()));
        MalformedCodes.all().forEach((code, number) -> codes.put(number, code));
        assertEquals(codes, PageCodes.under("Codes of transfers"));
    }
}
