/**
 * Tests with several nodes in one process: every node gives the same answers, whichever one leads.
 */
package io.windlass.edge.node.routing;
