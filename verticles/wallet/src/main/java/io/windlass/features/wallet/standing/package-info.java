/** The standing of an account: its kind, its state, its balances and its stripes. */
package io.windlass.features.wallet.standing;
