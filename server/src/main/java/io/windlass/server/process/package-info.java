/** Runs a server in a child process, for the benchmarks and the demo. */
package io.windlass.server.process;
