/**
 * The rows of topics and consumer groups.
 *
 * <pre>
 *   Topic --> TopicPartition --> IndexPage of BatchLocations --> events of the log
 *   Group --> GroupMember --> Assignment, from StickyAssignor or from the group's leader
 *         --> Progress in each TopicPartition --> Delivery of each unacknowledged message
 * </pre>
 */
package io.windlass.features.queue.state;
