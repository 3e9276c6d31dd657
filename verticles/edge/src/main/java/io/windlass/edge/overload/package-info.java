/** Keeps a node useful under overload: the queue in which costly work waits, and the counts of what is shed. */
package io.windlass.edge.overload;
