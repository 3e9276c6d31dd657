/** The HTTP endpoints of payments. */
package io.windlass.features.payment.api;
