package io.windlass.features.wallet.tcc;

import io.windlass.features.wallet.ledger.Denial;

/**
 * The failed leg of a group.
 *
 * @param leg its index, from 0
 * @param denial the reason for the refusal
 */
public record FailedLeg(int leg, Denial denial) {}
