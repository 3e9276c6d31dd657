package io.windlass.kernel.partition;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.packed.PostponedItems;
import io.windlass.kernel.partition.events.Hosted;
import io.windlass.kernel.rule.Command;
import java.util.function.Consumer;

/**
 * A command that waits to be decided.
 *
 * @param hosted its feature
 * @param command the command
 * @param onReply receives the reply
 * @param since when it came, monotonic nanoseconds
 * @param mayWait whether it may join the {@link WaitQueue}
 * @param postponed shared by the commands that came together
 */
record WaitingCommand<S>(
        Hosted<S> hosted,
        Command<S> command,
        Consumer<Reply> onReply,
        long since,
        boolean mayWait,
        PostponedItems postponed)
        implements InboxItem {
    WaitingCommand(Hosted<S> hosted, Command<S> command, Consumer<Reply> onReply, long since) {
        this(hosted, command, onReply, since, true, new PostponedItems());
    }

    @Override
    public int commands() {
        return 1;
    }

    @Override
    public int bytes() {
        return command.bytes();
    }

    @Override
    public void refuse(Answer answer) {
        onReply.accept(Reply.of(answer));
    }

    /** See {@link Command#touch}. Errors are reported later, when the command is decided. */
    long touch() {
        try {
            return command.touch(hosted.decided());
        } catch (RuntimeException | Error e) {
            return 0;
        }
    }

    /** See {@link Command#touchBehind}. Errors are handled as in {@link #touch}. */
    long touchBehind() {
        try {
            return command.touchBehind(hosted.decided());
        } catch (RuntimeException | Error e) {
            return 0;
        }
    }

    @Override
    public boolean isContinuation() {
        return command.isContinuation();
    }
}
