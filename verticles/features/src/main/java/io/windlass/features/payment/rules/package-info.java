/**
 * The commands and events of payments, refunds, sellers, payouts and risk checks. Start with {@code
 * ShopCommand}; other systems send a {@code PaymentOrder}.
 */
package io.windlass.features.payment.rules;
