package io.windlass.kernel.feature;

import io.windlass.kernel.protocol.Page;
import java.util.List;

/** A feature that serves HTTP resources other than JSON endpoints. */
public interface PageFeature<S> extends Feature<S> {
    List<Page<S>> pages();

    static <S> List<Page<S>> pagesOf(Feature<S> feature) {
        return feature instanceof PageFeature<S> own ? own.pages() : List.of();
    }
}
