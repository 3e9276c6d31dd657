/** The requests to the API of Stripe, and the receiver of its webhooks. */
package io.windlass.features.payment.stripe;
