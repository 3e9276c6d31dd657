/**
 * A handler serves one path and method. This package holds the code that all handlers share:
 * routing, reading bodies, writing responses and meters.
 *
 * <pre>
 *   request --PathTrie--> HttpHandler --BodyCollector--> body ... reply --Responder--> answer
 *               \--> Refusals: no such path, or another method
 * </pre>
 *
 * <p>vertx-web's router treats {@code :} anywhere in a pattern as a parameter, and our paths end in
 * {@code {id}:verb}, so routing uses its own trie.
 */
package io.windlass.edge.http.handler;
