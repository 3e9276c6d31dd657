package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.queries.Home;
import io.windlass.features.payment.sandbox.PaymentPages;
import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.effect.JsonText;
import io.windlass.kernel.endpoint.Endpoint.Method;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.PageAnswer;
import io.windlass.kernel.protocol.PageRequest;
import io.windlass.kernel.record.RecordEndpoint;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The pages that serve and compare settlement files, and resolve mismatches. */
public final class BookPages {
    private static final String CSV = "text/csv";
    private static final String DATE = "date";
    private static final String ERRORS = "errors";

    private static final String PSP = "psp";
    private static final String AFTER = "after";

    private BookPages() {}

    public static List<Page<Payments>> all() {
        return List.of(
                new Page<>(
                        Method.GET,
                        "/sandbox/settlements",
                        new Page.About(
                                "Returns the sandbox's settlement file of a day", "", CSV, List.of(DATE, ERRORS)),
                        Optional.of(Scope.READ),
                        BookPages::settlements),
                new Page<>(
                        Method.POST,
                        "/v1/reconciliations",
                        new Page.About(
                                "Reconciles a settlement file with the payments",
                                CSV,
                                PaymentPages.JSON,
                                FileOptions.NAMES),
                        Optional.of(Scope.OPERATE),
                        new Uploads()),
                new Page<>(
                        Method.GET,
                        "/v1/reconciliations/{reconciliation_id}/mismatches",
                        new Page.About(
                                "Lists the mismatches of a reconciliation", "", PaymentPages.JSON, List.of(AFTER)),
                        Optional.of(Scope.READ),
                        BookPages::mismatches),
                new Page<>(
                        Method.POST,
                        "/v1/reconciliations/{reconciliation_id}/mismatches/{mismatch_id}/resolve",
                        new Page.About(
                                "Corrects or accepts a mismatch", PaymentPages.JSON, PaymentPages.JSON, List.of()),
                        Optional.of(Scope.OPERATE),
                        BookPages::resolve));
    }

    /** The day that a request names; today by default. */
    private static Read<UtcDay> day(PageRequest request) {
        String date = request.parameters().getOrDefault(DATE, "");
        if (date.isEmpty()) {
            return Read.good(UtcDay.at(request.timeNanos()));
        }
        try {
            return UtcDay.of(LocalDate.parse(date)).map(Read::good).orElse(new Read.Bad<>(UtcDay.INVALID));
        } catch (DateTimeException notADate) {
            return new Read.Bad<>(UtcDay.INVALID);
        }
    }

    private static Page.Reading<Payments> settlements(PageRequest request) {
        int tenant = request.tenant();
        Read<SandboxDay> inquiry = known(request.parameters().keySet(), List.of(DATE, ERRORS))
                .then(any -> day(request))
                .then(day -> Read.good(new SandboxDay(tenant, day)));
        boolean hasMistakes = request.parameters().getOrDefault(ERRORS, "").equals("true");
        return new Page.Reading<>(
                new Verb.Ask<>(RecordEndpoint.result(Reconciliation.Shown.class), ignored -> inquiry),
                answer -> csv(answer, hasMistakes));
    }

    private static Optional<PageAnswer> csv(Answer answer, boolean hasMistakes) {
        if (!(answer instanceof Answer.Accepted accepted
                && accepted.document() instanceof BookQuestion.Entries entries)) {
            return Optional.empty();
        }
        String csv = hasMistakes ? SandboxFile.wrong(entries.entries()) : SandboxFile.of(entries.entries());
        return Optional.of(new PageAnswer(200, "text/csv; charset=utf-8", Map.of(), csv));
    }

    private static Page.Parts<Payments> reconcile(PageRequest request) {
        Map<String, String> parameters = request.parameters();
        Optional<String> psp = Optional.ofNullable(parameters.get(PSP));
        Read<Upload> upload = known(parameters.keySet(), FileOptions.NAMES)
                .then(any -> psp.orElse(Upload.SANDBOX).matches(Upload.SANDBOX + "|" + Upload.STRIPE)
                        ? day(request)
                        : Read.bad(FieldType.INVALID_FIELD, PSP, "psp must be sandbox or stripe"))
                .then(day ->
                        FileOptions.of(parameters).then(options -> Read.good(new Upload(request, day, psp, options))));
        return upload instanceof Read.Bad<Upload> bad
                ? (bytes, isLast) -> Upload.reading(new Read.Bad<>(bad.why()))
                : upload.orElseThrow();
    }

