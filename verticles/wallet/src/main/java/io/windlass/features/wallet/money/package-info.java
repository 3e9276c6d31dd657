/** Currencies, and amounts as clients write them. */
package io.windlass.features.wallet.money;
