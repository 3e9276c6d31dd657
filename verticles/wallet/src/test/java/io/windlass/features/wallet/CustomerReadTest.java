package io.windlass.features.wallet;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.history.EventCursor;
import io.windlass.features.wallet.history.EventCut;
import io.windlass.features.wallet.history.EventPage;
import io.windlass.features.wallet.history.EventSelection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.feature.contract.Conformance;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CustomerReadTest {
    @Test
    void aUserWithoutAnAccountGetsAnEmptyPageThatDoesNotAdvance() {
        LiveRun<Wallets> live = new LiveRun<>(new WalletFeature());
        Endpoint<Wallets> events = live.feature().endpoints().stream()
                .filter(one -> one.path().equals("/v1/events"))
                .findFirst()
                .orElseThrow();
        EventCursor start = new EventCursor(EventCut.BEGINNING, Optional.empty());
        EventPage page = new EventPage(0, start, 10, EventSelection.BUSINESS.form(Optional.of("ann")));

        Answer answer = live.ask(new CustomerRead(0, "ann", Route.of(0, "ann"), page));

        String text = JsonText.of(Conformance.checked(events, answer));
        assertTrue(text.contains("1:0") && text.contains("waiting"), text);
    }
}
