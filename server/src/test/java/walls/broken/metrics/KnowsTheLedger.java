package walls.broken.metrics;

import org.apache.commons.csv.CSVFormat;
import walls.broken.features.wallet.ledger.Row;

/** Metrics that knows the inside of a feature, and reads CSV by itself. */
public record KnowsTheLedger(Row row, CSVFormat format) {}
