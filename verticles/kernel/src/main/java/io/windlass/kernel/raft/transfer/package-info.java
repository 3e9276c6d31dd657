/** The transfer of files between members: whole states for those that lag, and repairs of damaged segments. */
package io.windlass.kernel.raft.transfer;
