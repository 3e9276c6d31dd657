/**
 * The wire format of commands and replies between nodes. A command is sent in its canonical form
 * and a reply as a serialized document, so a forwarding node renders exactly the same body as the
 * leader would.
 */
package io.windlass.edge.cluster.codec;
