package io.windlass.edge.node.routing;

import io.windlass.kernel.answer.Rejection;

/** The refusals of requests that no single partition can serve. */
public enum RoutingRejection implements Rejection {
    /** The request's ids live in different partitions. */
    NOT_SUPPORTED_ACROSS_PARTITIONS;

    private static final Terms TERMS = new Terms(22, 501, Retry.NEVER, "The accounts live in different partitions");

    @Override
    public Terms terms() {
        return TERMS;
    }
}
