package io.windlass.server;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.api.TagHandles;
import io.windlass.features.payment.PaymentFeature;
import io.windlass.features.payment.refunds.RefundCommand;
import io.windlass.features.payment.refunds.RefundOrder;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.Serials;
import io.windlass.features.queue.QueueFeature;
import io.windlass.features.queue.state.Spreads;
import io.windlass.features.queue.state.topic.Range;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicConfig;
import io.windlass.features.queue.topics.AddLogs;
import io.windlass.features.queue.topics.BeginIncarnation;
import io.windlass.features.queue.topics.ClaimMessageIds;
import io.windlass.features.queue.topics.CopyRanges;
import io.windlass.features.queue.topics.CopyTopics;
import io.windlass.features.queue.topics.SkipOffsets;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.features.wallet.accounts.ChooseStripes;
import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.accounts.PrefixCommand;
import io.windlass.features.wallet.accounts.StripingCommand;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.SpreadPrefix;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.VersionGaps;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.features.wallet.tcc.TryBranch;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.ScriptedRun;
import io.windlass.kernel.rule.CommandId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Requests that reach the events and answers which random ones miss. */
final class ContractScripts {
    private ContractScripts() {}

    static ScriptedRun run(Feature<?> feature) {
        if (feature instanceof PaymentFeature payments) {
            var called = new CalledFeature<>(payments);
            called.live().submit(new Serials.TimeSerials(1));
            ScriptedRun run = new ScriptedRun(called);
            refundToAnAccount(run);
            return run;
        }
        if (feature instanceof QueueFeature queue) {
            var called = new CalledFeature<>(queue);
            ScriptedRun run = new ScriptedRun(called);
            failABinaryMessage(run);
            called.live().submit(new SkipOffsets(1, new Topic.Id(0, "t")));
            called.live().submit(new BeginIncarnation(1));
            called.live().submit(new AddLogs(2, 0, 4));
            var gone = new Spreads.Change(1, new Topic.Id(0, "far"), Optional.empty(), TopicConfig.NONE);
            called.live()
                    .submit(new CopyRanges(
                            new CopyTopics(1, 0, 2, List.of(gone)), List.of(List.of(new Range(0, 0, 4)))));
            return run;
        }
        if (feature instanceof LeaderboardFeature boards) {
            var called = new CalledFeature<>(boards);
            called.live().submit(new TagHandles(1));
            return new ScriptedRun(called);
        }
        if (feature instanceof WalletFeature wallet) {
            var called = new CalledFeature<>(wallet);
            ScriptedRun run = new ScriptedRun(called);
            refundSales(run);
            captureInAGroup(run);
            deferATry(called);
            int dollar =
                    called.live().decided().findCurrency("USD").orElseThrow().number();
            called.live()
                    .submit(new ChooseStripes(
                            new OpenAccount(0, "till", dollar, AccountKind.EXTERNAL, 0, Metadata.NONE), false, false));
            called.live().submit(new VersionGaps.SkipVersions(1));
            called.live().submit(new PrefixCommand.ReservePrefix(0, "users:"));
            called.live().submit(new PrefixCommand.SharePrefix(new SpreadPrefix(Wallets.name(0, "users:"), 0, 1, 1)));
            called.live()
                    .submit(new PrefixCommand.OpenSpread(
                            new OpenAccount(0, "users:1", dollar, AccountKind.CUSTOMER, 0, Metadata.NONE)));
            called.live().submit(new StripingCommand.LockStripe(Wallets.name(0, "a"), 1, true));
            return run;
        }
        ScriptedRun run = new ScriptedRun(feature);
        if (feature.name().equals("keys")) {
            endAKey(run);
        }
        if (feature.name().equals("friends")) {
            acceptAnInvitation(run);
        }
        return run;
    }

    /** The endpoint would look for the account in a wallet, which a run lacks. */
    private static void refundToAnAccount(ScriptedRun run) {
        run.call("PUT /v1/sellers/{seller_id}", "seller_id", "s", "name", "Books", "currency", "USD");
        var orders = List.of(Map.of("order_id", "o", "seller_id", "s", "amount", "30.00", "currency", "USD"));
        run.call("POST /v1/payments", "payment_id", "p", "buyer", "u", "return_url", "app://paid", "orders", orders);
        run.call("POST /sandbox/payments/{payment_id}/pay", "payment_id", "p", "card", "pays");
        run.pass(Duration.ofMinutes(1));
        var refund = new RefundOrder(new Refund.Id(0, "r"), "p", "o", "10.00");
        run.submit(new RefundCommand.RefundToAccount(refund, "ann", 0));
    }

