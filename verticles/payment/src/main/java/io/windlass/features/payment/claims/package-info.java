/** The division of withdrawn money among the orders of a payment. */
package io.windlass.features.payment.claims;
