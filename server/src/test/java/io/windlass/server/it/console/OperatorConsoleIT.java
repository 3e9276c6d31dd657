package io.windlass.server.it.console;

import static io.windlass.server.it.harness.ConsoleUser.DESKTOP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.edge.access.KeySecret;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.ConsoleUser;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator's work on people, debts, books and the node, with keys. Each page is checked at both widths. */
@Tag("full")
class OperatorConsoleIT {
    private static final KeySecret OWNER = KeySecret.draw(new Random(7));

    /** Keeps the text of the next download. */
    private static final String KEEP_DOWNLOAD = """
            {
              const real = URL.createObjectURL;
              URL.createObjectURL = (file) => {
                file.text().then((text) => { window.downloaded = text; });
                return real(file);
              };
              HTMLAnchorElement.prototype.click = function () {
                if (!this.download) HTMLElement.prototype.click.call(this);
              };
              true
            }""";

    @TempDir
    private static Path data;

    @TempDir
    private static Path profile;

    private static RunningServer server;
    private static Client api;
    private static ConsoleUser user;

    @BeforeAll
    static void start() throws IOException {
        String line = OWNER.key("0", "read+write+operate", Systems.IN_GRANTS)
                .orElseThrow()
                .line();
        server = Launch.on(data).with("http.keys=" + line).startReady();
        api = server.client().withKey(OWNER.text());
        user = new ConsoleUser(profile, api.base());
        user.opens("/console/people", DESKTOP);
        put("/v1/accounts/bank", Bodies.account("external"));
        put("/v1/hotels/inn", "{'name':'Inn','currency':'USD'}");
        put("/v1/hotels/inn/room-types/double", "{'name':'Double','rooms':20,'guests':2,'rate':'100.00'}");
        put("/v1/hotels/inn/room-types/suite", "{'name':'Suite','rooms':2,'guests':2,'rate':'300.00'}");
        post("/v1/leaderboards", "{'id':'chess'}");
    }

    @AfterAll
    static void stop() {
        user.close();
        server.close();
    }

    @Test
    void aUserIsShownSignedOutAndErasedInAllSystems() {
        put("/v1/users/ann", "{'name':'Ann <b>Lee</b>'}");
        put("/v1/users/ann/friends/ben", "{}");
        put("/v1/accounts/ann", Bodies.account("customer"));
        put("/v1/businesses/anns-cafe", "{'name':'Café','latitude':48.2,'longitude':16.4}");
        post("/v1/businesses/anns-cafe/owner", "{'owner':'ann'}");
        post("/v1/users/ann/friends/troll/block", "{}");
        post("/v1/locations", "{'locations':[{'user':'ann','latitude':48.2,'longitude':16.4}]}");
        post("/v1/leaderboards/chess/scores", "{'user':'ann','name':'Queen Ann','delta':9000}");
        draft("ann@example.org", ",'user':'ann'");
        Client phone = api.withKey(post("/v1/tokens?user=ann", "").at("/token"));

        opens("/console/friends/ann").findsNoFaultAtBothWidths("friend").clicks("All data and erasure");
        user.sees("Queen Ann 1 9,000")
                .sees("Ann <b>Lee</b>")
                .sees("ann@example.org")
                .sees("anns-cafe");
        user.sees("1 location").sees("ben friends").findsNoFaultAtBothWidths("person");
        user.clicks("Unblock", "troll")
                .clicks("Unblock")
                .sees("ann no longer blocks troll.")
                .seesNo("Blocks");
        phone.get("/v1/users/ann").expect(200);
        confirms("Sign out everywhere").sees("ann is signed out.");
        phone.get("/v1/users/ann").expect(401);

        confirms("Erase")
                .sees("ann is erased. Accounts and payments stay in the books.")
                .sees("Profile none");
        user.seesNo("Queen Ann").seesNo("ann@example.org").seesNo("anns-cafe").seesNo("1 location");
        api.get("/v1/leaderboards/chess/users/ann").expect(404);
        assertEquals(0, staysOf("ann@example.org"));
    }

