package io.windlass.server.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.edge.binary.PackedReplies;
import io.windlass.edge.binary.ResultCodes;
import io.windlass.edge.binary.ScoreFrame;
import io.windlass.edge.client.Account;
import io.windlass.edge.client.BatchHandler;
import io.windlass.edge.client.Client;
import io.windlass.edge.client.ClientException;
import io.windlass.edge.client.ClientOptions;
import io.windlass.edge.client.Windlass;
import io.windlass.server.LocalNode;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Bodies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Java client outlives restores, with the handles of what they have lost. */
class LostHandlesIT {
    private final int port = FreePort.next();
    private final Vertx vertx = Vertx.vertx();
    private final Context loop = vertx.getOrCreateContext();

    @TempDir
    private Path place;

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aLostHandleNamesNothingAfterAnyRestoreOfItsBackupAndTheOthersStayValid(int partitions) throws IOException {
        Client client;
        Account bank;
        Account ann;
        long kept;
        List<Account> lostAccounts = new ArrayList<>();
        List<Long> lostBoards = new ArrayList<>();
        try (LocalNode node = start("data", partitions);
                Windlass service = connect(node)) {
            client = onLoop(() -> Client.connect(vertx, ClientOptions.at("127.0.0.1", port)));
            service.openAccount("bank", "USD", "external");
            bank = account(client, "bank");
            service.openAccount("users:ann", "USD");
            ann = account(client, "users:ann");
            service.openLeaderboard("game:kept");
            kept = onLoop(() -> client.leaderboard("game:kept"));
            VerbRun.of("backup", "--data", at("data"), "--to", at("copy")).done();
            open(service, client, "lost", lostAccounts, lostBoards);
        }
        for (String name : List.of("first", "second")) {
            try (LocalNode node = restore(name);
                    Windlass service = connect(node)) {
                List<Account> accounts = new ArrayList<>();
                List<Long> boards = new ArrayList<>();
                open(service, client, name, accounts, boards);

                for (Account lost : lostAccounts) {
                    assertEquals("unknown-handle", transfer(client, bank, lost));
                    assertEquals("unknown-handle", transfer(client, lost, ann));
                }
                lostBoards.forEach(lost -> assertEquals("unknown-leaderboard", score(client, lost)));
                assertEquals("", transfer(client, bank, ann));
                assertEquals("", transfer(client, ann, accounts.get(0)));
                assertEquals("", score(client, kept));
                assertEquals("", score(client, boards.get(0)));
                lostAccounts.addAll(accounts);
                lostBoards.addAll(boards);
            }
            VerbRun.of("replay", "--data", at(name), "--diff").done();
        }
    }

    @Test
    void payFindsAnAccountThatWasOpenedAgainAndItsHandleOutlastsASplit() throws IOException {
        LocalNode first = start("data", 1);
        try (Windlass service = connect(first)) {
            service.openAccount("shop", "USD");
            VerbRun.of("backup", "--data", at("data"), "--to", at("copy")).done();
            service.openAccount("users:ben", "USD", "external");
            assertTrue(service.pay(UUID.randomUUID(), "users:ben", "shop", 1).succeeded());
            first.close();

            try (LocalNode node = restore("again")) {
                var http = node.client();
                for (String id : List.of("users:cleo", "users:ben", "a:1", "b:1", "c:1", "d:1")) {
                    http.put("/v1/accounts/" + id, Bodies.affineAccount("external", "USD"))
                            .expect(201);
                }
                assertTrue(
                        service.pay(UUID.randomUUID(), "users:ben", "shop", 100).succeeded());
                http.put("/v1/accounts/users:dan", "{\"currency\":\"USD\",\"affinity\":false}")
                        .expect(400);
                http.post("/v1/cluster/partitions", "{\"group\":\"money\",\"count\":2}")
                        .expect(202);
                Await.untilAsserted(() -> http.get("/v1/info").has("/groups/0/partitions", "2"));
                assertTrue(
                        service.pay(UUID.randomUUID(), "users:ben", "shop", 200).succeeded());

                http.get("/v1/accounts/users:cleo").has("/posted", "0.00");
                http.get("/v1/accounts/users:ben/statement").has("/rows/2/balance_after", "-3.00");
                assertEquals(7, http.get("/v1/accounts").json().path("accounts").size());
            }
        } finally {
            first.close();
        }
    }

    /** The ids share a prefix, so that their handles differ only by their numbers. */
    private void open(Windlass service, Client client, String name, List<Account> accounts, List<Long> boards) {
        service.openAccount("users:" + name, "USD", "external");
        service.openLeaderboard("game:" + name);
        accounts.add(account(client, "users:" + name));
        boards.add(onLoop(() -> client.leaderboard("game:" + name)));
    }

    private Account account(Client client, String id) {
        return onLoop(() -> client.accounts(List.of(id))).get(0);
    }

    private String transfer(Client client, Account from, Account to) {
        return onLoop(() -> client.transfer(UUID.randomUUID(), from, to, 1)).reason();
    }

    private String score(Client client, long board) {
        ScoreFrame frame = new ScoreFrame(1);
        frame.addChange(1, 1, board, "ann", 1);
        int code = onLoop(() -> Future.<Integer>future(done -> client.send(frame, new BatchHandler() {
            @Override
            public void done(PackedReplies results) {
                done.complete(results.code(0));
            }

            @Override
            public void failed(ClientException why) {
                done.fail(why);
            }
        })));
        return code == 0 ? "" : ResultCodes.name(code);
    }

    private <T> T onLoop(Supplier<Future<T>> action) {
        Promise<T> promise = Promise.promise();
        loop.runOnContext(nothing -> action.get().onComplete(promise));
        return promise.future().await();
    }

    private Windlass connect(LocalNode node) {
        node.client();
        return Windlass.connect("127.0.0.1", port);
    }

    private LocalNode start(String data, int partitions) throws IOException {
        return new LocalNode(
                place.resolve(data), List.of("binary.port=" + port, "groups.money.partitions=" + partitions));
    }

    private LocalNode restore(String data) throws IOException {
        VerbRun.of("restore", "--from", at("copy"), "--data", at(data)).done();
        return new LocalNode(place.resolve(data), List.of("binary.port=" + port));
    }

    private String at(String name) {
        return place.resolve(name).toString();
    }
}
