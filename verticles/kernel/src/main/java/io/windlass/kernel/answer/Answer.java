package io.windlass.kernel.answer;

import java.util.Map;

/** The answer to a client, independent of any protocol. Immutable, so it may cross threads. */
public sealed interface Answer permits Answer.Accepted, Rejected, Malformed, Unavailable {
    /** A success without members. */
    static Answer done() {
        return done(out -> {});
    }

    /**
     * A successful answer to a command or question.
     *
     * @param success which kind of success
     * @param document the body
     */
    record Accepted(Success success, Document document) implements Answer {}

    /** The kinds of success. */
    enum Success {
        /** The command was executed, or the resource was found. */
        DONE(200, "Done, or found."),
        /** The command created a resource. */
        CREATED(201, "Created."),
        /** The command was accepted; its outcome is not known yet. */
        PENDING(202, "Accepted; the outcome is not known yet.");

        private final int status;
        private final String title;

        Success(int status, String title) {
            this.status = status;
            this.title = title;
        }

        /** The HTTP status. */
        public int status() {
            return status;
        }

        /** A one-line description. */
        public String title() {
            return title;
        }
    }

    /** A success with a body. */
    static Answer done(Document document) {
        return new Accepted(Success.DONE, document);
    }

    /** A success that created a resource. */
    static Answer created(Document document) {
        return new Accepted(Success.CREATED, document);
    }

    /** A refusal with additional members in its problem document. */
    static Answer rejected(Rejection rejection, Document members) {
        return new Rejected(rejection, members);
    }

    /** A refusal that the code alone explains. */
    static Answer rejected(Rejection rejection) {
        return new Rejected(rejection, out -> {});
    }

    /** Members of a document as plain texts, in the map's order. */
    static Document texts(Map<String, String> members) {
        return out -> members.forEach(out::text);
    }

    /** Whether a command was refused because rows had changed since they were read. */
    default boolean isStale() {
        return this instanceof Rejected rejected && rejected.rejection().retry() == Rejection.Retry.SAME_ID;
    }
}
