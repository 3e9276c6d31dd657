package io.windlass.features.hotel;

import io.windlass.features.hotel.billing.ChangeStay;
import io.windlass.features.hotel.legacy.AmendStay;
import io.windlass.features.hotel.legacy.Format3Rule;
import io.windlass.features.payment.PaymentFeature;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.feature.contract.Conformance;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.feature.contract.ReadRequest;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.rule.Command;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Calls the endpoints of a {@link StayPartition}. Each command's messages arrive before the next step. */
final class StayClient {
    /** Runs share the endpoints, and each counts its own tokens. */
    private static final ThreadLocal<AtomicLong> TOKENS = ThreadLocal.withInitial(AtomicLong::new);

    private static final PaymentSettings SETTINGS = new PaymentSettings(
            () -> "http://localhost:8080",
            "",
            Set.of(),
            PaymentSettings.Stripe.NONE,
            Optional.empty(),
            () -> TOKENS.get().incrementAndGet(),
            true,
            false,
            Sealing.NONE);
    private static final Map<String, Served> ENDPOINTS = endpoints();

    final StayPartition node;
    private final SharedTable currencies;

    private record Served(int host, Endpoint<?> endpoint) {}

    StayClient(int kept) {
        TOKENS.set(new AtomicLong());
        node = new StayPartition(features(kept));
        currencies = shared(node.hosts.get(0));
    }

    private static List<Feature<?>> features(int kept) {
        return List.of(
                new WalletFeature(Map.of(), HotelFeature.prefixes(SETTINGS)),
                new PaymentFeature(SETTINGS, kept),
                new HotelFeature(SETTINGS, kept));
    }

    private static Map<String, Served> endpoints() {
        Map<String, Served> all = new HashMap<>();
        List<Feature<?>> features = features(0);
        features.forEach(feature -> feature.endpoints()
                .forEach(one ->
                        all.put(one.method() + " " + one.path(), new Served(features.indexOf(feature), single(one)))));
        return all;
    }

    /** A batch has one item. */
    private static <S> Endpoint<S> single(Endpoint<S> route) {
        return route.verb() instanceof Verb.Batch<S> batch
                ? batch.item().with(batch.item().fields(), batch.item().id(), batch.submit())
                : route;
    }

    /** Sends the parameters of the path, then names and values. */
    Answer call(String name, Object... fields) {
        Served served = ENDPOINTS.get(name);
        Map<String, Object> raw = new HashMap<>();
        int next = 0;
        for (String segment : name.split("/", -1)) {
            if (segment.startsWith("{")) {
                raw.put(segment.substring(1, segment.length() - 1), fields[next++]);
            }
        }
        for (; next < fields.length; next += 2) {
            raw.put((String) fields[next], fields[next + 1]);
        }
        Request request = ((ReadRequest) good(ReadRequest.read(0, currencies, served.endpoint.fields(), raw)))
                .with((caller, route, id, cursor, onAnswer) -> {
                    // Before format 5, the edge asked for no seller, so a stay that an account paid had no commission.
                    if (node.format < 5 && route.startsWith("GET /v1/sellers/{}")) {
                        onAnswer.accept(Answer.rejected(PaymentRejection.SELLER_NOT_FOUND), Map.of());
                        return;
                    }
                    Answer answer = nested(route, id);
                    onAnswer.accept(answer, answer instanceof Answer.Accepted ? Inn.members(answer) : Map.of());
                });
        return Conformance.checked(served.endpoint, serve(node.hosts.get(served.host), served.endpoint, request));
    }

    /** Serves a route that another one calls. */
    private Answer nested(String route, String id) {
        if (route.startsWith("GET /v1/holds?")) {
            return call("GET /v1/holds", "account_id", id);
        }
        return id.isEmpty() ? call(route.replaceFirst("\\?.*", "")) : call(route.replace("{}", "{seller_id}"), id);
    }

    /** The command that the edge made of a request in the format of the node. */
    @SuppressWarnings("unchecked")
    private <S> Command<S> inFormatOfNode(Command<S> command) {
        if (node.format == 3) {
            return Format3Rule.of(command);
        }
        return node.format == 4 && command instanceof ChangeStay change ? (Command<S>) AmendStay.of(change) : command;
    }

    private static <S> SharedTable shared(StayPartition.Hosted<S> wallet) {
        return SharingFeature.sharedOf(wallet.feature, wallet.committed);
    }

    @SuppressWarnings("unchecked")
    private <S> Answer serve(StayPartition.Hosted<S> host, Endpoint<?> endpoint, Request request) {
        Verb<S> verb = (Verb<S>) endpoint.verb();
        Function<Verb.Inquiry<S>, Answer> ask =
                one -> host.answer(host.read(rows -> one.question().ask(rows, node.moment(0))));
        Function<Verb.Intent<S>, Answer> submit = intent -> {
            Answer guarded = intent.guard()
                    .map(guard -> Plans.runAlone(guard, ask, claim -> host.submit(claim.command())))
                    .orElse(Plan.OK);
            if (!(guarded instanceof Answer.Accepted)) {
                return guarded;
            }

            Answer answer = host.submit(inFormatOfNode(intent.command()));
            node.carry();
            return answer;
        };
        if (verb instanceof Verb.Submit<S> single) {
            return answer(single.reader().read(request), submit);
        }
        if (verb instanceof Verb.Run<S> run) {
            return answer(run.reader().read(request), plan -> Plans.runAlone(plan, ask, submit));
        }
        Verb.Asking<S> asking = good(((Verb.Ask<S>) verb).reader().read(request));
        return asking instanceof Plan<S> plan ? Plans.runAlone(plan, ask, submit) : ask.apply((Verb.Inquiry<S>) asking);
    }

    private static <T> Answer answer(Read<T> read, Function<T, Answer> work) {
        return read instanceof Read.Bad<T> bad ? bad.why() : work.apply(read.orElseThrow());
    }

    private static <T> T good(Read<T> read) {
        if (read instanceof Read.Good<T> good) {
            return good.value();
        }
        throw new AssertionError(read);
    }
}
