package io.windlass.metrics.scrape.job;

import io.windlass.metrics.promql.syntax.Matchers;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Jobs named {@code shop}, read as the API reads them. */
public final class Jobs {
    private Jobs() {}

    public static ScrapeJob job(String yaml) {
        byte[] bytes = yaml.getBytes(StandardCharsets.UTF_8);
        ScrapeJob job = ScrapeJob.read("shop", ScrapeJob.tree(bytes), Matchers.limit());
        job.config().refuseUnsupported();
        ScrapeJob.checkTargets(List.of(job));
        return job;
    }

    /** The first target that a job names. */
    public static Target target(String yaml) {
        ScrapeJob job = job(yaml);
        TargetGroup group = job.groups().get(0);
        return job.rules()
                .target(0, job.rules().discovered(group.targets().get(0), group))
                .orElseThrow();
    }
}
