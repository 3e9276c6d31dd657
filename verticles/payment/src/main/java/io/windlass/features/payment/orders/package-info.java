/** The payments that other systems order. */
package io.windlass.features.payment.orders;
