package io.windlass.server.simulation.harness;

import io.windlass.kernel.answer.Answer;

/** The requests that a client makes, one after the other. */
public interface Wishes {
    /** The next request. */
    Wish next();

    /** Reports the answer to a call. */
    void answered(Call call, Answer answer);
}
