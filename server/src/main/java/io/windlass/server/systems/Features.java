package io.windlass.server.systems;

import io.windlass.edge.access.KeySecret;
import io.windlass.edge.kafkawire.RecordUnpacker;
import io.windlass.features.friends.FriendsFeature;
import io.windlass.features.hotel.HotelFeature;
import io.windlass.features.keys.KeysFeature;
import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.payment.PaymentFeature;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.places.PlacesFeature;
import io.windlass.features.queue.QueueFeature;
import io.windlass.features.users.UsersFeature;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.features.webhooks.WebhooksFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.PublishingFeature;
import io.windlass.kernel.ports.Entropy;
import io.windlass.kernel.record.archive.RecordArchive;
import io.windlass.kernel.spi.ranks.SortedSets;
import io.windlass.metrics.alertstore.AlertsFeature;
import io.windlass.server.config.Systems;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The systems of this server. A new one is a module in {@code verticles} and a line here. */
public final class Features {
    private Features() {}

    /** Makes the systems of one node. */
    public interface Maker {
        /** Creates the features; {@code sets} is the external store for ranks. */
        List<Feature<?>> with(
                SortedSets sets, FriendsFeature friends, PaymentSettings payments, BooleanSupplier paysUnowned);
    }

    /** All features in documentation order, with default settings unfit for generating secrets. */
    public static List<Feature<?>> all() {
        return with(SortedSets.NONE, new FriendsFeature(), PaymentSettings.none(), () -> false);
    }

    /** All features, wired to the given dependencies. */
    public static List<Feature<?>> with(
            SortedSets sets, FriendsFeature friends, PaymentSettings payments, BooleanSupplier paysUnowned) {
        PublishingFeature<?> hotel = new HotelFeature(payments, RecordArchive.KEPT, paysUnowned);
        PublishingFeature<?> payment = new PaymentFeature(payments);
        PublishingFeature<?> alerts = new AlertsFeature(payments.sealing());
        PublishingFeature<?> leaderboard = new LeaderboardFeature(sets);
        Map<String, String> announcers = new LinkedHashMap<>();
        for (PublishingFeature<?> feature : List.of(hotel, leaderboard, payment, alerts)) {
            feature.webhookEvents()
                    .forEach(name -> announcers.put(name, feature.access().system()));
        }
        PublishingFeature<?> wallet = new WalletFeature(announcers, HotelFeature.prefixes(payments));
        var ownEvents = Stream.concat(wallet.webhookEvents().stream(), announcers.keySet().stream())
                .collect(Collectors.toSet());
        return List.of(
                wallet,
                hotel,
                leaderboard,
                friends,
                new PlacesFeature(),
                new QueueFeature(new RecordUnpacker()),
                new WebhooksFeature(payments.entropy(), payments.sealing(), ownEvents, announcers.keySet()),
                payment,
                alerts,
                new KeysFeature(() -> draw(payments.entropy()), Systems.IN_GRANTS),
                new UsersFeature());
    }

    /** The one of {@code features} that has this class. */
    static <F> F find(List<Feature<?>> features, Class<F> type) {
        return features.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    private static KeysFeature.Drawn draw(Entropy entropy) {
        KeySecret key = KeySecret.draw(entropy::next);
        return new KeysFeature.Drawn(key.id(), key.text(), key.hash().text());
    }

    /** Initializes the classes of all features, ahead of their first use. */
    public static void load() {
        all().forEach(Feature::endpoints);
    }
}
