/** The HTTP client through which the import and the demo talk to a node. */
package io.windlass.server.nodeapi;
