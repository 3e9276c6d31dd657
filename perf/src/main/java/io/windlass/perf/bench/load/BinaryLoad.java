package io.windlass.perf.bench.load;

import io.vertx.core.Future;
import io.windlass.edge.binary.TransferFrame;
import io.windlass.edge.client.Account;
import io.windlass.edge.client.Client;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends transfers over the binary protocol, either as packed frames or as single transfers that the
 * client batches.
 */
public final class BinaryLoad extends Clients {
    private static final int RESOLVED_TOGETHER = 20_000;
    private static final long SMALL = 1;
    private static final long TOO_MUCH = 10_000_000_000L;

    private final Pairs pairs;
    private final Ids ids;
    private final int batch;
    private final boolean usesTcc;
    private final Account[] accounts;
    private final long[] handles;

    /**
     * Connects to the node of the accounts.
     *
     * @param batch transfers in a frame; 1 sends single ones, which the client gathers
     */
    public BinaryLoad(Funded funded, int batch, int connections, int inFlight) {
        this.pairs = funded.pairs();
        this.ids = funded.ids();
        this.usesTcc = !funded.crossing().strategy().equals(Crossing.SAGA);
        this.batch = batch;
        BenchAccounts names = funded.accounts();
        connect(
                funded.subject().binary(),
                connections,
                inFlight,
                client -> names.resolved.isEmpty()
                        ? resolve(client, names.customers()).onSuccess(all -> names.resolved = all)
                        : Future.succeededFuture());
        this.accounts = names.resolved.toArray(new Account[0]);
        this.handles = names.resolved.stream().mapToLong(Account::handle).toArray();
    }

    /** Asks in pieces, since each call has one deadline. */
    private static Future<List<Account>> resolve(Client client, List<String> ids) {
        List<Account> found = new ArrayList<>();
        Future<?> asked = Future.succeededFuture();
        for (int from = 0; from < ids.size(); from += RESOLVED_TOGETHER) {
            List<String> piece = ids.subList(from, Math.min(ids.size(), from + RESOLVED_TOGETHER));
            asked = asked.compose(before -> client.accounts(piece).map(found::addAll));
        }
        return asked.map(found);
    }

    @Override
    public void send(Client client, long due) {
        if (batch > 1) {
            sendFrame(client, due);
        } else {
            sendOne(client, due);
        }
    }

    private long amount() {
        return pairs.overdraws() ? TOO_MUCH : SMALL;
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
            frame.add(ids.high(), ids.low(), from, handles[pairs.to()], amount(), currency);
        }
        send(client, frame, due);
    }

    private void sendOne(Client client, long due) {

        pairs.next();
        ids.next();
        client.transfer(ids.uuid(), accounts[pairs.from()], accounts[pairs.to()], amount())
                .onComplete(result -> {
                    if (result.failed()) {
                        drive.tally().fail(1);
                        drive.free(client);
                        return;
                    }
                    if (drive.answered(due)) {
                        count(result.result().code());
                    }
                    drive.freeAtOnce(client);
                });
    }
}
