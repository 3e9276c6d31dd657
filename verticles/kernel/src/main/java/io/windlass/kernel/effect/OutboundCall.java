package io.windlass.kernel.effect;

/** A request that leaves the partition. Immutable, so it may cross threads. */
public sealed interface OutboundCall permits Announcement, HttpCall, MailCall, NodeCall {}
