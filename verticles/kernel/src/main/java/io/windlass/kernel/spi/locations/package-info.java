/**
 * The interfaces through which nearby friends stores location histories and caches the latest
 * locations.
 */
package io.windlass.kernel.spi.locations;
