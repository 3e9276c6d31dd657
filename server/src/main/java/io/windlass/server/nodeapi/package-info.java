/** The HTTP client through which the verbs of the command talk to a node. */
package io.windlass.server.nodeapi;
