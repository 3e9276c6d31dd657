package io.windlass.server.imports;

/** A row, and the booked transfer that it resembles. */
record Resemblance(ImportedTransfer row, ImportedTransfer old) {}