    private static void refundSales(ScriptedRun run) {
        for (String account : List.of("a", "b")) {
            run.call("PUT /v1/accounts/{account_id}", "account_id", account, "currency", "USD", "overdraft_limit", "9");
        }
        run.pass(Duration.ofSeconds(1));
        // Checkpoints and the archive of reversals begin only in a long history.
        for (int i = 0; i < 1_001; i++) {
            pay(run, "POST /v1/transfers", "t" + i);
            run.call(
                    "POST /v1/transfers/{transfer_id}/reverse",
                    "transfer_id",
                    "t" + i,
                    "from_account",
                    "a",
                    "transaction_id",
                    "r" + i);
        }
        run.pass(Duration.ofSeconds(1));
    }

    /** Two groups of another partition want the same money. */
    private static void deferATry(CalledFeature<Wallets> called) {
        int dollar = called.live().decided().findCurrency("USD").orElseThrow().number();
        for (int number = 1; number <= 2; number++) {
            Transfer leg = Transfer.of(CommandId.of("far" + number), 0, "b", "far", 900, dollar);
            called.live()
                    .submit(new TryBranch(
                            new Arrival(0x901, number), OpenGroup.Id.of(leg), 0, List.of(Share.given(0, leg, 0))));
        }
    }

    private static void captureInAGroup(ScriptedRun run) {
        pay(run, "POST /v1/holds", "h");
        var leg = Map.of("op", "capture", "hold_id", "h", "from_account", "a", "amount", "0.10");
        run.call("POST /v1/transfers/group", "transaction_id", "g", "legs", List.of(leg, leg));
    }

    private static void pay(ScriptedRun run, String endpoint, String id) {
        run.call(
                endpoint,
                "from_account",
                "a",
                "to_account",
                "b",
                "amount",
                "1",
                "currency",
                "USD",
                "transaction_id",
                id);
    }

    private static void endAKey(ScriptedRun run) {
        Object id = run.call("POST /v1/keys", "name", "shop", "grants", List.of("read"))
                .get("key_id");
        run.call("GET /v1/keys/{key_id}", "key_id", id);
        run.call("POST /v1/keys/{key_id}/expire", "key_id", id, "expires_at", "2100-01-01T00:00:00Z");
        run.call("GET /v1/keys/{key_id}", "key_id", id);
        run.call("DELETE /v1/keys/{key_id}", "key_id", id);
    }

    private static void failABinaryMessage(ScriptedRun run) {
        run.call(
                "PUT /v1/topics/{topic}",
                "topic",
                "t",
                "partitions",
                1L,
                "max_deliveries",
                1L,
                "config",
                Map.of("segment.ms", "60000"));
        run.call("GET /v1/topics");
        run.call("GET /v1/topics/{topic}", "topic", "t");
        var binary = Map.of(
                "value",
                "/w==",
                "encoding",
                "base64",
                "message_id",
                "1",
                "header_list",
                List.of(Map.of("name", "a", "value", "/w==", "encoding", "base64"), Map.of("name", "a")));
        run.call(
                "POST /v1/topics/{topic}/messages",
                "topic",
                "t",
                "messages",
                List.of(binary, Map.of("key", "k"), Map.of("message_id", "1")));
        run.call("POST /v1/groups/{group}/poll", "group", "g", "member", "m", "topics", List.of("t"));
        run.call("POST /v1/groups/{group}/nack", "group", "g", "receipts", List.of("t-0-0-1", "t-0-1-1"));
        run.call("GET /v1/topics/{topic}/dead-letters", "topic", "t");
        run.call(
                "GET /v1/topics/{topic}/partitions/{partition}/messages",
                "topic",
                "t",
                "partition",
                "0",
                "offset",
                "0");
        run.call("DELETE /v1/topics/{topic}/dead-letters", "topic", "t");
        run.call("POST /v1/groups/{group}/leave", "group", "g", "member", "m");
        run.submit(new ClaimMessageIds(new Topic.Id(0, "t"), List.of(new ClaimMessageIds.Claim(new Id128(1, 2), 0))));
    }

    private static void acceptAnInvitation(ScriptedRun run) {
        String path = " /v1/users/{user_id}/friends/{friend_id}";
        for (String step : List.of("POST" + path + "/invite", "POST" + path + "/share", "PUT" + path)) {
            run.call(step, "user_id", "a", "friend_id", "b", "expires_at", "2100-01-01T00:00:00Z");
        }
        run.call("GET" + path, "user_id", "b", "friend_id", "a");
        run.call("POST" + path + "/accept", "user_id", "b", "friend_id", "a");
        run.call("POST" + path + "/invite", "user_id", "a", "friend_id", "c");
        run.call("POST" + path + "/accept", "user_id", "c", "friend_id", "a");
    }
}
