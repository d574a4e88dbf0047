# For `promtool test rules`: the alerts that PrometheusTest does not cause in a real cluster.
rule_files:
  - ../../../../../console/src/main/resources/monitoring/stationmaster-alerts.yml
evaluation_interval: 1m
tests:
  - name: only a large lag that grows is reported
    interval: 1m
    input_series:
      - series: memphis_cg_lag_messages{station="orders", consumer_group="growing", partition="1"}
        values: 1000+100x30
      - series: memphis_cg_lag_messages{station="orders", consumer_group="shrinking", partition="1"}
        values: 9000-100x30
      - series: memphis_cg_lag_messages{station="orders", consumer_group="small", partition="1"}
        values: 0+10x30
      - series: memphis_cg_lag_messages{station="orders", consumer_group="mqtt-asleep", partition="1"}
        values: 1000+100x30
      - series: memphis_cg_offline_session{station="orders", consumer_group="mqtt-asleep"}
        values: 1+0x30
      - series: memphis_cg_offline_session{station="orders", consumer_group="growing"}
        values: 0+0x30
    promql_expr_test:
      - expr: count by (alertname, consumer_group) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="StationmasterLagGrowing", consumer_group="growing"}'
            value: 1

  - name: dead letters are reported while they are new
    interval: 1m
    input_series:
      - series: memphis_dls_messages{station="orders"}
        values: 7 7 7 9+0x20
    promql_expr_test:
      - expr: ALERTS
        eval_time: 2m
        exp_samples: []
      - expr: count by (alertname, station) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - labels: '{alertname="StationmasterNewDeadLetters", station="orders"}'
            value: 1
      - expr: ALERTS
        eval_time: 10m
        exp_samples: []

  - name: messages removed unread are reported unless the removal was requested
    interval: 1m
    input_series:
      - series: memphis_cg_removed_unread_messages_total{station="orders", consumer_group="g", cause="age"}
        values: 0 0 0 37+0x30
      - series: memphis_cg_removed_unread_messages_total{station="orders", consumer_group="g", cause="reset"}
        values: 0 5+0x32
    promql_expr_test:
      - expr: ALERTS
        eval_time: 2m
        exp_samples: []
      - expr: count by (alertname, cause) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - labels: '{alertname="StationmasterMessagesRemovedUnread", cause="age"}'
            value: 1
      - expr: ALERTS
        eval_time: 25m
        exp_samples: []

  - name: a replica is behind only if its node is up
    interval: 1m
    input_series:
      - series: memphis_up{monitor="a"}
        values: 1+0x10
      - series: memphis_raft_leader{group="r5"}
        values: 1+0x10
      - series: memphis_node_up{node="2"}
        values: 1+0x10
      - series: memphis_node_up{node="3"}
        values: 0+0x10
      - series: memphis_replica_in_sync{group="r5", node="2"}
        values: 0+0x10
      - series: memphis_replica_in_sync{group="r5", node="3"}
        values: 0+0x10
    promql_expr_test:
      - expr: count by (alertname, node) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - labels: '{alertname="StationmasterReplicaBehind", node="2"}'
            value: 1
          - labels: '{alertname="StationmasterNodeDown", node="3"}'
            value: 1

  - name: low memory, lost messages and dropped series are reported
    interval: 1m
    input_series:
      - series: memphis_node_memory_limit_bytes{node="1"}
        values: 1000+0x20
      - series: memphis_node_memory_headroom_bytes{node="1"}
        values: 500 500 50+0x18
      - series: memphis_replica_lost_messages_total{group="r1-1", node="1"}
        values: 0 0 1+0x18
      - series: memphis_exporter_series_dropped
        values: 0 0 5+0x18
    promql_expr_test:
      - expr: ALERTS
        eval_time: 1m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 19m
        exp_samples:
          - labels: '{alertname="StationmasterMemoryNearlyFull"}'
            value: 1
          - labels: '{alertname="StationmasterMessagesLost"}'
            value: 1
          - labels: '{alertname="StationmasterSeriesDropped"}'
            value: 1

  - name: a certificate is reported 14 days before it expires
    interval: 1m
    input_series:
      - series: memphis_node_certificate_expiry_timestamp_seconds{node="1"}
        values: 1200000+0x5
      - series: memphis_node_certificate_expiry_timestamp_seconds{node="2"}
        values: 1300000+0x5
      - series: memphis_gateway_certificate_expiry_timestamp_seconds
        values: 0+0x5
    promql_expr_test:
      - expr: count by (alertname, node) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - labels: '{alertname="StationmasterCertificateExpiring", node="1"}'
            value: 1
          - labels: '{alertname="StationmasterCertificateExpiring"}'
            value: 1

  - name: a problem is reported after five minutes unless an alert of its own fires
    interval: 1m
    input_series:
      - series: memphis_problems{kind="dropped-messages", severity="warning"}
        values: 1+0x10
      - series: memphis_problems{kind="dropped-messages", severity="critical"}
        values: 1+0x10
      - series: memphis_metadata_up
        values: 0+0x10
      - series: memphis_node_up{node="1"}
        values: 1+0x10
      - series: memphis_problems{kind="single-replica", severity="info"}
        values: 1+0x10
      - series: memphis_problems{kind="database", severity="critical"}
        values: 1+0x10
    promql_expr_test:
      - expr: count by (alertname, kind) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - labels: '{alertname="StationmasterProblem", kind="dropped-messages"}'
            value: 1
          - labels: '{alertname="StationmasterDatabaseDown", kind="database"}'
            value: 1

  - name: dead letters are reported if they stay waiting
    interval: 1m
    input_series:
      - series: memphis_dls_waiting{node="1"}
        values: 1+0x10
      - series: memphis_dls_waiting{node="2"}
        values: 9 9 9 0 9 9 9
    promql_expr_test:
      - expr: count by (alertname, node) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - labels: '{alertname="StationmasterDeadLettersWaiting", node="1"}'
            value: 1

  - name: a gateway without a report is reported unless all nodes are down
    interval: 1m
    input_series:
      - series: memphis_metadata_up{instance="blind"}
        values: 1+0x5
      - series: memphis_up{instance="blind"}
        values: 1+0x5
      - series: memphis_metadata_up{instance="down"}
        values: 1+0x5
      - series: memphis_up{instance="down"}
        values: 0+0x5
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - labels: '{alertname="StationmasterStateUnknown", instance="blind"}'
            value: 1
          - labels: '{alertname="StationmasterAllNodesDown", instance="down"}'
            value: 1

  - name: streams that restarted empty are reported for an hour
    interval: 1m
    input_series:
      - series: memphis_node_streams_recreated_timestamp_seconds{node="3", group="r1-3"}
        values: 60+0x70
    promql_expr_test:
      - expr: count by (alertname, group) (ALERTS{alertstate="firing"})
        eval_time: 59m
        exp_samples:
          - labels: '{alertname="StationmasterStreamsRecreated", group="r1-3"}'
            value: 1
      - expr: ALERTS
        eval_time: 62m
        exp_samples: []