    /** Refuses the first name that a request does not have. A page token may be in any query. */
    private static Read<Boolean> known(Iterable<String> names, List<String> known) {
        for (String name : names) {
            if (!known.contains(name) && !name.equals("access_token")) {
                return Read.bad("unknown-field", Malformed.escaped(name), "this request has no such field");
            }
        }
        return Read.good(true);
    }

    private record Uploads() implements Page.PartsReader<Payments> {
        @Override
        public Route route(PageRequest request) {
            return Home.route(request.tenant());
        }

        @Override
        public Page.Parts<Payments> open(PageRequest request) {
            return reconcile(request);
        }
    }

    private static Page.Reading<Payments> mismatches(PageRequest request) {
        String after = request.parameters().getOrDefault(AFTER, "0");
        return new Page.Reading<>(
                new Verb.Ask<>(
                        RecordEndpoint.result(Reconciliation.Shown.class),
                        ignored -> after.matches("[0-9]{1,9}")
                                ? Read.good(Home.ask(
                                        request.tenant(),
                                        new BookQuestion.ListMismatches(
                                                request.tenant(), request.path().get(0), Long.parseLong(after))))
                                : Read.bad(FieldType.INVALID_FIELD, AFTER, "after must be a mismatch_id")),
                BookPages::list);
    }

    private static Page.Reading<Payments> resolve(PageRequest request) {
        return new Page.Reading<>(
                new Verb.Submit<>(
                        RecordEndpoint.result(BookEvent.Resolution.class),
                        ignored -> known(request.members().values().keySet(), List.of("action", "reason"))
                                .then(any -> resolution(request))),
                answer -> Optional.empty());
    }

    private static Read<Verb.Intent<Payments>> resolution(PageRequest request) {
        String number = request.path().get(1);
        long mismatch = number.matches("[0-9]{1,9}") ? Long.parseLong(number) : 0;
        String word = request.members().text("action").orElse("");
        Optional<Mismatch.Action> action = Arrays.stream(Mismatch.Action.values())
                .filter(one -> one.word().equals(word))
                .findFirst();
        String reason = request.members().text("reason").orElse("");
        if (action.isEmpty()) {
            return Read.bad(FieldType.INVALID_FIELD, "action", "action must be correct or accept");
        }
        return reason.isBlank() || reason.length() > BookCommand.Resolve.REASON_MAX
                ? Read.bad(
                        FieldType.INVALID_FIELD,
                        "reason",
                        "reason must have 1 to " + BookCommand.Resolve.REASON_MAX + " characters")
                : Home.submit(
                        request.tenant(),
                        new BookCommand.Resolve(
                                new Mismatch.Id(request.tenant(), request.path().get(0), mismatch),
                                action.get(),
                                reason));
    }

    private static Optional<PageAnswer> list(Answer answer) {
        return answer instanceof Answer.Accepted accepted
                        && accepted.document() instanceof BookQuestion.Mismatches found
                ? Optional.of(new PageAnswer(
                        200,
                        "application/json",
                        nextPage(found.mismatches()),
                        found.mismatches().stream()
                                .map(BookPages::json)
                                .toList()
                                .toString()))
                : Optional.empty();
    }

    private static Map<String, String> nextPage(List<Mismatch> page) {
        return page.size() < BookQuestion.ListMismatches.PAGE
                ? Map.of()
                : Map.of("Link", "<?after=" + page.get(page.size() - 1).id().mismatchId() + ">; rel=\"next\"");
    }

    private static String json(Mismatch one) {
        return JsonText.of(out -> {
            out.number("mismatch_id", one.id().mismatchId());
            out.text("kind", one.kind().word());
            out.text("reference", one.reference());
            textOrNothing(out, "ours", one.ours());
            textOrNothing(out, "theirs", one.theirs());
            out.text("suggestion", suggestion(one));
            textOrNothing(out, "resolution", one.resolution());
        });
    }

    private static void textOrNothing(DocumentWriter out, String name, String value) {
        if (value.isEmpty()) {
            out.absent(name);
        } else {
            out.text(name, value);
        }
    }

    private static String suggestion(Mismatch one) {
        boolean wouldBook =
                List.of(Mismatch.Kind.AMOUNT, Mismatch.Kind.MISSING_HERE).contains(one.kind());
        return wouldBook && one.id().reconciliationId().startsWith(Upload.STRIPE)
                ? "check the file and its amount_unit: at Stripe, only its own entries move money"
                : one.kind().suggestion();
    }
}
