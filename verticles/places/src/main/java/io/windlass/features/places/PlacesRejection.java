package io.windlass.features.places;

import io.windlass.kernel.answer.Rejection;

/** Reasons to refuse, in order of precedence. */
enum PlacesRejection implements Rejection {
    /** No business has the id, or it was removed. */
    BUSINESS_NOT_FOUND,
    /** A partition would have to read too many names or parse too many opening hours. */
    SEARCH_TOO_WIDE;

    @Override
    public Terms terms() {
        return this == BUSINESS_NOT_FOUND
                ? new Terms(1_501, 404, Retry.NEVER, "There is no business with this id")
                : new Terms(1_502, 422, Retry.NEVER, "The search is too wide: narrow its area");
    }
}
