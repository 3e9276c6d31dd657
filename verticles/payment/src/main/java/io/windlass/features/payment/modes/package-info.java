/** A tenant's change of provider or mode. */
package io.windlass.features.payment.modes;
