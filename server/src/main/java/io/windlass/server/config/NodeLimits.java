package io.windlass.server.config;

import io.windlass.edge.http.batch.BatchLimits;
import io.windlass.edge.listener.ReplyRoom;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.ports.memory.PartMemory;

/**
 * The bounds of a node, as they are printed at its start and shown in {@code GET /v1/info}.
 *
 * @param http the HTTP limits
 * @param binary the limits of the binary port
 * @param partition the limits of each partition
 * @param eventBytes how many bytes one command may write to the log
 * @param memory the division of the heap
 */
record NodeLimits(HttpConfig http, BinaryConfig binary, Limits partition, int eventBytes, MemoryBudget memory)
        implements Document {
    @Override
    public void write(DocumentWriter out) {
        http.limits(out);
        binary.limits(out);
        ReplyRoom replies = ReplyRoom.of(memory.pool(MemoryPart.REPLIES));
        out.number("unread_replies_bytes", replies.pool().limit());
        out.number("connection_unread_replies_bytes", replies.connectionBytesMax());
        out.number("batch_bytes", BatchLimits.DEFAULT.bodyBytesMax());
        out.number("batch_items", BatchLimits.DEFAULT.itemsMax());
        out.number("stream_lines", BatchLimits.DEFAULT.linesMax());
        out.number("stream_line_bytes", BatchLimits.DEFAULT.lineBytesMax());
        out.number("stream_lines_in_flight", BatchLimits.DEFAULT.linesInFlight());
        out.number("mailbox_bytes", partition.mailboxBytes());
        out.number("inbox_commands", partition.inboxCommands());
        out.number("inbox_bytes", partition.inboxBytes());
        out.number("frame_events", partition.frameEvents());
        out.number("frame_bytes", partition.frameBytes());
        out.number("event_bytes", eventBytes);
        out.number("frames_in_flight", partition.framesInFlight());
        out.number("pending_events", partition.pendingEvents());
        out.number("pending_bytes", partition.pendingBytes());
        out.number("lookups", partition.lookups());
        out.number("table_bytes", partition.state().tableBytes());
        out.number(
                "table_bytes_for_new_accounts",
                PartMemory.largestHolder(partition.state().tableBytes()));
        out.number("ids_hot", partition.state().ids().hot());
        out.number("ids_sealed", partition.state().ids().sealed());
        out.number("wait_milliseconds", partition.waitNanos() / 1_000_000);
    }
}
