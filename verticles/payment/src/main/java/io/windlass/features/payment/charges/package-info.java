/** Opening, charging, cancelling and delivering. */
package io.windlass.features.payment.charges;
