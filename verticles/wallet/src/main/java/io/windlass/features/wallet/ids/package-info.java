/** Keeps a transaction id unique across partitions. Start with {@code IdGuard}. */
package io.windlass.features.wallet.ids;
