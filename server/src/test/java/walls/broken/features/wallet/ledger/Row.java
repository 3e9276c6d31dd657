package walls.broken.features.wallet.ledger;

/** A type that its system does not export. */
public record Row(long balance) {}