    @Test
    void anErasureOfNobodySaysSoAndNamesTheUsersWithThatText() {
        put("/v1/users/u77", "{'name':'Dagny'}");

        opens("/console/people/Dagny")
                .sees("Nothing was found under the id Dagny.")
                .sees("u77");
        confirms("Erase").sees("if it had any, are erased. These users have it in their profile: u77.");

        api.get("/v1/users/u77").expect(200);
    }

    @Test
    void aPlayerWithoutAProfileHasAPageAndAnExportOfAllPages() {
        post("/v1/leaderboards/chess/scores", "{'user':'steam:7','name':'Rook','delta':5}");
        for (int i = 100; i <= 200; i++) {
            put("/v1/users/steam:7/friends/pal-" + i, "{}");
        }
        post("/v1/users/steam:7/friends/troll/block", "{}");

        opens("/console/leaderboards/chess/players/steam:7").findsNoFaultAtBothWidths("player");
        user.clicks("All data and erasure").sees("Profile none").sees("pal-100").seesNo("pal-200");
        user.clicks("Next page").sees("pal-200").sees("troll").browser().evaluate(KEEP_DOWNLOAD);
        confirms("Export").browser().await("window.downloaded !== undefined");
        String friends = "JSON.parse(downloaded).flatMap((part) => part.data.friendships ?? []).length";
        assertEquals(102, user.browser().evaluate(friends));
    }

    @Test
    void anErasureNamesTheReservationsThatItLeavesAndAGuestIsErasedByEmail() {
        draft("cho@example.org", ",'user':'cho'");
        String anonymous = draft("cho@example.org", "");
        draft("cho@example.org", ",'user':'somebody-else'");

        opens("/console/people").findsNoFaultAtBothWidths("people");
        user.fills("Id of a user or player, or a guest's email", "cho")
                .clicks("Show")
                .clicks("Erase");
        user.sees("Include the reservations").findsNoFaultAtBothWidths("erase").clicks("Erase");
        user.sees("cho is erased, except for any reservations of cho@example.org without a user and");
        assertEquals(2, staysOf("cho@example.org"));

        String reader =
                post("/v1/keys", "{'name':'support','grants':['users:read']}").at("/key");
        opens("/console/people/cho@example.org", reader).sees("This key cannot look for those of cho@example.org.");
        user.cannotClick("Erase").cannotClick("Sign out everywhere");

        opens("/console/hotels/reservations/" + anonymous).clicks("cho@example.org");
        confirms("Erase").sees("cho@example.org is erased, except for the reservations that other users have made");
        user.sees("somebody-else").findsNoFaultAtBothWidths("guest");
        assertEquals(1, staysOf("cho@example.org"));
    }

    @Test
    void aDelayIsEndedAndTheDebtsOfAPaymentAndASellerLeaveTheStuckList() {
        put("/v1/sellers/books", "{'name':'Books','currency':'USD'}");
        post("/v1/sellers/books/schedule", "{'interval':'monthly','anchor':1,'delay_days':7}");
        post(
                "/v1/payments",
                "{'payment_id':'p','buyer':'dev','return_url':'https://shop.example/','orders':"
                        + "[{'order_id':'o','seller_id':'books','amount':'30.00','currency':'USD'}]}");
        post("/sandbox/payments/p/pay", "{'card':'pays'}");
        opens("/console/people/dev").clicks("p");
        confirms("Mark delivered").sees("The money becomes payable to books at").seesNo("became payable");
        user.findsNoFaultAtBothWidths("payment-delayed");
        confirms("End delay").sees("30.00 USD is payable");

        post("/v1/payouts", "{'payout_id':'out','seller_id':'books','amount':'30.00','manual':true}");
        user.sees("30.00 USD is paid out");
        post("/v1/payments/p/refunds", "{'refund_id':'r','order_id':'o','amount':'10.00'}");
        post("/sandbox/payments/p/simulate", "{'event':'refund_fails','refund_id':'r'}");
        user.clicks("books").sees("Write off").findsNoFaultAtBothWidths("seller-in-debt");
        user.goesTo("Payments").clicks("Stuck work").sees("End debt").findsNoFaultAtBothWidths("stuck");
        confirmsWithReason("End debt").sees("The payment has no debt now.");
        confirmsWithReason("Write off").sees("Nothing is stuck.");
        api.get("/v1/sellers/books/balance").has("/payable", "0.00");

        user.clicks("Entries").sees("Entries of the provider").findsNoFaultAtBothWidths("entries");
        user.clicks("Set opening balance").fills("Amount", "70").clicks("Set opening balance");
        user.sees("The opening balance is set.");
        opens("/console/wallet/accounts/payments:opening:USD").sees("70.00 USD");
    }

