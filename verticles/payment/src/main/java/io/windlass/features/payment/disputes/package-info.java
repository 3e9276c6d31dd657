/** Disputes and chargebacks. */
package io.windlass.features.payment.disputes;
