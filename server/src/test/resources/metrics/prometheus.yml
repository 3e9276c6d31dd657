# The kinds of jobs that people have, and every action of relabeling.
global:
  scrape_interval: 1s
  external_labels:
    site: test
rule_files:
scrape_configs:
  - job_name: node
    static_configs: &exporter
      - targets: ['EXPORTER']
  - job_name: blackbox
    metrics_path: /probe
    scrape_timeout: 900ms
    params:
      module: [http_2xx]
    static_configs:
      - targets: ['https://shop.test/a b?c=*~', 'shop.test:22', 'dropped.test']
    relabel_configs:
      - {source_labels: [__address__], regex: 'dropped.*', action: drop}
      - {source_labels: [__address__], target_label: __param_target}
      - {source_labels: [__param_target], target_label: instance}
      - {target_label: __address__, replacement: 'EXPORTER'}
  - job_name: snmp
    metrics_path: /snmp
    params: {auth: [public_v2], module: [if_mib, system]}
    basic_auth: {username: bob, password_file: 'DIRECTORY/password'}
    static_configs:
      - {targets: [192.0.2.1], labels: {mib: cisco}}
    relabel_configs:
      # Prometheus 2.42 changes the discovered labels if the first rule overwrites one.
      - {source_labels: [__address__], target_label: instance}
      - {source_labels: [mib], target_label: __param_module}
      - {target_label: __address__, replacement: 'EXPORTER'}
      - {target_label: __scrape_interval__, replacement: 2s}
  - job_name: federate
    honor_labels: true
    honor_timestamps: false
    metrics_path: /federate
    params:
      'match[]': ['{job="a"}', '{__name__=~"job:.*"}']
    authorization: {type: Token, credentials: hush}
    static_configs: *exporter
  - job_name: cadvisor
    bearer_token: hush
    file_sd_configs:
      - files: ['DIRECTORY/*.targets.yml']
    relabel_configs:
      - {source_labels: [__meta_filepath], regex: '.*/(?P<stem>\w+)\..*', target_label: 'file_${stem}', replacement: '${1}x$1x$$'}
    metric_relabel_configs:
      - {source_labels: [__name__], regex: 'container.*|pushed|request', action: keep}
      - {source_labels: [name, id], separator: '@', regex: '(.+)@/(.*)', target_label: path, replacement: '$2/$1'}
      - {source_labels: [name], action: uppercase, target_label: upper}
      - {source_labels: [name], action: lowercase, target_label: lower}
      - {source_labels: [id], action: hashmod, modulus: 1000003, target_label: shard}
      - {regex: 'tmp_(.*)', action: labelmap, replacement: 'kept_$1'}
      - {regex: 'tmp_.*', action: labeldrop}
      - {target_label: a, replacement: }
  - job_name: equal
    http_sd_configs:
      - url: http://EXPORTER/found
    relabel_configs:
      - {regex: '__meta_(rack)', action: labelmap}
    metric_relabel_configs:
      - {source_labels: [name], action: keepequal, target_label: kind}
      - {source_labels: [le], action: dropequal, target_label: name}
      - {regex: '__name__|job|rack|name|le', action: labelkeep}
  - {job_name: mounted, metrics_path: /mounted, static_configs: *exporter}
  - {job_name: unfollowed, metrics_path: /mounted, follow_redirects: false, static_configs: *exporter}
  - {job_name: samples, sample_limit: 8, static_configs: *exporter}
  - {job_name: labels, label_limit: 3, static_configs: *exporter}
  - {job_name: names, label_name_length_limit: 5, static_configs: *exporter}
  - {job_name: values, label_value_length_limit: 5, static_configs: *exporter}
  - {job_name: body, body_size_limit: 100B, static_configs: *exporter}
