package io.windlass.edge.cluster.relay;

import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Published;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.PageRequest;

/** The {@link Origin} of a request to a page. */
public interface PageOrigin extends Origin {
    Page<?> page();

    /** The request, with the shared tables of the node that serves it. */
    PageRequest request(Published published);

    @Override
    default Read<Call> read(Published published) {
        PageRequest request = request(published);
        return Read.good(new Call(page().reader().read(request).verb(), request));
    }

    @Override
    default boolean keepsDocument() {
        return true;
    }
}
