package io.windlass.server.it.console;

import static io.windlass.server.it.harness.ConsoleUser.DESKTOP;
import static io.windlass.server.it.harness.ConsoleUser.PHONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.ConsoleUser;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The wallet, the payments and the hotels in the console, on three partitions. */
@Tag("wallet")
@Tag("payment")
@Tag("hotel")
@Tag("full")
class MoneyConsoleIT {
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    /** The network loses the answer to the next POST, and a gateway refuses the one after it. */
    private static final String BAD_NETWORK = """
            {
              const real = fetch;
              let posts = 0;
              window.fetch = async (path, request) => {
                const turn = request?.method === 'POST' ? ++posts : 0;
                if (turn === 2) {
                  window.fetch = real;
                  return new Response('Too many requests', { status: 429 });
                }
                const answer = await real(path, request);
                if (turn === 1) throw new TypeError('lost');
                return answer;
              };
              true
            }""";

    @TempDir
    private static Path data;

    @TempDir
    private static Path profile;

    private static RunningServer server;
    private static Client http;
    private static ConsoleUser user;

    @BeforeAll
    static void start() throws IOException {
        server = Launch.on(data).with("groups.money.partitions=3").startReady();
        http = server.client();
        user = new ConsoleUser(profile, http.base());
        user.loadsSampleOf("Payments").loadsSampleOf("Hotels");
    }

    @AfterAll
    static void stop() {
        user.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {DESKTOP, PHONE})
    void aLargeTransferAndItsReversalAreExactAndHappenOnce(int width) {
        String name = "saver-" + width;
        user.opens("/", width).goesTo("Wallet").sees("sample-cafe").findsNoFault("accounts");
        user.clicks("Open account").fills("Name", name).fills("Currency", "SAMPLE");
        user.clicks("Open account").sees("The account is open.").goesTo("Wallet");
        user.clicks("sample-bank").sees("Statement").clicks("Transfer").fills("To", name);
        user.fills("Amount", "1.001").fills("Description", MARKUP).clicks("Transfer");
        user.browser().await("document.querySelector('dialog .error, dialog .notice')");
        // This amount is 2^53 + 1 cents, which no double holds.
        user.fills("Amount", "90071992547409.93");
        confirmsThreeTimes("Transfer")
                .sees("90,071,992,547,409.93 SAMPLE succeeded")
                .sees(MARKUP);
        user.sees("Phases").findsNoFault("transfer").clicks("Reverse").fills("Amount", "0.1");
        confirmsThreeTimes("Reverse").sees("Reversed 0.10 SAMPLE");
        assertBalance(name, "90071992547409.83");

        user.clicks(name).sees("Balance 90,071,992,547,409.83 SAMPLE").findsNoFault("account");
        user.clicks("Freeze").clicks("Freeze").sees("The account is frozen.");
        http.get("/v1/accounts/" + name).has("/state", "FROZEN");
        user.goesTo("Wallet").clicks("Trial balance").sees("Result SAMPLE").seesNo("not balanced");
        user.findsNoFault("trial-balance");
    }

    @Test
    void aRefusedTransferIsSentAgainUnderANewIdAndItsAccountIsFollowedLive() {
        http.put("/v1/accounts/mint", Bodies.account("external")).expect(201);
        http.put("/v1/accounts/poor", Bodies.account("customer")).expect(201);
        user.opens("/console/wallet/events?account_id=poor", DESKTOP).sees("Waiting for the next");
        user.clicks("Transfer").fills("From", "poor").fills("To", "mint").fills("Amount", "5");
        user.clicks("Transfer").sees("too little money");
        http.post(Bodies.TRANSFER_PATH, Bodies.transfer("mint", "poor", "7.00", "m-1"))
                .expect(200);
        user.sees("transfer.succeeded 7.00 USD").clicks("Transfer").sees("5.00 USD succeeded");
        assertBalance("poor", "2.00");

        user.clicks("poor").clicks("Place hold").fills("Amount", "2").clicks("Place hold");
        user.clicks("Capture").fills("To", "mint").fills("Amount", "0.5");
        confirmsThreeTimes("Capture").sees("Remaining 1.50 USD").clicks("Void").clicks("Void");
        user.sees("Hold voided");
        assertBalance("poor", "1.50");
    }

