/**
 * The node's side of the binary protocol, whose frames are in the package of the same name in
 * {@code verticles/client}. {@link io.windlass.edge.binary.BinaryVerticle} listens, a Connection
 * manages the socket, its limits and its shutdown, and a Session implements the protocol:
 *
 * <pre>
 *   Session -- TRANSFERS, RESOLVE --> PackedHandler --> Service   bytes, without per-item objects
 *          \-- CALL --> CallDesk --> edge.request --> Service     as by HTTP
 *   Session.Line <-- answers in any order, CREDIT with them
 * </pre>
 *
 * <p>{@code binary-protocol.md} of the manual describes every byte, for client authors; a test
 * reads its tables and compares them with what this package writes.
 *
 * <p>All ports share one memory budget for partially received frames and bodies.
 */
package io.windlass.edge.binary;
