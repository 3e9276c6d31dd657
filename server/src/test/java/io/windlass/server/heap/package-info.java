/** The contract of the heap: what has ended leaves memory, and what stays is counted. */
package io.windlass.server.heap;
