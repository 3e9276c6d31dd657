global:
  resolve_timeout: 5m
  slack_api_url: STAND_INS/services/T/B/key
  pagerduty_url: STAND_INS/v2/enqueue
templates: ['*.tmpl']
route:
  receiver: team.a
  group_by: [alertname, Zone]
  group_wait: 1s
  group_interval: 1s
receivers:
  - name: team.a
    webhook_configs:
      - url: STAND_INS/hook
      - url: STAND_INS/hook/few
        max_alerts: 2
    slack_configs:
      - send_resolved: true
      - api_url: STAND_INS/services/T/B/other
        channel: '#ops'
        username: '{{ .Receiver }}'
        icon_emoji: ':fire:'
        link_names: true
        color: '{{ if eq .CommonLabels.severity "critical" }}danger{{ else }}warning{{ end }}'
        title: '{{ template "team.title" . }}'
        text: '{{ template "team.text" . }}'
        pretext: '{{ .CommonLabels }} {{ .GroupLabels.SortedPairs }} {{ .CommonLabels.none }}'
        image_url: https://example.org/a.png
        mrkdwn_in: [text]
        short_fields: true
        fields:
          - {title: Zone, value: '{{ .GroupLabels.Zone }}'}
          - {title: Count, value: '{{ len .Alerts }}', short: false}
        actions:
          - {type: button, text: Runbook, url: '{{ (index .Alerts 0).Annotations.runbook }}'}
          - {type: button, text: Stop, name: stop, value: '1', confirm: {text: Sure, ok_text: 'Yes'}}
    pagerduty_configs:
      - routing_key: 0123456789abcdef0123456789abcdef
      - routing_key: '0123456789abcdef0123456789abcd{{ .GroupLabels.Zone }}'
        url: STAND_INS/eu/v2/enqueue
        description: '{{ template "team.title" . }}'
        severity: '{{ .CommonLabels.severity }}'
        client: Monitor
        class: down
        component: host
        group: '{{ .GroupLabels.Zone }}'
        details: {firing: '', text: '{{ template "team.text" . }}'}
        links: [{href: '{{ .CommonAnnotations.runbook }}', text: Runbook}, {href: '{{ .CommonLabels.none }}'}]
        images: [{src: 'https://example.org/a.png', alt: Graph, href: 'https://example.org'}]