    @ParameterizedTest
    @ValueSource(ints = {DESKTOP, PHONE})
    void aPaymentIsRefundedAndPaidOutOnce(int width) {
        String seller = "shop-" + width;
        user.opens("/", width).goesTo("Payments").sees("partly refunded").findsNoFault("payments");
        user.clicks("Add seller").fills("Id", seller).fills("Name", MARKUP);
        user.fills("Currency", "JPY").clicks("Add seller").sees(MARKUP).goesTo("Payments");
        user.clicks("Test payment").fills("Seller", seller).fills("Amount", "3000");
        user.clicks("Test payment").sees("3,000 JPY succeeded");
        user.clicks("Refund").fills("Amount", "500");
        confirmsThreeTimes("Refund").sees("3,000 JPY partly refunded");
        user.clicks("Mark delivered").clicks("Mark delivered").sees("2,500 JPY is payable");
        user.findsNoFault("payment").clicks(seller).clicks("Pay out").fills("Amount", "1000");
        confirmsThreeTimes("Pay out").sees("1,000 JPY paid").findsNoFault("seller");
        http.get("/v1/sellers/" + seller + "/balance").has("/payable", "1500").has("/paid_out", "1000");
    }

    @Test
    void aRefundThatTheProviderHasNotConfirmedIsShownAsPending() {
        user.opens("/console/payments", DESKTOP).clicks("Test payment");
        user.fills("Seller", "sample-books").clicks("Test payment").sees("25.00 SAMPLE succeeded");
        String simulate = "/sandbox/payments/" + shownId() + "/simulate";
        http.post(simulate, "{\"event\":\"refunds_wait\"}").expect(200);
        user.clicks("Refund").clicks("Refund").sees("The refund has not finished yet.");
        user.sees("25.00 SAMPLE refund pending").goesTo("Payments").sees("Day in UTC");
        user.sees("25.00 SAMPLE refund pending");
    }

    @ParameterizedTest
    @ValueSource(ints = {DESKTOP, PHONE})
    void aGuestIsBookedOnceAndCheckedInAndOut(int width) {
        String email = width + "@example.org";
        user.opens("/", width).goesTo("Hotels").clicks("Harbour Hotel (sample)").clicks("Book");
        user.fills("Guest", MARKUP).fills("Email", email);
        confirmsThreeTimes("Book").clicks("Pay from wallet").fills("Account", "sample-cho");
        confirmsThreeTimes("Pay from wallet").sees(MARKUP + " paid").findsNoFault("reservation");
        user.clicks("Harbour Hotel (sample)").sees("11 free").findsNoFault("hotel");
        user.clicks("Check in").clicks("Check in").sees("The guest is checked in.");
        user.clicks(MARKUP, "checked in").clicks("Check out").clicks("Check out");
        user.sees("The guest is checked out.");
        var stays = http.get("/v1/reservations?email=" + email);
        stays.has("/reservations/0/status", "CHECKED_OUT");
        assertEquals(1, stays.json().get("reservations").size());
    }

    @Test
    void aRoomIsPaidOnTheCheckoutPageAndItsRefundIsInTheLedger() {
        LocalDate night = LocalDate.now(ZoneOffset.UTC).plusDays(30);
        user.opens("/console/hotel", DESKTOP).sees("Harbour Hotel").clicks("Add hotel");
        user.fills("Id", "inn").fills("Name", "Inn").clicks("Add hotel").clicks("Add room type");
        user.fills("Id", "double").fills("Name", "Double").fills("Rooms", "2");
        user.fills("Rate of a night", "120").clicks("Add room type").clicks("Book");
        user.fills("Guest", "Ann Lee").fills("Check-in", night.toString());
        user.fills("Check-out", night.plusDays(1).toString()).clicks("Book").sees("Ann Lee draft");
        String stay = shownId();
        user.clicks("Pay by card").clicks("Pay by card");
        user.browser().arrive("document.querySelector('[name=card_number]') !== null");
        user.browser().evaluate("document.forms[0].card_number.value = '4242 4242 4242 4242'");
        user.browser().evaluate("document.querySelector('form button').click()");
        user.browser().arrive("document.title.startsWith('Ann Lee paid')");
        user.opens("/console/wallet/accounts/payments:pending:hotel:inn", DESKTOP)
                .sees("+120.00");

        // Earlier releases gave this address to the provider as the return URL.
        user.opens("/console/hotel?reservation=" + stay, DESKTOP).clicks("Cancel reservation");
        user.sees("the guest: refunds 120.00 USD").clicks("Cancel reservation");
        user.sees("Ann Lee cancelled").clicks(stay + "-1").sees("120.00 USD refunded");
        user.clicks("hotel:inn").clicks("payments:pending:hotel:inn").sees("-120.00 0.00 USD");
        assertBalance("payments:provider:USD", "0.00");
        http.get("/v1/audit/trial-balance").has("/balanced", "true");
    }

