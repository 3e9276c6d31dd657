package walls.broken.features.keys;

import walls.broken.features.wallet.KnowsTheHotel;

/** A feature of the platform that knows another feature. */
public record KnowsTheWallet(KnowsTheHotel wallet) {}
