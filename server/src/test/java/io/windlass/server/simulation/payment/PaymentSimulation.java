package io.windlass.server.simulation.payment;

import io.windlass.features.hotel.HotelFeature;
import io.windlass.features.payment.PaymentFeature;
import io.windlass.features.payment.state.PaymentSettings;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Drawn;
import io.windlass.server.simulation.harness.Errands;
import io.windlass.server.simulation.harness.NodeUnderTest;
import io.windlass.server.simulation.harness.PageVisits;
import io.windlass.server.simulation.harness.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One run of one seed with buyers who pay by card, under the accidents of {@code Faults} and those
 * of {@link ProviderPost}. In the end nobody has paid anything twice, and the ledger has what the
 * provider has, see {@link Audit}.
 */
final class PaymentSimulation {

    /** Later than any date that accidents have set the clock to. */
    private static final long JUMP_NANOS = 10 * 3_600 * Scheduler.SECOND;

    /** A payment that a hotel orders is one frame with its seller. */
    private static final int FRAME_BYTES_MIN = 8 << 10;

    private final Chance chance;
    private final Drawn drawn;
    private final WalletFeature wallet = new WalletFeature();
    private final PaymentFeature payments;
    private final BookingNode booking;
    private final Buyers buyers;
    private final ProviderPost post;
    private final Audit audit;

    private PaymentSimulation(long seed) {
        this.chance = new Chance(seed);
        this.drawn = drawn(chance);
        PaymentSettings settings =
                new PaymentSettings(
                        () -> "http://node",
                        "",
                        Set.of(),
                        PaymentSettings.Stripe.NONE,
                        Optional.empty(),
                        chance.fork());
        int kept = seed % 2 == 0 ? 0 : Integer.MAX_VALUE;
        HotelFeature hotel = new HotelFeature(settings, kept);
        this.payments = new PaymentFeature(settings, kept);
        List<Feature<?>> features = List.of(wallet, hotel, payments);
        this.booking = new BookingNode(chance, drawn, features);
        NodeUnderTest node = booking.node;
        Errands errands = booking.errands;
        this.buyers = new Buyers(errands, chance.fork(), payments, hotel);
        PageVisits visits = new PageVisits(node, drawn.partitions());
        this.post =
                new ProviderPost(
                        booking.scheduler, chance.fork(), node, payments, features, visits);
        this.audit = new Audit(errands, buyers, new Audit.Books(wallet, payments, hotel), visits);
    }

    private static Drawn drawn(Chance chance) {
        Drawn drawn = Drawn.of(chance.fork());
        while (drawn.first().log().frameBytesMax() < FRAME_BYTES_MIN) {
            drawn = Drawn.of(chance.fork());
        }
        return drawn;
    }

    /** Runs a seed, and returns its failure if it has one. */
    static Optional<String> run(long seed) {
        PaymentSimulation run = new PaymentSimulation(seed);
        return run.booking.run(seed, run::live);
    }

    private void live() {
        booking.faults.begin();
        booking.node.boot();
        post.begin();
        buyers.open();
        booking.awaitCalls("the shop does not open");
        for (int i = 0; i < drawn.clients(); i++) {
            int count = 1 + drawn.callsPerClient() / 10;
            buyers.buy("buyer" + i, count);
            buyers.stay("guest" + i, count);
        }
        booking.recover();
        // Look-ups wait for their time, which a clock that was set back would reach hours later.
        booking.node.clock().jump(JUMP_NANOS);
        audit.endPayments();
        booking.awaitCalls("a payment has no end");
        audit.compare(booking.node.clock().epochNanos());
        booking.awaitCalls("the ledger has not what the provider has");
        audit.end();
    }
}
