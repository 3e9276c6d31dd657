/** Outcomes and retries of transfers in the wallet. */
package io.windlass.features.payment.postings;
