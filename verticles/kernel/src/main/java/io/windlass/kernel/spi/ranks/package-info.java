/** The interface through which leaderboards read ranks from an external Redis. */
package io.windlass.kernel.spi.ranks;
