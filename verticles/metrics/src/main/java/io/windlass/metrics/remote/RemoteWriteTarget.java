package io.windlass.metrics.remote;

/**
 * Another store that gets all samples.
 *
 * @param url its address for remote_write
 * @param token authenticates the sender; empty for none
 */
public record RemoteWriteTarget(String url, String token) {}
