/** The rows of hotels and reservations, their indexes, and the answers made of them. */
package io.windlass.features.hotel.state;
