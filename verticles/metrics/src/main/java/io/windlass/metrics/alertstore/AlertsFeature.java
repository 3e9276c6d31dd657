package io.windlass.metrics.alertstore;

import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.feature.PublishingFeature;
import io.windlass.kernel.field.Glossary;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordGlossary;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;

/** Stores the alert state. */
public final class AlertsFeature implements PublishingFeature<Alerts>, DocumentedFeature<Alerts> {
    private final Sealing sealing;

    /** Creates the feature; {@code sealing} seals receivers, scrape jobs and configuration files. */
    public AlertsFeature(Sealing sealing) {
        this.sealing = sealing;
    }

    public Sealing sealing() {
        return sealing;
    }

    @Override
    public String name() {
        return "alerts";
    }

    @Override
    public String group() {
        return "metrics";
    }

    @Override
    public Priority priority() {
        return Priority.HIGH;
    }

    @Override
    public List<String> webhookEvents() {
        return List.of("alert.firing", "alert.resolved");
    }

    @Override
    public List<RowType<?>> tables() {
        return Alerts.TABLES;
    }

    @Override
    public Alerts state(TableSource source) {
        return new Alerts(source);
    }

    @Override
    public List<MessageType<Command<Alerts>>> commands() {
        return MessageTypes.of(AlertsCommand.class, PushGroup.class);
    }

    @Override
    public List<MessageType<Event<Alerts>>> events() {
        return MessageTypes.of(AlertsEvent.class, PushGroup.GroupPushed.class);
    }

    @Override
    public List<Endpoint<Alerts>> endpoints() {
        return List.of(
                RecordEndpoint.post(
                                1_101,
                                "/v1/alert-entries/changes",
                                Endpoint.Scope.OPERATE,
                                "Changes the stored alerting state; internal")
                        .submits(
                                AlertsCommand.ChangeEntries.class,
                                AlertsEvent.Changed.class,
                                (change, request) ->
                                        change.sealed(sealing).then(AlertsCommand.ChangeEntries::ofClient)),
                RecordEndpoint.get(
                                1_102,
                                "/v1/alert-entries/{place}",
                                Endpoint.Scope.OPERATE,
                                "Lists the stored alerting state; internal")
                        .asks(
                                AlertsQuestion.ListEntries.class,
                                AlertsQuestion.Page.class,
                                (list, request) -> list.withoutPasswords()));
    }

    @Override
    public Glossary glossary() {
        return RecordGlossary.of(AlertsQuestion.Page.class, AlertsEvent.Changed.class)
                .and(MetricsGlossary.GLOSSARY);
    }

    @Override
    public List<AlertsRejection> rejections() {
        return List.of(AlertsRejection.values());
    }
}
