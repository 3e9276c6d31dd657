/** Refunds, from the request to the provider's last word. */
package io.windlass.features.payment.refunds;
