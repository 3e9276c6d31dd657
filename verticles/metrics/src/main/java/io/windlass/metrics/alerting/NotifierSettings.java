package io.windlass.metrics.alerting;

/**
 * The providers that carry mail and calls.
 *
 * @param smtpHost empty if mail cannot be sent
 * @param smtpFrom the address that mail comes from
 * @param phoneUrl the address that makes a call when JSON is posted to it; empty for none
 * @param phoneToken that proves who calls; empty for none
 * @param phoneFrom the number that is shown
 */
public record NotifierSettings(
        String smtpHost,
        int smtpPort,
        String smtpFrom,
        String phoneUrl,
        String phoneToken,
        String phoneFrom) {}
