package walls.sound.server;

import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/** Has a queue that the list names. */
public final class Listed {
    public final Queue<Runnable> waiting = new ArrayBlockingQueue<>(1);
}
