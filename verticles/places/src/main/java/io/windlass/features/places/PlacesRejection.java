package io.windlass.features.places;

import io.windlass.kernel.answer.Rejection;

/** Reasons to refuse, in order of precedence. */
enum PlacesRejection implements Rejection {
    /** No business has the id, or it was removed. */
    BUSINESS_NOT_FOUND,
    /** A partition would have to read too many names or parse too many opening hours. */
    SEARCH_TOO_WIDE,
    /** An end user has added as many businesses as the tenant allows. */
    TOO_MANY_BUSINESSES;

    @Override
    public Terms terms() {
        return switch (this) {
            case BUSINESS_NOT_FOUND -> new Terms(1_501, 404, Retry.NEVER, "There is no business with this id");
            case SEARCH_TOO_WIDE -> new Terms(1_502, 422, Retry.NEVER, "The search is too wide: narrow its area");
            case TOO_MANY_BUSINESSES ->
                new Terms(1_503, 422, Retry.LATER, "The user has added too many businesses: delete one first");
        };
    }
}
