/** The commands and events of topics and producers. Start with {@code Send}. */
package io.windlass.features.queue.topics;
