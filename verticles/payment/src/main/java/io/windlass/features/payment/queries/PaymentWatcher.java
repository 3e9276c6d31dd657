package io.windlass.features.payment.queries;

import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Watcher;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;
import java.util.Optional;

/** Tells one client when the state of a payment changes. Used on the partition's loop. */
public final class PaymentWatcher implements Watcher<Payments> {
    private final Payment.Id id;
    private Optional<News> told = Optional.empty();

    private PaymentWatcher(Payment.Id id) {
        this.id = id;
    }

    /** A request to watch. */
    record Watched(Payment.Id id) {}

    /** The message to a client. */
    record News(
            @Property(value = "Always payment.", example = "payment")
            String op,

            Payment.Id id,
            @Property("The status.") Payment.Status status,

            @Property(value = "The refunded amount.", example = "0.00")
            String refunded)
            implements RecordDocument {}

    public static Endpoint<Payments> endpoint(String path) {
        return RecordEndpoint.get(714, path, Endpoint.Scope.READ, "Streams the status of a payment")
                .serves(
                        Watched.class,
                        form -> new Verb.Watch<>(
                                List.of(RecordEndpoint.result(News.class)),
                                request -> Read.good(
                                        watching(request, form.read(request).id()))));
    }

    private static Verb.Watching<Payments> watching(Request request, Payment.Id id) {
        return new Verb.Watching<>(
                Home.ask(request.tenant(), new PaymentQuestion.ShowPayment(id)), new PaymentWatcher(id));
    }

    @Override
    public List<Document> news(Payments committed) {
        if (told.isPresent() && !committed.payments.isInMemory(id)) {
            // An archived payment comes back into memory before it changes.
            return List.of();
        }
        Payment payment = committed.payment(id);
        committed.archive().requireFetched();
        String refunded =
                payment.money().format(committed.books.standing(payment).refunded(payment));
        News now = new News("payment", id, payment.status(), refunded);
        boolean isNew = !told.equals(Optional.of(now));
        told = Optional.of(now);
        return isNew ? List.of(now) : List.of();
    }
}
