package io.windlass.kernel.record.archive;

/** The state of a feature whose finished rows leave memory. */
public interface ArchiveState {
    /** The archive of those rows. */
    RecordArchive archive();
}
