package io.windlass.perf.bench.load;

import io.vertx.core.Vertx;
import io.windlass.edge.binary.TransferFrame;
import io.windlass.edge.client.Account;
import io.windlass.edge.client.Client;
import io.windlass.edge.client.ClientOptions;
import java.util.List;

/**
 * Sends transfers over the binary protocol, either as packed frames or as single transfers that the
 * client batches.
 */
public final class BinaryLoad implements Drive.Sender<Client>, AutoCloseable {
    private static final long SMALL = 1;

    private final Clients clients;
    private final Pairs pairs;
    private final Ids ids;
    private final int batch;
    private boolean usesTcc;
    private Account[] accounts = {};
    private long[] handles = {};

    /** Creates a load with {@code batch} transfers per frame; 1 sends single transfers. */
    public BinaryLoad(Vertx vertx, Pairs pairs, Ids ids, int batch) {
        this.clients = new Clients(vertx);
        this.pairs = pairs;
        this.ids = ids;
        this.batch = batch;
    }

    /** Makes packed transfers use TC/C when they cross partitions. */
    public void useTcc() {
        usesTcc = true;
    }

    /**
     * Opens the connections and resolves the account handles; blocks. {@code inFlight} limits the
     * concurrent requests per connection.
     */
    public void connect(ClientOptions target, int connections, int inFlight, List<String> customers) {
        clients.connect(
                target,
                connections,
                inFlight,
                client -> client.accounts(customers).onSuccess(this::know));
    }

    /** Runs for {@code nanos}, then waits for the outstanding answers. */
    public Tally run(RequestRate pace, long nanos) {
        return clients.run(this, pace, nanos);
    }

    @Override
    public boolean hasNext() {
        return true;
    }

    @Override
    public void send(Client client, long due) {
        if (batch > 1) {
            sendFrame(client, due);
        } else {
            sendOne(client, due);
        }
    }

    @Override
    public void close() {
        clients.close();
    }

    private void know(List<Account> resolved) {
        accounts = resolved.toArray(new Account[0]);
        handles = resolved.stream().mapToLong(Account::handle).toArray();
    }

    private void sendFrame(Client client, long due) {
        TransferFrame frame = new TransferFrame(batch);
        if (usesTcc) {
            frame.useTcc();
        }
        int currency = accounts[0].currency();
        for (int i = 0; i < batch; i++) {
            pairs.next();
            ids.next();
            long from = handles[pairs.from()];
            frame.add(ids.high(), ids.low(), from, handles[pairs.to()], SMALL, currency);
        }
        clients.send(client, frame, due);
    }

    private void sendOne(Client client, long due) {
        Drive<Client> drive = clients.drive();
        pairs.next();
        ids.next();
        client.transfer(ids.uuid(), accounts[pairs.from()], accounts[pairs.to()], SMALL)
                .onComplete(result -> {
                    if (result.failed()) {
                        drive.tally().fail(1);
                        drive.free(client);
                        return;
                    }
                    if (drive.answered(due)) {
                        clients.count(result.result().code());
                    }
                    drive.freeAtOnce(client);
                });
    }
}
