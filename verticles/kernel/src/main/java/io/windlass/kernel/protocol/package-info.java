/**
 * The declarations of a feature for protocols outside the endpoint table: plain HTTP pages, Redis
 * commands, and packed frames of the binary port.
 */
package io.windlass.kernel.protocol;
