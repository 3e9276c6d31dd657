package io.windlass.server.chaos;

import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * The greedy use of one system.
 *
 * @param request sends the request with a number; false if the node had no room for it
 * @param delete deletes the data of the requests below a number
 */
record Flood(String system, IntPredicate request, IntConsumer delete) {}
