/**
 * A transfer between two partitions. The source reserves the amount, and settles or releases it
 * when the destination has decided. The steps are the events of {@code features.wallet.runs}.
 */
package io.windlass.features.wallet.saga;
