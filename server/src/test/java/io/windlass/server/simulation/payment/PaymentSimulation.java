package io.windlass.server.simulation.payment;

import io.windlass.features.hotel.HotelFeature;
import io.windlass.features.payment.PaymentFeature;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.ports.Sealing;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Drawn;
import io.windlass.server.simulation.harness.Errands;
import io.windlass.server.simulation.harness.PageVisits;
import io.windlass.server.simulation.harness.Scheduler;
import io.windlass.server.simulation.harness.Stage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One run of one seed with buyers who pay by card, under the accidents of {@code Faults} and those
 * of {@link ProviderPost}. In the end nobody has paid anything twice, and the ledger has what the
 * provider has, see {@link Audit}.
 */
public final class PaymentSimulation {

    /** Later than any date that accidents have set the clock to. */
    static final long JUMP_NANOS = 10 * 3_600 * Scheduler.SECOND;

    /** A payment that a hotel orders is one frame with its seller. */
    public static final int FRAME_BYTES_MIN = 8 << 10;

    private final Drawn drawn;
    private final Stage booking;
    private final Buyers buyers;
    private final ProviderPost post;
    private final Audit audit;

    /** A shop and a hotel on a stage whose partitions have these {@link #features}. */
    public PaymentSimulation(Chance chance, Drawn drawn, List<Feature<?>> features, Stage stage) {
        this.drawn = drawn;
        this.booking = stage;
        WalletFeature wallet = (WalletFeature) features.get(0);
        HotelFeature hotel = (HotelFeature) features.get(1);
        PaymentFeature payments = (PaymentFeature) features.get(2);
        Errands errands = stage.errands();
        this.buyers = new Buyers(errands, chance.fork(), payments, hotel);
        PageVisits visits = new PageVisits(stage.site(), drawn.partitions());
        this.post = new ProviderPost(chance.fork(), stage, payments, features, visits);
        this.audit = new Audit(errands, buyers, new Audit.Books(wallet, payments, hotel), visits);
    }

    /**
     * The wallet, hotels and payments.
     *
     * @param archives whether finished rows leave memory at once
     */
    public static List<Feature<?>> features(Chance entropy, boolean archives) {
        PaymentSettings settings = new PaymentSettings(
                () -> "http://node",
                "",
                Set.of(),
                PaymentSettings.Stripe.NONE,
                Optional.empty(),
                entropy,
                true,
                false,
                Sealing.NONE);
        int kept = archives ? 0 : Integer.MAX_VALUE;
        return List.of(
                new WalletFeature(Map.of(), HotelFeature.prefixes(settings)),
                new HotelFeature(settings, kept),
                new PaymentFeature(settings, kept));
    }

    static Drawn drawn(Chance chance) {
        Drawn drawn = Drawn.of(chance.fork());
        while (drawn.first().log().frameBytesMax() < FRAME_BYTES_MIN) {
            drawn = Drawn.of(chance.fork());
        }
        return drawn;
    }

    /** Runs a seed, and returns its failure if it has one. */
    static Optional<String> run(long seed) {
        Chance chance = new Chance(seed);
        Drawn drawn = drawn(chance);
        List<Feature<?>> features = features(chance.fork(), seed % 2 == 0);
        BookingNode node = new BookingNode(chance, drawn, features);
        node.beginFaults();
        return node.run(seed, new PaymentSimulation(chance, drawn, features, node)::live);
    }

    /** Runs the scenario, whose accidents have begun, and fails at the first violation. */
    public void live() {
        booking.boot();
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
        booking.clocks().forEach(clock -> clock.set(JUMP_NANOS));
        audit.endPayments();
        booking.awaitCalls("a payment has no end");
        audit.compare(booking.epochNanos());
        booking.awaitCalls("the ledger has not what the provider has");
        audit.end();
    }
}
