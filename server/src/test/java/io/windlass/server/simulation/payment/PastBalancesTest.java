package io.windlass.server.simulation.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.PaymentLog;
import io.windlass.features.payment.Shop;
import io.windlass.features.payment.charges.ShopCommand;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Seller;
import io.windlass.server.simulation.harness.SourceMutant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PastBalancesTest {
    private static final SourceMutant ROUNDING_DOWN = new SourceMutant(
            "verticles/payment/src/main/java/io/windlass/features/payment/provider/Fees.java", "+ WHOLE / 2", "");

    /** Delivers 30.00 at a fee of 0.765 in a format, and returns the log in base 16 and the payable balance. */
    public static final class DeliveredSale implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long format) {
            Shop shop = Shop.inFormat((int) format, PaymentSettings.Stripe.NONE);
            shop.seller("2.55");
            shop.sell("p-1", "o-1");
            shop.submit(new ShopCommand.DeliverOrder(new Order.Id(0, "o-1")));
            byte[] log = shop.node.paymentLog();
            assertEquals(shop.committed().sellers.at(0).older().payable(), payableAfter(log));
            return Optional.of(HexFormat.of().formatHex(log) + " " + payableAfter(log));
        }
    }

    @Test
    void anotherRoundingOfFeesChangesNoPastBalance(@TempDir Path directory) throws IOException {
        LongFunction<Optional<String>> otherBuild = ROUNDING_DOWN.compileTo(directory, DeliveredSale.class);

        assertPayableThereAndHere(2_923, new DeliveredSale().apply(5));
        assertPayableThereAndHere(2_924, otherBuild.apply(5));
        assertPayableThereAndHere(2_923, otherBuild.apply(4));
    }

    private static void assertPayableThereAndHere(long expected, Optional<String> sale) {
        String[] parts = sale.orElseThrow().split(" ", -1);
        assertEquals(expected, Long.parseLong(parts[1]), "in the build that wrote the log");
        assertEquals(expected, payableAfter(HexFormat.of().parseHex(parts[0])), "after a replay by this build");
    }

    private static long payableAfter(byte[] log) {
        return Seller.ROWS.in(PaymentLog.replay(log).committed()).at(0).older().payable();
    }
}
