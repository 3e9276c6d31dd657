/** Reads by id, and the paging of lists. */
package io.windlass.features.payment.queries;
