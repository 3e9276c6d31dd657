/** Tests of businesses and searches. */
package io.windlass.features.places;
