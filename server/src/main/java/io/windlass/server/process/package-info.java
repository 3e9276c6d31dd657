/**
 * Runs a server in a child process, for the demo and the benchmarks, and knows the build and the
 * signals of this one.
 */
package io.windlass.server.process;
