package walls.sound.features.wallet.orders;

/** A type that its system exports. */
public record Order(long amount) {}
