/** The systems whose state is on the log, a package each; none of them knows the edge. */
package io.windlass.features;
