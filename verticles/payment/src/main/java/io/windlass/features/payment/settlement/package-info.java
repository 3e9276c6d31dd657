/** The entries, days and mismatches that reconciliations compare. */
package io.windlass.features.payment.settlement;
