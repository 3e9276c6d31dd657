package io.windlass.server.simulation.harness;

import io.windlass.server.simulation.wallet.Parcel;
import java.util.ArrayList;
import java.util.List;

/** Packed transfers that are sent together. */
public record Batch(List<Parcel> parcels) implements Wish {
    /** An immutable batch. */
    public Batch {
        parcels = List.copyOf(parcels);
    }

    /** The transfers that have no answer yet. */
    Batch without(List<Parcel> settled) {
        List<Parcel> rest = new ArrayList<>(parcels);
        rest.removeAll(settled);
        return new Batch(rest);
    }

    byte[] bytes() {
        byte[] bytes = new byte[parcels.size() * Parcel.BYTES];
        for (int i = 0; i < parcels.size(); i++) {
            parcels.get(i).write(bytes, i * Parcel.BYTES);
        }
        return bytes;
    }
}