    @Test
    void theFrontDeskUpgradesForFreeWaivesADebtAndErasesTheGuest() {
        String stay = draft("eve@example.org", "");
        String request = "{'reservation_id':'" + stay + "','return_url':'https://inn.example/'}";
        String payment =
                "/sandbox/payments/" + post("/v1/reservations", request).at("/payment_id");
        post(payment + "/pay", "{'card':'pays'}");
        opens("/console/hotels/reservations/" + stay).sees("Guest paid").clicks("Change stay");
        user.fills("Room type", "suite").fills("Changed by", "hotel").fills("Free upgrade", "true");
        user.findsNoFaultAtBothWidths("front-desk").clicks("Change stay").sees("100.00 USD. No money moves.");
        user.clicks("Confirm change").sees("The reservation is changed.").sees("1 × suite");

        post(payment + "/simulate", "{'event':'dispute_opens'}");
        post(payment + "/simulate", "{'event':'dispute_lost'}");
        user.sees("The guest owes 100.00 USD.").findsNoFaultAtBothWidths("stay-in-debt");
        confirmsWithReason("Waive debt").sees("The guest owes nothing now.").seesNo("Waive debt");
        confirms("Erase guest").sees("The guest is erased from this reservation.");
        assertEquals(0, staysOf("eve@example.org"));
        user.clicks("Reservations").sees("Paid by the account").sees("1 × suite");
        user.findsNoFaultAtBothWidths("reservations");
        user.fills("Status", "NO_SHOW").clicks("Filter").sees("Nothing matches.");
    }

    @Test
    void aTransferCountsOnItsValueDateAndItsReferenceFindsTheHold() {
        put("/v1/accounts/fay", Bodies.account("customer"));
        post("/v1/transfers", Bodies.transfer("bank", "fay", "50.00", "today"));
        opens("/console/wallet/accounts/fay")
                .clicks("Place hold")
                .fills("Amount", "2")
                .fills("Reference", "order-1");
        user.clicks("Place hold").sees("The hold is placed.");
        opens("/console/wallet/accounts/bank")
                .clicks("Transfer")
                .fills("To", "fay")
                .fills("Amount", "7");
        user.fills("Reference", "order-1").fills("Value date", "2025-01-15").clicks("Transfer");
        user.clicks("order-1").sees("2.00 USD held").findsNoFaultAtBothWidths("reference");
        user.clicks("fay").fills("Last value date", "2025-01-31").clicks("Filter");
        user.sees("the balance at the end of 2025-01-31 is 7.00 USD.").seesNo("+50.00");
        user.findsNoFaultAtBothWidths("account-by-value-date").goesTo("Wallet").clicks("Trial balance");
        user.fills("Value date", "2025-01-31").clicks("Show").sees("USD 7.00 USD");
        user.findsNoFaultAtBothWidths("books-by-value-date");
    }

    @Test
    void aPastSeasonIsDeleted() {
        post("/v1/leaderboards", "{'id':'go'}");
        post("/v1/leaderboards/go/scores", "{'user':'gus','delta':1}");
        post("/v1/leaderboards/go/seasons/1/end", "{}");
        opens("/console/leaderboards/go?season=1").findsNoFaultAtBothWidths("season");
        confirms("Delete season").sees("Season 1 is deleted.");
        api.get("/v1/leaderboards/go?season=1").expect(404);
    }

