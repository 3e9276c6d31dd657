/** The HTTP endpoints, questions and streams of hotels and reservations. */
package io.windlass.features.hotel.api;
