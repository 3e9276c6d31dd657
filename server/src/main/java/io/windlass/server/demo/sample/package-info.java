/**
 * The sample of all systems that {@code windlass demo} loads, moves and removes. Its content is the
 * resource {@code sample/sample.json}: requests to the public API, which any client can send.
 */
package io.windlass.server.demo.sample;
