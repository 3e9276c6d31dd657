/** Files of chunks, which never change, and files of records. */
package io.windlass.metrics.tsdb.block;
