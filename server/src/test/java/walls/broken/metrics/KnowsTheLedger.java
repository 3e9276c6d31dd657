package walls.broken.metrics;

import ch.poole.openinghoursparser.Rule;
import com.prowidesoftware.swift.model.SwiftMessage;
import org.apache.commons.csv.CSVFormat;
import walls.broken.features.wallet.ledger.Row;

/** Metrics that knows the inside of a feature, and reads CSV, MT940 and opening hours by itself. */
public record KnowsTheLedger(Row row, CSVFormat format, SwiftMessage statement, Rule hours) {}
