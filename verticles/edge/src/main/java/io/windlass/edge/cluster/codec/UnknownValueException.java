package io.windlass.edge.cluster.codec;

/** A value that another version has written, and that this one cannot read. */
public final class UnknownValueException extends RuntimeException {
    static final long serialVersionUID = 1L;

    UnknownValueException(String name) {
        super(name + " differs in this version");
    }
}
