package io.windlass.metrics.alerting.notify;

import io.windlass.kernel.effect.OutboundCall;
import io.windlass.metrics.alerting.notify.Notification.Way;
import io.windlass.metrics.alerting.template.TemplateLibrary.Fields;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends an address a mail of plain text through the node's relay. */
record PlainMail(String address) implements Channel {
    private static final int SUBJECT_CHARS_MAX = 200;

    @Override
    public Way way() {
        return Way.EMAIL;
    }

    @Override
    public List<Draft> drafts(AlertGroup group) {
        Fields fields = GroupData.fields(group, TemplateFiles.BUILT_IN);
        String subject = Texts.line(fields.text("{{ template \"__state\" . }}"), SUBJECT_CHARS_MAX);
        String text = fields.text("{{ template \"__plain_mail\" . }}");
        return List.of(new Draft(address, subject, text));
    }

    @Override
    public OutboundCall call(Attempt attempt) throws IOException {
        Notification message = attempt.message();
        return new Letter("", message.to(), message.subject(), Map.of(), message.body(), "")
                .call(attempt, Optional.empty());
    }
}
