package io.windlass.kernel.feature;

import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.rule.Command;

/**
 * A command that one partition sends to another, and a follow-up command for the sender once the
 * first is accepted.
 *
 * <p>The command is resent until then, so it must be idempotent: a duplicate must change nothing
 * and still be accepted.
 *
 * <p>Errands remain for the exchanges whose outboxes and confirmations format 3 stores. A new one uses a {@linkplain
 * io.windlass.kernel.channel channel}, which brings both.
 *
 * @param to the receiving partition
 * @param command the command for the receiver
 * @param from the sending partition
 * @param then the follow-up command for the sender
 * @param <S> the state of the feature
 */
public record Errand<S>(Route to, Command<S> command, Route from, Command<S> then) {}
