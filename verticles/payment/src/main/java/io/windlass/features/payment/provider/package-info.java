/** Providers, their settings and their accounts. */
package io.windlass.features.payment.provider;
