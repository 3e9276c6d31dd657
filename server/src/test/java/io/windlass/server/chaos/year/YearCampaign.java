package io.windlass.server.chaos.year;

import static io.windlass.server.production.ProductionCluster.OPERATOR;

import io.windlass.base.client.Await;
import io.windlass.server.chaos.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Leads the departments and the nodes through the year. */
final class YearCampaign {
    /** The first month after all milestones. Its processes run until the year ends. */
    private static final int SETTLED_MONTH = 8;

    private final Path directory;
    private final Deployment deployment;
    private final Findings findings;
    private final Consumer<String> say;
    private final PatientClient api;
    private final Renewals renewals;
    private final List<Department> departments = new ArrayList<>();
    private final List<Footprint> footprints = new ArrayList<>();

    /**
     * The size of a run.
     *
     * @param days the days of the year that it covers
     * @param stride the days from one business day to the next
     * @param customers those who join on each business day
     * @param seed decides amounts, scores and places
     */
    record Size(int days, int stride, int customers, long seed) {}

    private YearCampaign(Path directory, Deployment deployment, Consumer<String> say) {
        this.directory = directory;
        this.deployment = deployment;
        this.say = say;
        this.findings = new Findings(finding -> say.accept(finding.toString()));
        this.api = new PatientClient(deployment, deployment.cluster().key(1), findings);
        this.renewals = new Renewals(
                deployment, new PatientClient(deployment, deployment.cluster().key(OPERATOR), findings));
    }

    /** Runs a year, and leaves the nodes' data, logs and footprints in {@code directory}. */
    static Findings run(Path directory, Size size, Consumer<String> say) throws IOException, GeneralSecurityException {
        try (Deployment deployment = new Deployment(directory)) {
            YearCampaign campaign = new YearCampaign(directory, deployment, say);
            campaign.findings.attempt("the year has ended early", () -> campaign.live(size));
            return campaign.findings;
        }
    }

    private void live(Size size) throws Exception {
        BusinessDay day =
                new BusinessDay(LocalDate.now(ZoneOffset.UTC).plusDays(1), 0, size.stride(), size.customers());
        deployment.advanceTo(day.noon().minusSeconds(3_600));
        deployment.startRelease();
        try (WebhookDepartment webhooks = new WebhookDepartment(api)) {
            open(webhooks, size.seed());
            for (; day.number() < size.days(); day = day.plus(1)) {
                work(day);
                if (day.plus(1).beginsMonth()) {
                    audit(day);
                    footprints.add(Footprint.of(deployment, 1, directory.resolve("month-" + day.month())));
                    say.accept("month=%d requests=%d %s"
                            .formatted(day.month(), api.sent(), footprints.get(day.month() - 1)));
                }
            }
            finish(day.plus(-1));
        }
    }

    /** Judges the growth of a node, and its start after a crash. */
    private void finish(BusinessDay last) throws IOException {
        deployment.kill(1);
        deployment.start();
        long millis = deployment.process(1).ageNanos() / 1_000_000;
        audit(last);
        GrowthLimits limits = new GrowthLimits(last, findings);
        long replayed = limits.checkReplay(deployment.process(1).stderr());
        Footprint restarted = Footprint.of(deployment, 1, directory.resolve("restarted"));
        say.accept("restart_ms=%d replayed_events=%d %s".formatted(millis, replayed, restarted));
        if (footprints.size() > SETTLED_MONTH) {
            limits.checkMemory(footprints.get(SETTLED_MONTH - 1), footprints.get(footprints.size() - 1));
            limits.checkMemory(footprints.get(SETTLED_MONTH - 1), restarted);
        }
    }

    private void open(WebhookDepartment webhooks, long seed) {
        departments.addAll(List.of(
                webhooks,
                new WalletDepartment(api, webhooks, new Random(seed)),
                new PaymentDepartment(api, webhooks, new Random(seed)),
                new HotelDepartment(api, webhooks),
                new LeaderboardDepartment(api, webhooks, new Random(seed)),
                new FriendsDepartment(api),
                new PlacesDepartment(api, new Random(seed)),
                new QueueDepartment(api),
                new MetricsDepartment(api, new Random(seed))));
        departments.forEach(Department::open);
    }

    private void work(BusinessDay day) throws Exception {
        deployment.advanceTo(day.noon());
        if (day.beginsMonth()) {
            api.useKey(renewals.renewKey(day));
            findings.attempt("certificates", () -> renewals.renewCertificates(day));
        }
        Optional<Milestone> milestone = Milestone.on(day);
        if (milestone.isEmpty()) {
            inAllDepartments(department -> department.work(day)).join();
            return;
        }
        say.accept("day " + day.number() + ": " + milestone.get());
        milestone.get().beforeWork(deployment);
        CompletableFuture<Void> requests = inAllDepartments(department -> department.work(day));
        milestone.get().duringWork(deployment);
        requests.join();
        findings.attempt(
                "main flows after " + milestone.get(), () -> milestone.get().runMainFlows(deployment));
    }

    private void audit(BusinessDay day) throws IOException {
        inAllDepartments(department -> Await.atMost(
                                department.settlingTime(),
                                () -> audit(department, day),
                                found -> found.stream().allMatch(findings::knows))
                        .forEach(findings::add))
                .join();
        for (String line : deployment.errors()) {
            String logger = line.replaceAll("^\\S+ | - .*", "");
            findings.add(new Finding(Finding.Kind.WRONG, logger, line));
        }
    }

    private static List<Finding> audit(Department department, BusinessDay day) {
        Findings found = new Findings(finding -> {});
        found.attempt("audit of " + department.getClass().getSimpleName(), () -> department.audit(day, found));
        return found.all();
    }

    private CompletableFuture<Void> inAllDepartments(Consumer<Department> task) {
        return SideBySide.start(
                departments,
                department -> findings.attempt(department.getClass().getSimpleName(), () -> task.accept(department)));
    }
}
