/** What readers look up beside the tables: accounts in order, the keys of payments, and cached names. */
package io.windlass.features.wallet.index;
