/**
 * Transfers come as records, as packed ones that name accounts by handle ({@code PackedTransfers}),
 * or as packed ones of a JSON batch that name them by id ({@code WrittenTransfers}); {@code
 * Transfer} has the rules of all three. Within a partition, {@code StagedTransfers} decides the packed ones.
 */
package io.windlass.features.wallet.packed;
