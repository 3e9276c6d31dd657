/**
 * Transfers come as records, as packed ones that name accounts by handle ({@code PackedTransfers}),
 * or as packed ones of a JSON batch that name them by id ({@code WrittenTransfers}); {@code
 * Transfer} has the rules of all three. {@code StagedTransfers} decides the packed ones, or begins their Sagas.
 */
package io.windlass.features.wallet.packed;
