package io.windlass.kernel.effect;

/**
 * Runs one alerting round for a tenant: the leader evaluates the rules and sends the notifications
 * that are due. The answer takes at least a second, which paces the rounds.
 */
public record RoundCall(int tenant) implements OutboundCall {}
