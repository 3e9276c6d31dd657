package io.windlass.server.chaos.storm;

import java.util.function.LongFunction;

/**
 * One kind of request.
 *
 * @param request makes the request with a number; a retry sends the same number. The next call may reuse the bytes
 * @param cents the money that each request moves to the account with the workload's name
 * @param patient the clients that find the capacity
 */
record Workload(
        String name,
        Protocol protocol,
        int port,
        LongFunction<byte[]> request,
        int cents,
        Population patient,
        Habit habit) {

    /** A number of clients, each of which sends {@code depth} requests at once. */
    record Population(int clients, int depth) {}

    /** The way in which clients use their connections. */
    enum Habit {
        /** They keep a connection until a request times out. */
        KEEP(256),
        /** They open a connection for each request. */
        RECONNECT(3_000),
        /** They time out when no bytes come. In the storm, two of three stop reading after the first. */
        STALL(1_500);

        private final int clientsMax;

        Habit(int clientsMax) {
            this.clientsMax = clientsMax;
        }

        /** The clients that have this many requests in flight together. */
        Population holding(int requests) {
            int depth = this == KEEP ? (requests + clientsMax - 1) / clientsMax : 1;
            return new Population(Math.min(clientsMax, (requests + depth - 1) / depth), depth);
        }
    }
}
