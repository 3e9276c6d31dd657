/** Risk rules, and reviews by an outside service. */
package io.windlass.features.payment.risk;
