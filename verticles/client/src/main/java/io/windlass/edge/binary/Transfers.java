package io.windlass.edge.binary;

import io.netty.buffer.ByteBuf;
import io.windlass.base.layout.TransferLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The payload of a TRANSFERS frame: a sequence of commands.
 *
 * @param commands the commands, which results refer to by index
 */
record Transfers(List<TransferCommand> commands) implements Payload {

    static Optional<Transfers> read(ByteBuf payload) {
        List<TransferCommand> commands = new ArrayList<>(payload.readableBytes() / TransferLayout.BYTES);
        for (int at = payload.readerIndex(); at < payload.writerIndex(); at += TransferLayout.BYTES) {
            if (at + TransferLayout.BYTES > payload.writerIndex() || !TransferCommand.isSound(payload, at)) {
                return Optional.empty();
            }
            commands.add(TransferCommand.read(payload, at));
        }
        return Optional.of(new Transfers(commands));
    }

    @Override
    public FrameType type() {
        return FrameType.TRANSFERS;
    }

    @Override
    public int itemCount() {
        return commands.size();
    }

    @Override
    public void write(ByteBuf target) {
        commands.forEach(command -> command.write(target));
    }
}
