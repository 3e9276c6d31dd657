# Alert rules for Prometheus. Copy the file to the host of Prometheus and name it in its
# configuration, beside the nodes under the job "windlass":
#
#   rule_files: [alerts.yaml]
#   scrape_configs:
#     - job_name: windlass
#       scheme: https                            # these two lines for nodes with TLS,
#       tls_config: {ca_file: authority.crt}     # as after windlass cluster init
#       static_configs:
#         - targets: ["ledger-1:8080", "ledger-2:8080", "ledger-3:8080"]
#
# severity "page": payments fail, or soon will. severity "ticket": look at it today.
groups:
  - name: windlass
    rules:
      - alert: WindlassNodeDown
        expr: up{job="windlass"} == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is down"
          description: "Restart the node; its log says why it exited. Two of three nodes are still a quorum."

      - alert: WindlassTransfersStuck
        expr: >-
          min_over_time(windlass_table_rows{table=~"open-transfers|open-groups|open-hold-groups|tried-holds"}[1m]) > 0
          and resets(windlass_table_rows[1m]) == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "Transfers of partition {{ $labels.partition }} wait for another partition"
          description: "GET /v1/audit/in-transit names it. They end by themselves once it has a leader."

      - alert: WindlassNodeNotReady
        expr: windlass_ready == 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is not ready"
          description: "GET /health/ready on the node says why."

      - alert: WindlassNoLeader
        expr: max by (job, partition) (windlass_leading) == 0
        for: 30s
        labels: {severity: page}
        annotations:
          summary: "No node leads partition {{ $labels.partition }}"
          description: "Its writes fail until a quorum of nodes is connected."

      - alert: WindlassUnderReplicated
        expr: max by (job) (windlass_partitions_under_replicated) > 0
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} partitions lack a sound replica"
          description: "windlass status names the node: start it, or repair its disk, and stop no other node meanwhile. If it names none, a node lacks a group that is switched off: set systems=all on all nodes until it is copied."

      - alert: WindlassPartitionStopped
        expr: windlass_partition_running == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} has stopped"
          description: "It is in a restart loop. GET /health/ready and the log say why."

      - alert: WindlassBug
        expr: increase(windlass_partition_errors_total[1h]) > 0 or increase(windlass_partition_failures_total[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} had an internal error"
          description: "Other requests are served. Please report the stack trace in the log of the node."

      - alert: WindlassOverloaded
        expr: rate(windlass_overloaded_total[5m]) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is overloaded and rejects requests"
          description: "Clients send more than the node can serve. Find out which and limit their keys, or add processors."

      - alert: WindlassShedsWork
        expr: rate(windlass_shed_total{work!="commands"}[5m]) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} sheds {{ $labels.work }}"
          description: "The node's log and the section Overload of the manual say what helps."

      - alert: WindlassLeaderChangesOften
        expr: changes(windlass_term[15m]) > 5
        labels: {severity: ticket}
        annotations:
          summary: "Partition {{ $labels.partition }} has frequent leader elections"
          description: "Look at the disks, the clocks and the network between the nodes."

      - alert: WindlassQuarantined
        expr: windlass_quarantined == 1
        labels: {severity: page}
        annotations:
          summary: "The replica of partition {{ $labels.partition }} on {{ $labels.instance }} has diverged"
          description: >-
            If most nodes report this, empty nothing: stop the others and restart these.
            Else keep a copy of the data directory for a report, then start the node with an empty one.

      - alert: WindlassLogDamaged
        expr: windlass_log_damaged_segments > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "A file of partition {{ $labels.partition }} on {{ $labels.instance }} is damaged"
          description: "No other node could repair it. windlass replay --verify names the file: restore it from a backup."

      - alert: WindlassLogCut
        expr: windlass_log_cuts_total > 0 or windlass_journal_cuts_total > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has dropped an unreadable last write at its start"
          description: "It was interrupted or is damaged. On a single node, compare the last requests with their clients. A restart ends this alert."

      - alert: WindlassAuditIncomplete
        expr: windlass_audit_unrecorded_total > 0
        labels: {severity: ticket}
        annotations:
          summary: "The audit trail lacks actions of {{ $labels.instance }}"
          description: "Save the lines of its log that say: not in the audit trail. A restart ends this alert."

      - alert: WindlassLocationsLost
        expr: increase(windlass_history_locations_total{result!="kept"}[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has dropped locations ({{ $labels.result }})"
          description: "lost: the disk was too slow for the history. unsent: Kafka was down or slow, so its topic has a gap."

      - alert: WindlassWebhookBehind
        expr: max(windlass_webhook_lag_seconds) > 900
        labels: {severity: ticket}
        annotations:
          summary: "A webhook is {{ $value | humanizeDuration }} behind"
          description: "Its events wait in the log. GET /v1/webhooks/ID/status has its last error."

      - alert: WindlassWebhookLostEvents
        expr: max(windlass_webhook_lost_events) > max(windlass_webhook_lost_events offset 1h)
        labels: {severity: ticket}
        annotations:
          summary: "A webhook has given up events"
          description: "GET /v1/webhooks/ID/status counts them. Mend the receiver, then resend or rewind."

      - alert: WindlassReconciliationFailed
        expr: windlass_reconciliations_failed > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} reconciliations have failed or found mismatches"
          description: "GET /v1/reconciliations lists them for each tenant. Resolve the mismatches, then run that day again."

      - alert: WindlassProviderEntriesOpen
        expr: windlass_psp_entries_open > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} entries of the payment provider are open"
          description: "They may hold payouts. GET /v1/psp/entries?status=OPEN lists them for each tenant."

      - alert: WindlassPaymentsStuck
        expr: windlass_payments_stuck > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} {{ $labels.kind }} of the payment system are stuck"
          description: "Money is overdue. GET /v1/payments/stuck shows each tenant since when, and why."

      - alert: WindlassDisputesOpen
        expr: windlass_disputes_open > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} disputes are open"
          description: "Send the provider your evidence in time. GET /v1/disputes lists them."

      - alert: WindlassPaymentProviderFails
        expr: increase(windlass_psp_errors_total[15m]) > 0.25 * increase(windlass_psp_requests_total[15m]) + 1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "Requests of {{ $labels.instance }} to Stripe fail"
          description: "Check the key and Stripe's status. GET /v1/psp and the attempts of a payment show the last results."

      - alert: WindlassSamplesDamaged
        expr: windlass_samples_damaged_blocks > 0
        labels: {severity: ticket}
        annotations:
          summary: "A block of samples on {{ $labels.instance }} is damaged"
          description: "The other samples are served. The log names the file: check the disk."

      - alert: WindlassFilesDamaged
        expr: windlass_damaged_files > 0
        for: 15m
        labels: {severity: page}
        annotations:
          summary: "Samples, locations or other files on {{ $labels.instance }} are damaged"
          description: "No other node could repair them. windlass replay --verify names the files."

      - alert: WindlassReplicaBehind
        expr: windlass_replica_lag_seconds > 10
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} is {{ $value | humanizeDuration }} behind"
          description: "While the replica lags, the failure of another node may stop the partition."

      - alert: WindlassPeerMissing
        expr: windlass_peer_connected == 0
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has no connection to node {{ $labels.node }}"
          description: "The log of both nodes says why. The port of peers.nodes has to be open between them."

      - alert: WindlassUpgradeUnfinished
        expr: max by (job) (windlass_upgrade_unfinished) == 1
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "All nodes could write a newer format than the cluster does"
          description: "The faults that the new format corrects remain. Send POST /v1/cluster/format; no node can be rolled back then."

      - alert: WindlassClockOff
        expr: abs(windlass_clock_offset_seconds) > 0.25
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "The clocks of {{ $labels.instance }} and node {{ $labels.node }} are {{ $value | humanizeDuration }} apart"
          description: "Let NTP set the clock that is off (timedatectl set-ntp true). See 'A wrong clock' in /docs/operations."

      - alert: WindlassClockStepped
        expr: abs(windlass_clock_step_seconds) > 0 or windlass_clock_gap_seconds > 60
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} doubts {{ $value | humanizeDuration }} of its system's clock, after a step or a long stop"
          description: "If the system's time is wrong, correct it before data is deleted by age. If it is right, wait, or send POST /v1/cluster/clock."

      - alert: WindlassLogAhead
        expr: max by (job, instance) (windlass_log_ahead_seconds) > 5
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "The log of {{ $labels.instance }} is {{ $value | humanizeDuration }} ahead of its clock"
          description: "A clock is or was wrong, so events get wrong times and expiries are late. See 'A wrong clock' in /docs/operations."

      - alert: WindlassDiskFull
        expr: windlass_writable == 0
        labels: {severity: page}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} refuses writes: its disk is full"
          description: "Free space on the disk of the data directory; writes resume automatically."

      - alert: WindlassRefusingWrites
        expr: windlass_refusing_writes == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "The system {{ $labels.system }} on {{ $labels.instance }} refuses writes for lack of {{ $labels.resource }}"
          description: "GET /health/ready on the node says what to do. Deletes are admitted, and writes resume automatically."

      - alert: WindlassDiskFullSoon
        expr: >
          disk_free_bytes{job="windlass"} < 0.05 * disk_total_bytes
          or (disk_free_bytes{job="windlass"} < 0.4 * disk_total_bytes
          and predict_linear(disk_free_bytes{job="windlass"}[6h], 4 * 24 * 3600) < 0)
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "The disk of {{ $labels.instance }} is nearly full, or will be within four days"
          description: "The log of events is kept for ever: give the data directory a larger disk."

      - alert: WindlassTableMemoryNearlyFull
        expr: windlass_memory_utilization > 0.5
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "The data of {{ $labels.part }} on {{ $labels.instance }} uses {{ $value | humanizePercentage }} of the memory that it can get"
          description: "At 100% the largest holder stops growing; GET /v1/info and the console list the holders. Delete data, raise the heap or the cap, or add nodes and rebalance."

      - alert: WindlassPartitionNearlyFull
        expr: avg_over_time(windlass_partition_utilization{resource!="memory"}[15m]) > 0.8
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its {{ $labels.resource }}"
          description: "Add disk, or add nodes and spread requests over them."

      - alert: WindlassSplitAdvised
        expr: avg_over_time(windlass_split_advised[30m]) > 0.6
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "A split of {{ $labels.group }} would relieve {{ $labels.instance }}"
          description: "Read its price with windlass cluster split --dry-run, then split. A split cannot be undone."

      - alert: WindlassHeapNearlyFull
        expr: jvm_gc_overhead{job="windlass"} > 0.2
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time in garbage collection"
          description: "Give the JVM a larger heap (-Xmx)."

      - alert: WindlassSyncSlow
        expr: >
          histogram_quantile(0.99, sum by (job, instance, le)
          (rate(windlass_log_sync_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "The p99 latency of fsync is {{ $value | humanizeDuration }} on {{ $labels.instance }}"
          description: "Every write waits for the disk. Look for other programs that use it, or a failing disk."

      - alert: WindlassSnapshotsFail
        expr: increase(windlass_snapshot_failures_total[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} cannot write snapshots"
          description: "Nothing is lost, but a start takes longer and longer. The log of the node says why."

      - alert: WindlassBackupOverdue
        expr: >-
          max by (job) (windlass_backup_age_seconds)
          > 1.5 * max by (job) (windlass_backup_interval_seconds) + 600
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "The newest backup is {{ $value | humanizeDuration }} old"
          description: "The log of the node that leads partition 1 says why. windlass backup --list shows what there is."

      - alert: WindlassBackupUnattended
        expr: >-
          max by (job) (windlass_backup_age_seconds) == 0
          and max by (job) (windlass_backup_interval_seconds) > 0
        for: 15m
        labels: {severity: page}
        annotations:
          summary: "No node makes the scheduled backups or ships the log"
          description: "The node that leads the first partition of money does both. Give all nodes the same backup settings, and see that they are ready."

      - alert: WindlassBackupMissing
        expr: >-
          time() - max by (job) (windlass_backup_command_timestamp_seconds) > 86400
          and max by (job) (windlass_backup_interval_seconds) == 0
        for: 12h
        labels: {severity: ticket}
        annotations:
          summary: "No backup is scheduled, and none was made in the last day"
          description: "Set backup.to, or run windlass backup daily."

      - alert: WindlassBackupFails
        expr: max by (job) (windlass_backup_failing) > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "Scheduled backups fail, or old ones cannot be deleted"
          description: "The log of the node that leads partition 1 says why."

      - alert: WindlassLogShippingLags
        expr: max by (job) (windlass_backup_log_lag_seconds) > 120
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "A lost site would lose {{ $value | humanizeDuration }} of writes"
          description: "The log of the node that leads partition 1 says why."

      - alert: WindlassArchiveWaits
        expr: min_over_time(windlass_archive_waiting_files[1h]) > 0 and increase(windlass_archive_upload_failures_total[15m]) > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "Archived files of {{ $labels.instance }} do not reach the object store"
          description: "Nothing is lost, but they fill the disk. The log of the node says why."

      - alert: WindlassCertificateEndsSoon
        expr: windlass_certificate_end_timestamp_seconds - time() < 14 * 24 * 3600
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The certificate {{ $labels.file }} on {{ $labels.instance }} expires within two weeks or cannot be read"
          description: "Replace the file; the node reloads it within seconds."

      - alert: WindlassRulesFail
        expr: increase(windlass_rule_evaluation_failures_total[5m]) > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "Rules fail on {{ $labels.instance }}"
          description: "Their alerts may be missing. GET /api/v1/rules shows the last error of each rule."

      - alert: WindlassAlertingFails
        expr: increase(windlass_alerting_failures_total[2m]) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} cannot log the notifications that are due"
          description: "The log of the node says why; if it is silent, a tenant has more groups than the limits allow."

      - alert: WindlassConsumerLag
        expr: max by (tenant, topic, group) (windlass_queue_lag_seconds) > 900
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The group {{ $labels.group }} is more than 15 minutes behind in {{ $labels.topic }}"
          description: "GET /v1/groups/GROUP shows its members and offsets. Start or add consumers, or delete a group that is no longer used."

      - alert: WindlassDeadLetters
        expr: sum by (tenant, topic, group) (windlass_queue_dead_letters) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The group {{ $labels.group }} has dead letters in {{ $labels.topic }}"
          description: "GET /v1/topics/TOPIC/dead-letters shows the reasons. Redrive or delete them."

      - alert: WindlassMessagesExpired
        expr: sum by (tenant, topic, group) (windlass_queue_expired_messages) > sum by (tenant, topic, group) (min_over_time(windlass_queue_expired_messages[1h]))
        labels: {severity: ticket}
        annotations:
          summary: "Messages of {{ $labels.topic }} were deleted before the group {{ $labels.group }} had finished them"
          description: "Unless the topic was purged on purpose, send them again, and add consumers or raise its retention."

      - alert: WindlassNotificationsFail
        expr: increase(windlass_notifications_failed_total[15m]) > 2
        labels: {severity: page}
        annotations:
          summary: "Notifications by {{ $labels.integration }} fail on {{ $labels.instance }}"
          description: "They are retried while the alerts fire. The log of the node names the receiver; POST /v1/receivers/NAME/test tries it."

      - alert: WindlassNotificationsDropped
        expr: increase(windlass_notifications_dropped_total[1h]) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has given up notifications by {{ $labels.integration }}"
          description: "The receiver did not take the end of an alert for a day. The log of the node names it."

      - alert: WindlassAlertsRefused
        expr: increase(windlass_alerts_refused_total[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} refuses alerts that other programs post"
          description: "They are malformed, too long or too many. The sender gets the reason with a 400."

      - alert: WindlassSeriesRefused
        expr: increase(windlass_samples_of_refused_series_total[15m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} refuses series, so rules and graphs lack their samples"
          description: "GET /v1/cardinality names the largest metrics. Drop labels, or raise metrics.series or the memory."