    @Test
    void aStayIsChangedOnceAtThePriceThatWasShown() {
        LocalDate night = LocalDate.now(ZoneOffset.UTC).plusDays(60);
        user.opens("/console/hotels/hotels/sample-harbour", DESKTOP).clicks("Book");
        user.fills("Guest", "Bo Lund").fills("Check-in", night.toString());
        user.fills("Check-out", night.plusDays(1).toString()).clicks("Book").sees("Bo Lund draft");
        String stay = "/v1/reservations/" + shownId();
        user.clicks("Pay from wallet").fills("Account", "sample-dev").clicks("Pay from wallet");
        user.sees("Bo Lund paid").clicks("Change stay");
        user.fills("Check-out", night.plusDays(2).toString()).clicks("Change stay");
        user.sees("The guest pays 120.00 SAMPLE.").fills("Account", "sample-dev");
        http.get(stay).has("/total", "120.00");
        confirmsThreeTimes("Confirm change").sees("The reservation is changed.");
        http.get(stay)
                .has("/total", "240.00")
                .has("/check_out", night.plusDays(2).toString());

        user.sees("2 nights")
                .clicks("Change stay")
                .fills("Check-in", night.plusDays(1).toString());
        user.clicks("Change stay").sees("The guest gets back 120.00 SAMPLE.");
        user.clicks("Confirm change").sees("Refund of 120.00 SAMPLE");
        http.get(stay).has("/total", "120.00");

        user.clicks("Give credit")
                .fills("Amount", "20.00")
                .fills("Reason", MARKUP)
                .clicks("Give credit")
                .sees("Refund of 20.00 SAMPLE")
                .sees(MARKUP);
        user.clicks("Void").clicks("Void").sees("The guest owes 20.00 SAMPLE.").findsNoFault("folio");
    }

    @Test
    void aRefusalStandsAtItsFieldInTheWordsOfTheForm() {
        user.opens("/console/wallet", DESKTOP).clicks("Transfer").fills("From", "sample-ann");
        user.fills("To", "nobody").fills("Amount", "1,50").clicks("Transfer");
        user.sees("Amount must be written like 25.00.").fills("Amount", "1.50").clicks("Transfer");
        user.browser().await("document.activeElement.matches('[name=to_account][aria-invalid]')");
        user.clicks("Back").clicks("Open account").fills("Name", "..").clicks("Open account");
        user.sees("A browser cannot send the name");
    }

    @Test
    void aMismatchNeedsAttentionAndIsResolved() {
        String compare = "Compare the sandbox's file";
        user.opens("/console/payments", DESKTOP).clicks("Reconciliations").clicks(compare);
        user.fills("Inject mismatches", "true").clicks(compare).sees("Unresolved");
        String mismatches = "/v1/reconciliations/" + shownId() + "/mismatches";
        user.goesTo("Overview").sees("unresolved mismatches").browser().evaluate("history.back()");
        user.clicks("Resolve", "missing-here").fills("Reason", MARKUP).clicks("Resolve");
        user.sees("accept: " + MARKUP).findsNoFault("reconciliation");
        var resolutions = http.get(mismatches).json().findValuesAsText("resolution");
        assertEquals(
                1, resolutions.stream().filter(("accept: " + MARKUP)::equals).count());
    }

    /** Confirms the open dialog until the node's answer comes through. */
    private static ConsoleUser confirmsThreeTimes(String label) {
        user.browser().evaluate(BAD_NETWORK);
        user.clicks(label).sees("may or may not have been executed");
        assertEquals(null, user.browser().evaluate("document.querySelector('dialog input:enabled')"));
        user.clicks(label).sees("Too many requests").clicks(label);
        user.browser().await("document.querySelector('dialog') === null");
        return user;
    }

    /** The id below the title of a detail page. */
    private static String shownId() {
        return (String) user.browser().evaluate("document.querySelector('h1 + p').innerText");
    }

    private static void assertBalance(String account, String posted) {
        http.get("/v1/accounts/" + account + "/balance?consistency=strong").has("/posted", posted);
    }
}
