/** The commands and events of hotels and reservations. */
package io.windlass.features.hotel.rules;
