/** Sellers and their statements. */
package io.windlass.features.payment.sellers;
