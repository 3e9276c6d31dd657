/** The commands and events that pay, change, attend and cancel a stay through its bill. */
package io.windlass.features.hotel.billing;
