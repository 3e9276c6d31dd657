/** The HTTP endpoints of topics, consumer groups and dead letters. */
package io.windlass.features.queue.http;
