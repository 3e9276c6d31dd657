package io.windlass.kernel.packed;

/** The backward link of a {@link RunEvent}, which its compact form has too. */
public interface LinkedStep {
    /** The sequence of the event before it with the same receiver; 0 if there is none. */
    long previous();
}
