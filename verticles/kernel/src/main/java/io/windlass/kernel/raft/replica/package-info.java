/** The identity of a replica: its settings, the members of its group, and the record beside its log. */
package io.windlass.kernel.raft.replica;
