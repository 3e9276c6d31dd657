/** The built-in payment provider: its checkout page, its webhooks and their faults. */
package io.windlass.features.payment.sandbox;
