package io.windlass.server.it.hotel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.server.it.harness.Browser;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A guest books a room in a browser, pays it on the page of the sandbox, and cancels it. */
class BookingIT {
    private static final String STATUS = "byId('status').textContent === ";
    private static final String CARD = "document.querySelector('[name=card_number]')";

    @Test
    void aRoomIsPaidInABrowserAndItsRefundIsInTheLedger(@TempDir Path data, @TempDir Path profile)
            throws IOException {
        try (RunningServer server = Launch.on(data).with("groups.money.partitions=3").startReady();
                Browser browser = new Browser(profile)) {
            // given a guest who has booked a room
            browser.visit(server.client().base().resolve("/console/hotel"), STATUS + "'none yet'");
            browser.evaluate("document.querySelector('#book button').click()");
            browser.arrive(CARD + " !== null");
            // when the guest pays
            browser.evaluate(CARD + ".value = '4242 4242 4242 4242'");
            browser.evaluate("document.querySelector('form button').click()");
            // then the hotel has the money
            browser.arrive(STATUS + "'PAID'");
            browser.await("byId('ledger').rows[0].cells[3].textContent === '120.00'");
            browser.evaluate("document.querySelector('#desk button').click()");
            browser.await("byId('arrivals').rows[0].cells[0].textContent === 'Ann Lee'");
            // when the guest cancels
            browser.evaluate("document.querySelector('#cancel button').click()");
            // then the money goes back, and the ledger tells both
            browser.await(STATUS + "'CANCELLED' && byId('refund').textContent === '120.00'");
            browser.await("byId('ledger').rows[0].cells[2].textContent === '-120.00'");
            assertEquals("", browser.evaluate("byId('trouble').textContent"));
            String payment = browser.evaluate("byId('reservation').textContent") + "-1";
            everybodySeesThePayment(browser, server.client().base(), payment);
            Client http = server.client();
            balance(http, "payments:pending:hotel:harbour");
            balance(http, "payments:provider:USD");
            http.get("/v1/audit/trial-balance").has("/balanced", "true");
        }
    }

    private static void everybodySeesThePayment(Browser browser, URI node, String payment) {
        browser.visit(
                node.resolve("/console/payments"),
                "byId('count').textContent === '0 need attention'");
        browser.await("byId('payments').rows[0].cells[0].textContent === '" + payment + "'");
        browser.evaluate("document.querySelector('#payments a').click()");
        browser.await("byId('status').textContent === 'SUCCEEDED, 120.00 USD, 120.00 refunded'");
        browser.evaluate("byId('compare').elements.file.value = '?errors=true'");
        browser.evaluate("document.querySelector('#compare button').click()");
        browser.await(
                "[...byId('mismatches').rows].map(row => row.cells[0].textContent).join()"
                        + " === 'amount,duplicate,missing-here'");
        browser.evaluate("byId('reason').value = '<b>known'");
        browser.evaluate("document.querySelectorAll('#mismatches a')[1].click()");
        browser.await("byId('mismatches').rows[0].cells[5].textContent === 'accept: <b>known'");
    }

    private static void balance(Client http, String account) {
        String name = URLEncoder.encode(account, StandardCharsets.UTF_8);
        http.get("/v1/accounts/" + name + "/balance").expect(200).has("/posted", "0.00");
    }
}
