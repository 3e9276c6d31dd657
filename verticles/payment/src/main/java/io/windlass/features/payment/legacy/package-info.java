/** Rules that only replay old events. */
package io.windlass.features.payment.legacy;
