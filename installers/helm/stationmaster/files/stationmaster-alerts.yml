# Prometheus alert rules for Stationmaster. The name of the scrape job must start with "stationmaster".
groups:
  - name: stationmaster-availability
    rules:
      - alert: StationmasterGatewayDown
        expr: up{job=~"stationmaster.*"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The gateway {{ $labels.instance }} is down
          description: >-
            The HTTP APIs and all metrics are unavailable, so no other alert can fire. NATS and SDK clients are not
            affected while the nodes run. Run `stationmaster status` and see the gateway's log.

      - alert: StationmasterDatabaseDown
        expr: memphis_metadata_up == 0
        for: 1m
        labels:
          severity: critical
          kind: database
        annotations:
          summary: The database of {{ $labels.instance }} is down
          description: >-
            Messages still flow, but users and schemas cannot be changed, and new dead letters wait in the nodes.
            Check PostgreSQL and its log.

      - alert: StationmasterAllNodesDown
        expr: max by (job, instance) (memphis_up) == 0
        for: 30s
        labels:
          severity: critical
          kind: node-down
        annotations:
          summary: All nodes of {{ $labels.instance }} are down
          description: No message can be produced or consumed. Run `stationmaster status` and see the nodes' logs.

      - alert: StationmasterNodeDown
        expr: memphis_node_up == 0 unless on (job, instance) max by (job, instance) (memphis_up) == 0
        for: 1m
        labels:
          severity: warning
          kind: node-down
        annotations:
          summary: Node {{ $labels.node }} is down
          description: >-
            Its single-replica stations are unavailable. See its log, then run
            `stationmaster node start {{ $labels.node }}`.

      - alert: StationmasterStateUnknown
        expr: |
          memphis_metadata_up
          unless on (job, instance) memphis_node_up
          unless on (job, instance) max by (job, instance) (memphis_up) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The gateway {{ $labels.instance }} gets no report from the nodes
          description: >-
            The alerts about nodes, quorums and stations cannot fire. Run `stationmaster status` and see the gateway's log.

      - alert: StationmasterCertificateExpiring
        expr: |
          memphis_node_certificate_expiry_timestamp_seconds - time() < 14 * 86400
          or memphis_gateway_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: The certificate of {{ with $labels.node }}node {{ . }}{{ else }}the gateway{{ end }} expires within 14 days
          description: New connections fail once it has expired. Run `stationmaster status` for the date, and renew it.

  - name: stationmaster-replication
    rules:
      - alert: StationmasterQuorumLost
        expr: |
          (memphis_raft_has_quorum == 0 and memphis_raft_replicas > 1)
          unless on (job, instance) max by (job, instance) (memphis_up) == 0
        for: 30s
        labels:
          severity: critical
          kind: quorum-lost
        annotations:
          summary: Raft group {{ $labels.group }} has no quorum
          description: It accepts no writes until a majority of its replicas is in sync. Start the nodes that are down.

      - alert: StationmasterQuorumAtRisk
        expr: memphis_raft_in_sync_replicas == floor(memphis_raft_replicas / 2) + 1 and memphis_raft_replicas > 2
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Raft group {{ $labels.group }} has only {{ $value }} replicas in sync
          description: One more failure causes the loss of its quorum. Do not restart another node.

      - alert: StationmasterReplicaBehind
        expr: |
          memphis_replica_in_sync == 0
          and on (job, instance, node) memphis_node_up == 1
          and on (job, instance, group) memphis_raft_leader > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The replica of Raft group {{ $labels.group }} on node {{ $labels.node }} is behind
          description: It does not count for the quorum. Run `stationmaster status`, and check the node's disk and network.

      - alert: StationmasterMessagesLost
        expr: max by (job, instance, group) (increase(memphis_replica_lost_messages_total[1h])) > 0
        labels:
          severity: critical
          kind: lost-messages
        annotations:
          summary: Raft group {{ $labels.group }} lost messages
          description: They are corrupt on every replica. The nodes' logs list their sequences. Check the disks.

      - alert: StationmasterStreamsRecreated
        expr: time() - memphis_node_streams_recreated_timestamp_seconds < 3600
        labels:
          severity: critical
          kind: recreated-streams
        annotations:
          summary: Stations of Raft group {{ $labels.group }} restarted empty on node {{ $labels.node }}
          description: Their only replica was lost with a disk. The node's log names them. Restore them from a backup.

  - name: stationmaster-messages
    rules:
      # Covers every kind, except while an alert with the same label `kind` fires.
      - alert: StationmasterProblem
        expr: |
          sum without (severity) (memphis_problems{severity!="info"}) > 0
          unless on (job, instance, kind) ALERTS{alertstate="firing", alertname!="StationmasterProblem"}
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Problems of kind {{ $labels.kind }} need attention
          description: Run `stationmaster status` to see them and their remedies.

      - alert: StationmasterLagGrowing
        expr: |
          sum by (job, instance, station, consumer_group) (memphis_cg_lag_messages) > 1000
          and sum by (job, instance, station, consumer_group) (deriv(memphis_cg_lag_messages[10m])) > 0
          unless on (job, instance, station, consumer_group) memphis_cg_offline_session == 1
        for: 10m
        labels:
          severity: warning
          kind: lagging-group
        annotations:
          summary: The lag of consumer group {{ $labels.consumer_group }} on station {{ $labels.station }} is growing
          description: It is {{ $value | humanize }} messages behind. Add members, or check why they are slow.

      - alert: StationmasterMessagesRemovedUnread
        expr: increase(memphis_cg_removed_unread_messages_total{cause=~"age|size|ttl|lost"}[15m]) > 0
        labels:
          severity: critical
          kind: removed-unread
        annotations:
          summary: Messages on station {{ $labels.station }} were removed before consumer group {{ $labels.consumer_group }} read them
          description: The cause is "{{ $labels.cause }}". See the group's ledger; start or add consumers, or raise the retention.

      - alert: StationmasterNewDeadLetters
        expr: memphis_dls_messages - min_over_time(memphis_dls_messages[5m]) > 0
        labels:
          severity: warning
          kind: dead-letters
        annotations:
          summary: Station {{ $labels.station }} has {{ $value }} new dead letters
          description: Open the station's dead letters in the console to fix, resend or drop them.

      - alert: StationmasterDeadLettersWaiting
        expr: memphis_dls_waiting > 0 unless on (job, instance) memphis_metadata_up == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Node {{ $labels.node }} has {{ $value }} dead letters waiting
          description: >-
            They are not yet stored in the database, or not yet copied to their dead-letter station. Run
            `stationmaster doctor` and see the node's log.

  - name: stationmaster-capacity
    rules:
      - alert: StationmasterDiskNearlyFull
        expr: memphis_node_disk_headroom_bytes / memphis_node_disk_capacity_bytes < 0.1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: The disk of node {{ $labels.node }} is nearly full
          description: >-
            {{ $value | humanizePercentage }} of it is left until the node rejects messages. Add space, purge stations
            or shorten their retention.

      - alert: StationmasterMemoryNearlyFull
        expr: memphis_node_memory_headroom_bytes / memphis_node_memory_limit_bytes < 0.1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: The stream memory of node {{ $labels.node }} is nearly full
          description: >-
            {{ $value | humanizePercentage }} of it is left until the node rejects messages. Purge or delete streams, or
            raise `--node-memory`.

      - alert: StationmasterNodeRejectsWrites
        expr: memphis_node_refusing_writes == 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: Node {{ $labels.node }} rejects writes because its {{ $labels.reason }} is full
          description: Acks, purges and deletes still work. The node accepts messages again once there is space.

      - alert: StationmasterSeriesDropped
        expr: memphis_exporter_series_dropped > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The gateway {{ $labels.instance }} drops {{ $value }} metric series
          description: >-
            Some stations are not monitored. Set STATIONMASTER_METRICS_SUM_PARTITIONS=true, or raise
            STATIONMASTER_METRICS_SERIES_MAX.
