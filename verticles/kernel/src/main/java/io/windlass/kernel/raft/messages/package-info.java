/** The messages between the members of a group, and the log entries that they carry. */
package io.windlass.kernel.raft.messages;
