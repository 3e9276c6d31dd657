package io.windlass.features.wallet.holds;

/**
 * The amount that a leg brings to a receiver outside its payer's partition.
 *
 * @param leg the index of the leg, from 0
 * @param amount minor units
 * @param currency number of the currency
 */
record Owed(int leg, long amount, int currency) {}
