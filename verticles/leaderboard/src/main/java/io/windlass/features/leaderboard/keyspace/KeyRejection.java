package io.windlass.features.leaderboard.keyspace;

import io.windlass.kernel.answer.Rejection;

/** The refusals that concern Redis keys, in the words of Redis. None is logged. */
public enum KeyRejection implements Rejection {
    WRONG_TYPE(1140, "WRONGTYPE Operation against a key holding the wrong kind of value"),
    NO_SUCH_KEY(1141, "no such key"),
    CROSS_SLOT(1142, "CROSSSLOT Keys in request don't hash to the same slot: give them the same text in braces"),
    FIELD_NOT_INTEGER(1143, "hash value is not an integer"),
    FIELD_OUT_OF_RANGE(1144, "increment or decrement would overflow"),
    LEADERBOARD_CANNOT_EXPIRE(1145, "a leaderboard with settings or seasons cannot expire: delete it over HTTP");

    private final Terms terms;

    KeyRejection(int number, String title) {
        this.terms = new Terms(number, 409, Retry.NEVER, title);
    }

    @Override
    public Terms terms() {
        return terms;
    }
}
