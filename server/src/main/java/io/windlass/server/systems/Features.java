package io.windlass.server.systems;

import io.windlass.edge.kafkawire.RecordUnpacker;
import io.windlass.features.friends.FriendsFeature;
import io.windlass.features.hotel.HotelFeature;
import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.payment.PaymentFeature;
import io.windlass.features.payment.state.PaymentSettings;
import io.windlass.features.places.PlacesFeature;
import io.windlass.features.queue.QueueFeature;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.features.webhooks.WebhooksFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.spi.ranks.SortedSets;
import io.windlass.metrics.alertstore.AlertsFeature;
import java.util.List;

/** The systems of this server. A new one is a folder in {@code features} and a line here. */
public final class Features {
    private Features() {}

    /** Makes the systems of one node. */
    public interface Maker {
        /** Creates the features; {@code sets} is the external store for ranks. */
        List<Feature<?>> with(SortedSets sets, FriendsFeature friends, PaymentSettings payments);
    }

    /** All features in documentation order, with default settings unfit for generating secrets. */
    public static List<Feature<?>> all() {
        return with(SortedSets.NONE, new FriendsFeature(), PaymentSettings.none());
    }

    /** All features, wired to the given dependencies. */
    public static List<Feature<?>> with(
            SortedSets sets, FriendsFeature friends, PaymentSettings payments) {
        return List.of(
                new WalletFeature(),
                new HotelFeature(payments),
                new LeaderboardFeature(sets),
                friends,
                new PlacesFeature(),
                new QueueFeature(new RecordUnpacker()),
                new WebhooksFeature(payments.entropy()),
                new PaymentFeature(payments),
                new AlertsFeature());
    }
}
