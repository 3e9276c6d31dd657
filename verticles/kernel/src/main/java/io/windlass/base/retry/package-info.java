/** The pauses between attempts. */
package io.windlass.base.retry;
