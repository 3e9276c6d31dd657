package io.windlass.metrics.api;

import java.util.List;

/**
 * A request that has been read.
 *
 * @param tenant whose samples it is about
 * @param path the values of its path
 * @param parameters of the address and of a form
 * @param body of another type than a form
 */
record ApiRequest(int tenant, List<String> path, Parameters parameters, byte[] body) {}
