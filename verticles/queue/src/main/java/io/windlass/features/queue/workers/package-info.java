/**
 * The leases of members by HTTP. {@code FindWork} waits until a log has messages for a member, and {@code Claim} picks
 * and leases them. A lease ends with a receipt, with {@code EndLeases} or with {@code ExpireMessages}.
 */
package io.windlass.features.queue.workers;
