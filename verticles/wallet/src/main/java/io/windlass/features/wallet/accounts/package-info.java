/**
 * The commands and events that open, freeze, limit, close and stripe accounts, and register
 * currencies.
 */
package io.windlass.features.wallet.accounts;
