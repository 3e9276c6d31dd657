package io.windlass.metrics.alertstore;

import io.windlass.kernel.field.Glossary;

/** The details of the routes of metrics and alerts, whose bodies have no schema. */
final class MetricsGlossary {
    static final Glossary GLOSSARY = Glossary.of("""
                    GET /api/v1/status/tsdb: It has numSeries, seriesCountByMetricName and \
                    labelValueCountByLabelName; limit is 10 by default.
                    GET /federate: The samples have the external_labels. They are in the text format, so without \
                    native histograms, and with underscores for the dots in names.
                    POST /api/v1/write: Remote write 2.0 gets 415.
                    POST /api/v1/admin/tsdb/delete_series: It takes `match[]`, start and end, in the URL or as a \
                    form, and refuses any other parameter. A deleted range can be filled again.
                    PUT /v1/retention: It takes raw_days, minute_days and hour_days. An omitted member keeps its \
                    value, and null resets it. While all are 365, a lower hour_days lowers the others too.
                    GET /api/v1/targets: lastError also names the cause of a failed TLS handshake, and samples that \
                    were left out for their timestamps. A response that is cut short is a failed scrape, and stores \
                    nothing.
                    PUT /v1/prometheus-config: A job must not have the name of a single job. \
                    scrape_native_histograms gets a warning. In remote_write, send_native_histograms is true by \
                    default. A faulty new entry there gets a warning and no samples, and a fault in an entry that \
                    has worked gets 400.
                    PUT /v1/prometheus-config?dry_run: Only checks the file.
                    PUT /v1/prometheus-config?skip_unsupported: Leaves out unsupported members, which answers then \
                    show as `<ignored>`.
                    POST /v1/metrics: A malformed message gets 400 and stores nothing. While memory or disk is full \
                    the answer is 503, which senders retry.
                    PUT /metrics/job/{group}: The body is the text format or delimited protobuf, plain or with gzip. \
                    In the path, write a slash as %2F, or any value as NAME@base64/VALUE in URL-safe base64, where = \
                    is empty. A series that occurs twice gets 400.
                    GET /v1/pushes: The oldest group comes first.
                    PUT /v1/alert-rules/{name}: A file of only comments removes the groups of its name. Unknown \
                    template functions are refused. The alert of a removed rule resolves once every rule of its name \
                    has had a result. A group with recording rules and an interval of 5 minutes or more keeps its \
                    times across edits and restarts.
                    POST /v1/alert-rules/backtest: It evaluates the rule every 15 seconds, or over a long range at \
                    least 20 times within its `for`.
                    PUT /v1/routes/{name}: A route has a receiver, match (labels with their values), matchers, \
                    group_by (`["..."]` for all labels), group_wait_seconds (30), group_interval_seconds (300), \
                    repeat_hours (4) and resolve_at_once. Its groupKey is its name and a hash.
                    PUT /v1/receivers/{name}: A receiver has the short forms email.to, webhook.url, webhook.secret \
                    (null removes it), phone.to, phone.escalate_minutes and alertmanager.url, and lists whose items \
                    take send_resolved and these members. webhook_configs: url (a template), max_alerts, payload. \
                    telegram_configs: bot_token, chat_id, message, parse_mode, message_thread_id, \
                    disable_notifications, api_url. email_configs: to, from, headers, html, text, smarthost, hello, \
                    auth_username, auth_password, auth_secret, auth_identity, require_tls, force_implicit_tls, \
                    tls_config. slack_configs: api_url, channel, username, icon_emoji, icon_url, link_names, \
                    message_text, color, title, title_link, pretext, text, fallback, footer, callback_id, image_url, \
                    thumb_url, mrkdwn_in, fields, short_fields, actions. pagerduty_configs: routing_key or \
                    service_key, url, description, severity, source, class, component, group, client, client_url, \
                    details, links, images. send_resolved is true by default, except for mail and Slack.
                    GET /v1/receivers/{name}: If the node lacks the key that has sealed the receiver, locked has the \
                    error, and the receiver is out of use.
                    POST /v1/receivers/{name}/test: At PagerDuty, the node also resolves the alert.
                    PUT /v1/alert-templates/{name}: Templates see .Receiver, .Status, .Alerts, .Alerts.Firing, \
                    .Alerts.Resolved, .GroupLabels, .CommonLabels, .CommonAnnotations and .ExternalURL. An alert has \
                    .Status, .Labels, .Annotations, .StartsAt, .EndsAt, .GeneratorURL, .Fingerprint and .Value. \
                    Labels and annotations have .SortedPairs, .Names, .Values and .Remove. Times and durations have \
                    Go's methods, and .Local follows the node's TZ.
                    PUT /v1/alertmanager-config: Receivers take the members that PUT /v1/receivers/{name} lists, \
                    except the short forms of mail, webhooks and phones. They inherit `smtp_*`, `telegram_*`, \
                    slack_api_url, pagerduty_url and http_config from global.
                    POST /api/v2/alerts: A request with invalid alerts gets 400, and its other alerts are stored.
                    POST /api/v2/silences: A silence needs createdBy, and has no member that Alertmanager lacks.
                    """);

    private MetricsGlossary() {}
}
