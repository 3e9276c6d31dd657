package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.KeyRule;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;

/** Commands are read without the {@link KeyRule} of their group. {@link RedisPort} applies it to all their routes. */
final class KeyRoutes {
    private KeyRoutes() {}

    /** The route of a key before the rule is applied. */
    static Route of(int tenant, String key) {
        return KeyRule.COLONS.route(tenant, key);
    }

    static Verb.Demand<Leaderboards> under(KeyRule rule, int tenant, Verb.Demand<Leaderboards> demand) {
        if (demand instanceof Verb.Planned<Leaderboards> planned) {
            return new Verb.Planned<>(
                    partitions -> under(rule, tenant, planned.plan().begin(rule.used(partitions))));
        }
        return demand instanceof Verb.Intent<Leaderboards> intent
                ? under(rule, tenant, intent)
                : under(rule, tenant, (Verb.Inquiry<Leaderboards>) demand);
    }

    static <T> Plan.Step<Leaderboards, T> under(KeyRule rule, int tenant, Plan.Step<Leaderboards, T> step) {
        if (!(step instanceof Plan.Pending<Leaderboards, T> pending)) {
            return step;
        }
        Plan.Action<Leaderboards> action = pending.action();
        if (action instanceof Plan.Submit<Leaderboards> submit) {
            action = new Plan.Submit<>(under(rule, tenant, submit.intent()));
        } else if (action instanceof Plan.Ask<Leaderboards> ask) {
            action = new Plan.Ask<>(ask.inquiries().stream()
                    .map(one -> under(rule, tenant, one))
                    .toList());
        }
        return new Plan.Pending<>(
                action, answer -> under(rule, tenant, pending.next().apply(answer)));
    }

    private static Verb.Intent<Leaderboards> under(KeyRule rule, int tenant, Verb.Intent<Leaderboards> intent) {
        return new Verb.Intent<>(under(rule, tenant, intent.route()), intent.command());
    }

    private static Verb.Inquiry<Leaderboards> under(KeyRule rule, int tenant, Verb.Inquiry<Leaderboards> inquiry) {
        return new Verb.Inquiry<>(under(rule, tenant, inquiry.route()), inquiry.question());
    }

    private static Route under(KeyRule rule, int tenant, Route route) {
        return route.target() == Route.Target.IDS || rule == KeyRule.TOGETHER ? rule.route(tenant, route.ids()) : route;
    }
}
