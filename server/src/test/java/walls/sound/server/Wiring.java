package walls.sound.server;

import walls.sound.edge.disk.Segment;
import walls.sound.features.wallet.Transfer;
import walls.sound.features.wallet.orders.Order;

/** The server joins the two siblings. */
public record Wiring(Segment edge, Transfer feature, Order order) {}
