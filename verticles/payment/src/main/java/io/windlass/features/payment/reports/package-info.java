/** The provider's reports and balance transactions. */
package io.windlass.features.payment.reports;
