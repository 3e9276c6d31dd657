package io.windlass.server.simulation.harness;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.partition.Reply;
import io.windlass.server.simulation.wallet.Parcel;
import io.windlass.server.simulation.wallet.Told;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Receives the requests of clients; each answer names the process that gave it. */
public interface Service {
    /** Makes a call; the answer comes unless the process ends before. */
    void call(Call call, BiConsumer<Reply, Up> onReply, Consumer<Unavailable> onRefusal);

    /** Submits packed transfers, whose results come in parts. */
    void send(Batch batch, BiConsumer<Map<Parcel, Told>, Up> onPart, Consumer<Unavailable> onRefusal);
}
