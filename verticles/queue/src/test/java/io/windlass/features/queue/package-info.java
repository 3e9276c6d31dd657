/** Tests of the message queue. */
package io.windlass.features.queue;
