/**
 * Authentication: API keys, tokens, tenants and rate limits. The rights of a request are checked by
 * {@link io.windlass.kernel.endpoint.Permission}.
 *
 * <pre>
 *   Authorization: Bearer windlass_(id)_(secret)
 *     id      16 hexadecimal digits, names the key; not secret
 *     secret  64 hexadecimal digits, shown once, when the key is made
 *   http.keys: (id):(tenant):(grants):(SHA-256 of "id_secret", hexadecimal)
 * </pre>
 *
 * <p>A secret has 256 random bits, so brute force is infeasible and plain SHA-256 is as safe as a
 * slow hash, which would delay every request. The hash includes the id, so it is useless if copied
 * to another id.
 *
 * <p>A {@link io.windlass.edge.access.Caller} outlives its request on a connection, so every port
 * asks whether it is still valid.
 */
package io.windlass.edge.access;
