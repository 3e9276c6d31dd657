/** Other stores of samples: forwarding to them from disk, and queries to the one that replaces the node's own. */
package io.windlass.metrics.forward;
