package io.windlass.metrics.alerting.notify;

import io.windlass.edge.node.outbound.ReadableFiles;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.MailCall;
import java.util.List;
import java.util.Optional;

/**
 * The node's providers of mail and calls.
 *
 * @param mailFrom the address that mail through {@code relay} comes from
 * @param externalUrl the address of the node in links; may be empty
 */
public record NotifierSettings(
        Optional<MailCall.Relay> relay, String mailFrom, Phone phone, String externalUrl, ReadableFiles files) {
    /** Settings under which receivers read no files. */
    public NotifierSettings(Optional<MailCall.Relay> relay, String mailFrom, Phone phone, String externalUrl) {
        this(relay, mailFrom, phone, externalUrl, new ReadableFiles(List.of()));
    }

    public NotifierSettings reading(ReadableFiles readable) {
        return new NotifierSettings(relay, mailFrom, phone, externalUrl, readable);
    }

    /**
     * A voice provider.
     *
     * @param url empty for none
     * @param account the account at Twilio; empty for a provider that takes JSON
     * @param from the number that is shown
     */
    public record Phone(String url, String account, Secret token, String from) {}
}
