package io.windlass.kernel.table;

/**
 * A row in a sample of its table's memory.
 *
 * @param record the decoded row
 * @param textBytes the length of the texts that it owns in the byte store
 */
public record SampledRow(Object record, long textBytes) {}
