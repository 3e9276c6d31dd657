/** Indexes for readers beside the tables: accounts in order, the keys of payments, and cached names. */
package io.windlass.features.wallet.index;