    @Test
    void discardingNamesTheDeadLettersThatAreLeftAndASettingIsChanged() {
        put("/v1/topics/mails", "{'max_deliveries':1}");
        post("/v1/topics/mails/messages", "{'messages':[{'value':'hello'}]}");
        for (String group : new String[] {"/v1/groups/senders", "/v1/groups/filers"}) {
            Got polled = post(group + "/poll", "{'member':'m','topics':['mails']}");
            post(group + "/nack", "{'receipts':['" + polled.at("/messages/0/receipt") + "']}");
        }
        opens("/console/queue/groups/senders").findsNoFaultAtBothWidths("group");
        opens("/console/queue/topics/mails/dead-letters").sees("filers").findsNoFaultAtBothWidths("dead-letters");
        user.clicks("Discard").fills("Consumer group", "senders").clicks("Discard");
        user.sees("1 dead letter is discarded. The topic has more.")
                .clicks("Settings")
                .clicks("Change a setting");
        user.fills("Setting", "max.message.bytes").fills("Value", "2000000").clicks("Change a setting");
        user.sees("max.message.bytes is 2000000.").findsNoFaultAtBothWidths("topic-settings");
        api.get("/v1/topics/mails").has("/config/max.message.bytes", "2000000").has("/max_deliveries", "1");
    }

    @Test
    void aWebhookGetsALimitAndItsWarningIsNoPlainSuccess() {
        put("/v1/webhooks/shop", "{'url':'" + api.base() + "/health/live','events':['payout.failed']}");
        opens("/console/webhooks/shop")
                .clicks("Edit")
                .fills("Events", "paymnt.*")
                .fills("Requests at a time", "8");
        user.clicks("Edit").sees("The webhook is saved. Warning:").sees("up to 8");
        user.findsNoFaultAtBothWidths("webhook-warning");
    }

    @Test
    void aSplitShowsItsDryRunFirst() {
        opens("/console/cluster")
                .sees("would have 0 of 1 replicas")
                .clicks("Split")
                .fills("Group", "money");
        user.clicks("Split").sees("money gets 2 partitions.").findsNoFaultAtBothWidths("split");
        api.get("/v1/info").has("/groups/0/partitions", "1");
        user.fills("Type \"money\" to confirm", "money");
        user.browser().evaluate("document.querySelector('dialog .primary').click()");
        user.sees("The split is requested.").sees("4002").seesNo("The split of money");
        user.clicks("Memory and disk").sees("Largest holders").findsNoFaultAtBothWidths("memory");
    }

    private static ConsoleUser opens(String path) {
        return opens(path, api.key());
    }

    private static ConsoleUser opens(String path, String key) {
        user.browser().evaluate("sessionStorage.setItem('windlass-key', '" + key + "')");
        return user.opens(path, DESKTOP);
    }

    private static ConsoleUser confirms(String action) {
        return user.clicks(action).clicks(action);
    }

    private static ConsoleUser confirmsWithReason(String action) {
        return user.clicks(action).fills("Reason", "agreed").clicks(action);
    }

    private static String draft(String email, String more) {
        LocalDate night = LocalDate.now(ZoneOffset.UTC).plusYears(1);
        String stay = "'hotel_id':'inn','room_type':'double','check_in':'%s','check_out':'%s'"
                .formatted(night, night.plusDays(1));
        return post(
                        "/v1/reservations/draft",
                        "{" + stay + ",'guest':{'name':'Guest','email':'" + email + "'}" + more + "}")
                .at("/reservation_id");
    }

    private static int staysOf(String email) {
        return api.get("/v1/reservations?email=" + email)
                .json()
                .get("reservations")
                .size();
    }

    /** Sends JSON that is written with single quotes. */
    private static Got post(String path, String body) {
        return succeeded(api.post(path, body.replace('\'', '"')));
    }

    private static void put(String path, String body) {
        succeeded(api.put(path, body.replace('\'', '"')));
    }

    private static Got succeeded(Got answer) {
        assertTrue(answer.status() < 300, answer.body());
        return answer;
    }
}
