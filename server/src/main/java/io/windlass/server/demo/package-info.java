/**
 * {@code windlass demo}: reads transfers from CSV, opens the accounts they name, posts every line
 * to a running node and prints the results.
 *
 * <p>A line's id makes it safe to send again, so an interrupted run is simply run once more.
 */
package io.windlass.server.demo;
