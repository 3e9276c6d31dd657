/** The archive of records: finished rows leave memory in bundles, and stay readable by key and by index. */
package io.windlass.kernel.record.archive;
