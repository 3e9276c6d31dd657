/**
 * Runs a server in a child process, for the demo and the benchmarks, and names the commands of the
 * programs.
 */
package io.windlass.server.process;
