package walls.broken.edge;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Has a queue that the list lacks. */
public final class QueuesWork {
    public final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
}
