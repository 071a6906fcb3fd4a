# Tests of the alert rules: promtool test rules alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: one cluster of two loses its quorum, then its last node, and returns
    interval: 1m
    input_series:
      - {series: 'paxos_ready{cluster="a",node="1"}', values: '1x4 0x4 stale _x19 1x5'}
      - {series: 'paxos_ready{cluster="a",node="2"}', values: '1x4 stale'}
      - {series: 'paxos_ready{cluster="b",node="1"}', values: '1x40'}
      - {series: 'paxos_ready{cluster="b",node="2"}', values: '0x40'}
    alert_rule_test:
      - {alertname: PaxosNoNodeReady, eval_time: 5m, exp_alerts: []}
      - alertname: PaxosNoNodeReady
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a"}
            exp_annotations:
              summary: "Cluster a answers no commands"
              runbook: docs/operate/runbook.md#paxosnonodeready
      - alertname: PaxosNoNodeReady
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a"}
            exp_annotations:
              summary: "Cluster a answers no commands"
              runbook: docs/operate/runbook.md#paxosnonodeready
      - alertname: PaxosNoNodeReady
        eval_time: 29m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a"}
            exp_annotations:
              summary: "Cluster a answers no commands"
              runbook: docs/operate/runbook.md#paxosnonodeready
      - {alertname: PaxosNoNodeReady, eval_time: 31m, exp_alerts: []}
      - {alertname: PaxosNoMetrics, eval_time: 29m, exp_alerts: []}

  - name: all targets vanish at once and stay away for more than a day
    interval: 1m
    input_series:
      - {series: 'paxos_ready{cluster="a",node="1"}', values: '1x4 stale'}
    alert_rule_test:
      - {alertname: PaxosNoNodeReady, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosNoNodeReady
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a"}
            exp_annotations:
              summary: "Cluster a answers no commands"
              runbook: docs/operate/runbook.md#paxosnonodeready
      - alertname: PaxosNoNodeReady
        eval_time: 25h
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a"}
            exp_annotations:
              summary: "Cluster a answers no commands"
              runbook: docs/operate/runbook.md#paxosnonodeready
      - alertname: PaxosNoMetrics
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Prometheus has no metrics of any node"
              runbook: docs/operate/runbook.md#paxosnometrics

  - name: a retired cluster
    interval: 1m
    input_series:
      - {series: 'paxos_ready{cluster="RETIRED",node="1"}', values: '1x4 stale'}
    alert_rule_test:
      - {alertname: PaxosNoNodeReady, eval_time: 10m, exp_alerts: []}

  - name: a member is gone, and another has lost one connection
    interval: 1m
    input_series:
      - {series: 'paxos_peer_connected{cluster="a",node="1",peer="5"}', values: '1x4 0x10'}
      - {series: 'paxos_peer_connected{cluster="a",node="2",peer="5"}', values: '1x4 0x10'}
      - {series: 'paxos_peer_connected{cluster="a",node="1",peer="4"}', values: '0x15'}
      - {series: 'paxos_peer_connected{cluster="a",node="2",peer="4"}', values: '1x15'}
    alert_rule_test:
      - {alertname: PaxosMemberUnreachable, eval_time: 9m, exp_alerts: []}
      - alertname: PaxosMemberUnreachable
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", peer: "5"}
            exp_annotations:
              summary: "No node of cluster a has reached node 5 for 5 minutes"
              runbook: docs/operate/runbook.md#paxosmemberunreachable

  - name: a node stops
    interval: 1m
    input_series:
      - {series: 'paxos_live{cluster="a",node="1"}', values: '1x4 0x5'}
    alert_rule_test:
      - {alertname: PaxosNodeStopped, eval_time: 5m, exp_alerts: []}
      - alertname: PaxosNodeStopped
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a has stopped or is blocked"
              runbook: docs/operate/runbook.md#paxosnodestopped

  - name: a disk fills
    interval: 1m
    input_series:
      - {series: 'paxos_storage_short{cluster="a",node="1"}', values: '0x4 1x5'}
    alert_rule_test:
      - {alertname: PaxosStorageShort, eval_time: 5m, exp_alerts: []}
      - alertname: PaxosStorageShort
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a rejects commands for lack of disk space or file descriptors"
              runbook: docs/operate/runbook.md#paxosstorageshort

  - name: a node stays behind
    interval: 1m
    input_series:
      - {series: 'paxos_ready{cluster="a",node="1"}', values: '1x4 0x10'}
    alert_rule_test:
      - {alertname: PaxosNodeNotReady, eval_time: 9m, exp_alerts: []}
      - alertname: PaxosNodeNotReady
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a has not been ready for 5 minutes"
              runbook: docs/operate/runbook.md#paxosnodenotready

  - name: a record is damaged
    interval: 1m
    input_series:
      - {series: 'paxos_log_damaged_records_total{cluster="a",node="1"}', values: '0x4 1x5'}
    alert_rule_test:
      - {alertname: PaxosLogDamaged, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosLogDamaged
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a has found damaged records in its log"
              runbook: docs/operate/runbook.md#paxoslogdamaged

  - name: a certificate gets old
    interval: 1m
    input_series:
      - {series: 'paxos_certificate_valid_seconds{cluster="a",node="1"}', values: '1210200-60x80'}
    alert_rule_test:
      - {alertname: PaxosCertificateExpires, eval_time: 70m, exp_alerts: []}
      - alertname: PaxosCertificateExpires
        eval_time: 72m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", node: "1"}
            exp_annotations:
              summary: "A certificate of node 1 of cluster a expires in less than 14 days"
              runbook: docs/operate/runbook.md#paxoscertificateexpires

  - name: the certificate of the client port gets old
    interval: 1m
    input_series:
      - {series: 'paxos_serve_certificate_valid_seconds{cluster="a",node="1"}', values: '1210200-60x80'}
    alert_rule_test:
      - {alertname: PaxosCertificateExpires, eval_time: 70m, exp_alerts: []}
      - alertname: PaxosCertificateExpires
        eval_time: 72m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", node: "1"}
            exp_annotations:
              summary: "A certificate of node 1 of cluster a expires in less than 14 days"
              runbook: docs/operate/runbook.md#paxoscertificateexpires

  - name: a voter fails in a, a disk fills in b, and c has only one node
    interval: 1m
    input_series:
      - {series: 'paxos_voters_spare{cluster="a",node="1"}', values: '1x4 0x5'}
      - {series: 'paxos_voters_spare{cluster="a",node="2"}', values: '1x4 0x5'}
      - {series: 'paxos_voters_spare{cluster="b",node="1"}', values: '1x4 0x5'}
      - {series: 'paxos_storage_short{cluster="b",node="1"}', values: '0x4 1x5'}
      - {series: 'paxos_voters_spare{cluster="b",node="2"}', values: '1x10'}
      - {series: 'paxos_voters_spare{cluster="c",node="1"}', values: '0x10'}
    alert_rule_test:
      - {alertname: PaxosNoSpareVoter, eval_time: 6m, exp_alerts: []}
      - alertname: PaxosNoSpareVoter
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Cluster a stops if one more voter fails"
              runbook: docs/operate/runbook.md#paxosnosparevoter
          - exp_labels: {severity: warning, cluster: "b"}
            exp_annotations:
              summary: "Cluster b stops if one more voter fails"
              runbook: docs/operate/runbook.md#paxosnosparevoter

  - name: the leader changes every minute
    interval: 1m
    input_series:
      - {series: 'paxos_leader_changes_total{cluster="a",node="1"}', values: '0x19 1+1x10'}
    alert_rule_test:
      - {alertname: PaxosLeaderChangesOften, eval_time: 22m, exp_alerts: []}
      - alertname: PaxosLeaderChangesOften
        eval_time: 26m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Cluster a has changed its leader more than four times in 15 minutes"
              runbook: docs/operate/runbook.md#paxosleaderchangesoften

  - name: one of two disks is slow
    interval: 1m
    input_series:
      - {series: 'paxos_log_sync_seconds_bucket{cluster="a",node="1",le="0.05"}', values: '0+50x20'}
      - {series: 'paxos_log_sync_seconds_bucket{cluster="a",node="1",le="0.5"}', values: '0+100x20'}
      - {series: 'paxos_log_sync_seconds_bucket{cluster="a",node="1",le="+Inf"}', values: '0+100x20'}
      - {series: 'paxos_log_sync_seconds_bucket{cluster="a",node="2",le="0.05"}', values: '0+100x20'}
      - {series: 'paxos_log_sync_seconds_bucket{cluster="a",node="2",le="+Inf"}', values: '0+100x20'}
    alert_rule_test:
      - {alertname: PaxosSlowDisk, eval_time: 9m, exp_alerts: []}
      - alertname: PaxosSlowDisk
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a needs more than 0.1 s for a sync"
              runbook: docs/operate/runbook.md#paxosslowdisk

  - name: many proposals fail in a, and few in b
    interval: 1m
    input_series:
      - {series: 'paxos_proposals_seconds_count{cluster="a",node="1",outcome="success"}', values: '0+1000x10'}
      - {series: 'paxos_proposals_seconds_count{cluster="a",node="1",outcome="rejected"}', values: '0+20x10'}
      - {series: 'paxos_proposals_seconds_count{cluster="b",node="1",outcome="success"}', values: '0+1000x10'}
      - {series: 'paxos_proposals_seconds_count{cluster="b",node="1",outcome="rejected"}', values: '0+5x10'}
    alert_rule_test:
      - {alertname: PaxosProposalsFail, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosProposalsFail
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "More than 1 % of the proposals in cluster a fail"
              runbook: docs/operate/runbook.md#paxosproposalsfail

  - name: a transaction stays in doubt in a; in b, only on a node that is cut off
    interval: 1m
    input_series:
      - {series: 'paxos_transactions_in_doubt_age_seconds{cluster="a",node="1"}', values: '0 30 0 10+60x5'}
      - {series: 'paxos_transactions_in_doubt_age_seconds{cluster="a",node="2"}', values: '0x8'}
      - {series: 'paxos_transactions_in_doubt_age_seconds{cluster="b",node="1"}', values: '0+60x8'}
      - {series: 'paxos_transactions_in_doubt_age_seconds{cluster="b",node="2"}', values: '0x8'}
      - {series: 'paxos_ready{cluster="a",node="1"}', values: '1x8'}
      - {series: 'paxos_ready{cluster="b",node="1"}', values: '0x8'}
    alert_rule_test:
      - {alertname: PaxosTransactionInDoubt, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosTransactionInDoubt
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "A transaction of cluster a has been in doubt for more than a minute"
              runbook: docs/operate/runbook.md#paxostransactionindoubt

  - name: a host with several groups is lost
    interval: 1m
    input_series:
      - {series: 'paxos_peer_connected{cluster="a",node="1",group="main",host_cluster="a",peer="3"}', values: '1x4 0x10'}
      - {series: 'paxos_peer_connected{cluster="a.x",node="1",group="x",host_cluster="a",peer="3"}', values: '1x4 0x10'}
      - {series: 'paxos_peer_connected{cluster="a.y",node="1",group="y",host_cluster="a",peer="3"}', values: '1x4 0x10'}
      - {series: 'paxos_voters_spare{cluster="a.x",node="1",group="x",host_cluster="a"}', values: '1x4 0x10'}
      - {series: 'paxos_voters_spare{cluster="a.x",node="2",group="x",host_cluster="a"}', values: '1x4 0x10'}
      - {series: 'paxos_voters_spare{cluster="a.y",node="1",group="y",host_cluster="a"}', values: '1x4 0x10'}
      - {series: 'paxos_voters_spare{cluster="a.y",node="2",group="y",host_cluster="a"}', values: '1x4 0x10'}
    alert_rule_test:
      - alertname: PaxosMemberUnreachable
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", peer: "3"}
            exp_annotations:
              summary: "No node of cluster a has reached node 3 for 5 minutes"
              runbook: docs/operate/runbook.md#paxosmemberunreachable
      - alertname: PaxosNoSpareVoter
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Cluster a stops if one more voter fails"
              runbook: docs/operate/runbook.md#paxosnosparevoter

  - name: hosts without a main group lose their quorum, and then vanish
    interval: 1m
    input_series:
      - {series: 'paxos_ready{cluster="a.x",node="1",group="x",host_cluster="a"}', values: '1x4 0x9 stale'}
      - {series: 'paxos_ready{cluster="a.y",node="1",group="y",host_cluster="a"}', values: '1x4 0x9 stale'}
      - {series: 'paxos_groups{cluster="a",node="1"}', values: '2x14 stale'}
      - {series: 'paxos_groups_ready{cluster="a",node="1"}', values: '2x4 0x9 stale'}
    alert_rule_test:
      - {alertname: PaxosNoNodeReady, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosNoNodeReady
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a"}
            exp_annotations:
              summary: "Cluster a answers no commands"
              runbook: docs/operate/runbook.md#paxosnonodeready
      - {alertname: PaxosGroupNotReady, eval_time: 12m, exp_alerts: []}
      - alertname: PaxosNodeNotReady
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a has not been ready for 5 minutes"
              runbook: docs/operate/runbook.md#paxosnodenotready
      - alertname: PaxosNoNodeReady
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a"}
            exp_annotations:
              summary: "Cluster a answers no commands"
              runbook: docs/operate/runbook.md#paxosnonodeready

  - name: a group stops on two hosts
    interval: 1m
    input_series:
      - {series: 'paxos_live{cluster="a.x",node="1",group="x",host_cluster="a"}', values: '1x4 0x10'}
      - {series: 'paxos_live{cluster="a.x",node="2",group="x",host_cluster="a"}', values: '1x4 0x10'}
      - {series: 'paxos_ready{cluster="a.x",node="1",group="x",host_cluster="a"}', values: '1x4 0x10'}
      - {series: 'paxos_ready{cluster="a.x",node="2",group="x",host_cluster="a"}', values: '1x4 0x10'}
      - {series: 'paxos_ready{cluster="a.x",node="3",group="x",host_cluster="a"}', values: '1x4 0x10'}
      - {series: 'paxos_peer_connected{cluster="a.x",node="3",group="x",host_cluster="a",peer="1"}', values: '1x4 0x10'}
      - {series: 'paxos_voters_spare{cluster="a.x",node="1",group="x",host_cluster="a"}', values: '1x4 0x10'}
      - {series: 'paxos_voters_spare{cluster="a.x",node="3",group="x",host_cluster="a"}', values: '1x4 0x10'}
      - {series: 'paxos_groups{cluster="a",node="1"}', values: '2x15'}
      - {series: 'paxos_groups_live{cluster="a",node="1"}', values: '2x4 1x10'}
      - {series: 'paxos_groups_ready{cluster="a",node="1"}', values: '2x4 1x10'}
    alert_rule_test:
      - {alertname: PaxosGroupStopped, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosGroupStopped
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a", group: "x"}
            exp_annotations:
              summary: "Group x of cluster a has stopped or is blocked on a host"
              runbook: docs/operate/runbook.md#paxosgroupstopped
      - {alertname: PaxosNodeStopped, eval_time: 12m, exp_alerts: []}
      - {alertname: PaxosNodeNotReady, eval_time: 12m, exp_alerts: []}
      - {alertname: PaxosNoNodeReady, eval_time: 12m, exp_alerts: []}
      - {alertname: PaxosGroupNotReady, eval_time: 12m, exp_alerts: []}
      - {alertname: PaxosMemberUnreachable, eval_time: 12m, exp_alerts: []}
      - {alertname: PaxosNoSpareVoter, eval_time: 12m, exp_alerts: []}

  - name: all groups of a host stop
    interval: 1m
    input_series:
      - {series: 'paxos_live{cluster="a",node="1",group="main",host_cluster="a"}', values: '0x5'}
      - {series: 'paxos_live{cluster="a.x",node="1",group="x",host_cluster="a"}', values: '0x5'}
      - {series: 'paxos_live{cluster="a.y",node="1",group="y",host_cluster="a"}', values: '0x5'}
      - {series: 'paxos_groups{cluster="a",node="1"}', values: '3x5'}
      - {series: 'paxos_groups_live{cluster="a",node="1"}', values: '0x5'}
    alert_rule_test:
      - {alertname: PaxosGroupStopped, eval_time: 3m, exp_alerts: []}
      - alertname: PaxosNodeStopped
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a has stopped or is blocked"
              runbook: docs/operate/runbook.md#paxosnodestopped

  - name: many groups of a host stop
    interval: 1m
    input_series:
      - {series: 'paxos_live{cluster="a.x",node="1",group="x",host_cluster="a"}', values: '0x5'}
      - {series: 'paxos_groups{cluster="a",node="1"}', values: '256x5'}
      - {series: 'paxos_groups_live{cluster="a",node="1"}', values: '128x5'}
    alert_rule_test:
      - {alertname: PaxosGroupStopped, eval_time: 3m, exp_alerts: []}
      - alertname: PaxosNodeStopped
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a has stopped or is blocked"
              runbook: docs/operate/runbook.md#paxosnodestopped

  - name: the main group stops
    interval: 1m
    input_series:
      - {series: 'paxos_live{cluster="a",node="1",group="main",host_cluster="a"}', values: '0x5'}
      - {series: 'paxos_groups{cluster="a",node="1"}', values: '2x5'}
      - {series: 'paxos_groups_live{cluster="a",node="1"}', values: '1x5'}
    alert_rule_test:
      - {alertname: PaxosGroupStopped, eval_time: 3m, exp_alerts: []}
      - alertname: PaxosNodeStopped
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a has stopped or is blocked"
              runbook: docs/operate/runbook.md#paxosnodestopped

  - name: one group has no leader
    interval: 1m
    input_series:
      - {series: 'paxos_ready{cluster="a.x",node="1",group="x",host_cluster="a"}', values: '1x4 0x10'}
      - {series: 'paxos_ready{cluster="a.x",node="2",group="x",host_cluster="a"}', values: '1x4 0x10'}
      - {series: 'paxos_ready{cluster="a.y",node="1",group="y",host_cluster="a"}', values: '1x15'}
      - {series: 'paxos_ready{cluster="a.y",node="2",group="y",host_cluster="a"}', values: '0x15'}
      - {series: 'paxos_groups_ready{cluster="a",node="1"}', values: '2x4 1x10'}
    alert_rule_test:
      - {alertname: PaxosGroupNotReady, eval_time: 6m, exp_alerts: []}
      - alertname: PaxosGroupNotReady
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a", group: "x"}
            exp_annotations:
              summary: "Group x of cluster a answers no commands"
              runbook: docs/operate/runbook.md#paxosgroupnotready

  - name: the disk of a host fills and damages records, and its leaders change
    interval: 1m
    input_series:
      - {series: 'paxos_storage_short{cluster="a",node="1",group="main",host_cluster="a"}', values: '1x10'}
      - {series: 'paxos_storage_short{cluster="a.x",node="1",group="x",host_cluster="a"}', values: '1x10'}
      - {series: 'paxos_log_damaged_records_total{cluster="a",node="1",group="main",host_cluster="a"}', values: '1x10'}
      - {series: 'paxos_log_damaged_records_total{cluster="a.x",node="1",group="x",host_cluster="a"}', values: '1x10'}
      - {series: 'paxos_leader_changes_total{cluster="a",node="1",group="main",host_cluster="a"}', values: '0+1x10'}
      - {series: 'paxos_leader_changes_total{cluster="a.x",node="1",group="x",host_cluster="a"}', values: '0+1x10'}
    alert_rule_test:
      - alertname: PaxosStorageShort
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a rejects commands for lack of disk space or file descriptors"
              runbook: docs/operate/runbook.md#paxosstorageshort
      - alertname: PaxosLogDamaged
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a has found damaged records in its log"
              runbook: docs/operate/runbook.md#paxoslogdamaged
      - alertname: PaxosLeaderChangesOften
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Cluster a has changed its leader more than four times in 15 minutes"
              runbook: docs/operate/runbook.md#paxosleaderchangesoften

  - name: two groups of a host have the warning COMMAND_HANGS, and another node has a different one
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="COMMAND_HANGS"}', values: '1x3 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="1",group="x",host_cluster="a",code="COMMAND_HANGS"}', values: '1x3 0x5'}
      - {series: 'paxos_warning{cluster="b",node="1",code="COMMAND_HANGS"}', values: '0x9'}
      - {series: 'paxos_warning{cluster="b",node="1",code="OPTIONS"}', values: '1x9'}
    alert_rule_test:
      - {alertname: PaxosCommandHangs, eval_time: 0m, exp_alerts: []}
      - alertname: PaxosCommandHangs
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a does not return from a command"
              runbook: docs/operate/runbook.md#paxoscommandhangs
      - {alertname: PaxosCommandHangs, eval_time: 5m, exp_alerts: []}

  - name: a group of a host sheds load half of the time, and another node does so once
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a.x",node="1",group="x",host_cluster="a",code="OVERLOADED"}', values: '0x5 1 0 1 0 1 0 1 0 1 0x9'}
      - {series: 'paxos_warning{cluster="b",node="1",code="OVERLOADED"}', values: '0x9 1 0x12'}
    alert_rule_test:
      - {alertname: PaxosOverloaded, eval_time: 7m, exp_alerts: []}
      - alertname: PaxosOverloaded
        eval_time: 14m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a is offered more than it can finish, and rejects the excess"
              runbook: docs/operate/runbook.md#paxosoverloaded
      - {alertname: PaxosOverloaded, eval_time: 20m, exp_alerts: []}

  - name: a slow leader stays, and another one hands over at once
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a.x",node="1",group="x",host_cluster="a",code="SLOW_LEADER"}', values: '0x5 1x9 0x9'}
      - {series: 'paxos_warning{cluster="b",node="1",code="SLOW_LEADER"}', values: '0x9 1 0x14'}
    alert_rule_test:
      - {alertname: PaxosSlowLeader, eval_time: 7m, exp_alerts: []}
      - alertname: PaxosSlowLeader
        eval_time: 14m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a leads, although another member would be much quicker"
              runbook: docs/operate/runbook.md#paxosslowleader
      - {alertname: PaxosSlowLeader, eval_time: 22m, exp_alerts: []}

  - name: two groups of a host have the warning SNAPSHOT_FAILED, and another node has a different one
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="SNAPSHOT_FAILED"}', values: '1x17 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="1",group="x",host_cluster="a",code="SNAPSHOT_FAILED"}', values: '1x17 0x5'}
      - {series: 'paxos_warning{cluster="b",node="1",code="SNAPSHOT_FAILED"}', values: '0x23'}
      - {series: 'paxos_warning{cluster="b",node="1",code="OPTIONS"}', values: '1x23'}
    alert_rule_test:
      - {alertname: PaxosSnapshotFails, eval_time: 14m, exp_alerts: []}
      - alertname: PaxosSnapshotFails
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a cannot take a snapshot, so its log grows"
              runbook: docs/operate/runbook.md#paxossnapshotfails
      - {alertname: PaxosSnapshotFails, eval_time: 19m, exp_alerts: []}

  - name: a node cannot erase for more than an hour, and another one only for a while
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",code="NOT_ERASED"}', values: '1x62 0x5'}
      - {series: 'paxos_warning{cluster="b",node="1",code="NOT_ERASED"}', values: '1x30 0x37'}
    alert_rule_test:
      - {alertname: PaxosNotErased, eval_time: 59m, exp_alerts: []}
      - alertname: PaxosNotErased
        eval_time: 61m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a cannot erase deleted data"
              runbook: docs/operate/runbook.md#paxosnoterased
      - {alertname: PaxosNotErased, eval_time: 64m, exp_alerts: []}

  - name: two groups have the warning STATE_DISPUTED for a while
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="STATE_DISPUTED"}', values: '1x3 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="2",group="x",host_cluster="a",code="STATE_DISPUTED"}', values: '1x3 0x5'}
    alert_rule_test:
      - {alertname: PaxosStateDisputed, eval_time: 0m, exp_alerts: []}
      - alertname: PaxosStateDisputed
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a"}
            exp_annotations:
              summary: "Cluster a serves no requests, because its replicas have different states"
              runbook: docs/operate/runbook.md#paxosstatedisputed
      - {alertname: PaxosStateDisputed, eval_time: 7m, exp_alerts: []}

  - name: two groups have the warning LARGE_STATE for a while
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="LARGE_STATE"}', values: '1x7 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="1",group="x",host_cluster="a",code="LARGE_STATE"}', values: '1x7 0x5'}
    alert_rule_test:
      - {alertname: PaxosLargeState, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosLargeState
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a has tables that may fill its heap"
              runbook: docs/operate/runbook.md#paxoslargestate
      - {alertname: PaxosLargeState, eval_time: 11m, exp_alerts: []}

  - name: two groups have the warning STATE_FULL for a while
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="STATE_FULL"}', values: '1x3 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="2",group="x",host_cluster="a",code="STATE_FULL"}', values: '1x3 0x5'}
    alert_rule_test:
      - {alertname: PaxosStateFull, eval_time: 0m, exp_alerts: []}
      - alertname: PaxosStateFull
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: "a"}
            exp_annotations:
              summary: "Cluster a rejects the commands that add to its tables"
              runbook: docs/operate/runbook.md#paxosstatefull
      - {alertname: PaxosStateFull, eval_time: 7m, exp_alerts: []}

  - name: two groups have the warning MIGRATION_STALLED for a while
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="MIGRATION_STALLED"}', values: '1x7 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="2",group="x",host_cluster="a",code="MIGRATION_STALLED"}', values: '1x7 0x5'}
    alert_rule_test:
      - {alertname: PaxosMigrationStalled, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosMigrationStalled
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Cluster a does not get on with a migration"
              runbook: docs/operate/runbook.md#paxosmigrationstalled
      - {alertname: PaxosMigrationStalled, eval_time: 11m, exp_alerts: []}

  - name: two groups have the warning TIMERS_OVERDUE for a while
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="TIMERS_OVERDUE"}', values: '1x7 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="2",group="x",host_cluster="a",code="TIMERS_OVERDUE"}', values: '1x7 0x5'}
    alert_rule_test:
      - {alertname: PaxosTimersOverdue, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosTimersOverdue
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Cluster a fires its timers late"
              runbook: docs/operate/runbook.md#paxostimersoverdue
      - {alertname: PaxosTimersOverdue, eval_time: 11m, exp_alerts: []}

  - name: a timer stalls for long, and one of another cluster only briefly
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a.x",node="2",group="x",host_cluster="a",code="TIMER_STALLED"}', values: '1x6 0x5'}
      - {series: 'paxos_warning{cluster="b",node="1",code="TIMER_STALLED"}', values: '0x4 1x1 0x5'}
    alert_rule_test:
      - {alertname: PaxosTimerStalled, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosTimerStalled
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Cluster a has a timer that does not advance"
              runbook: docs/operate/runbook.md#paxostimerstalled
      - {alertname: PaxosTimerStalled, eval_time: 9m, exp_alerts: []}

  - name: two groups have the warning TIMERS_PARKED for a while
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="TIMERS_PARKED"}', values: '1x7 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="2",group="x",host_cluster="a",code="TIMERS_PARKED"}', values: '1x7 0x5'}
    alert_rule_test:
      - {alertname: PaxosTimersParked, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosTimersParked
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Cluster a has timers that no longer fire"
              runbook: docs/operate/runbook.md#paxostimersparked
      - {alertname: PaxosTimersParked, eval_time: 11m, exp_alerts: []}

  - name: two groups have the warning APPLY_FAILED for a while
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="APPLY_FAILED"}', values: '1x3 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="2",group="x",host_cluster="a",code="APPLY_FAILED"}', values: '1x3 0x5'}
    alert_rule_test:
      - {alertname: PaxosApplyFails, eval_time: 0m, exp_alerts: []}
      - alertname: PaxosApplyFails
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Cluster a has undone a failed command or handler in the last hour"
              runbook: docs/operate/runbook.md#paxosapplyfails
      - {alertname: PaxosApplyFails, eval_time: 7m, exp_alerts: []}

  - name: two groups have the warning DELIVERY_FAILED for a while
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="DELIVERY_FAILED"}', values: '1x7 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="2",group="x",host_cluster="a",code="DELIVERY_FAILED"}', values: '1x7 0x5'}
    alert_rule_test:
      - {alertname: PaxosDeliveryFails, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosDeliveryFails
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Cluster a cannot deliver the rows of an outbox"
              runbook: docs/operate/runbook.md#paxosdeliveryfails
      - {alertname: PaxosDeliveryFails, eval_time: 11m, exp_alerts: []}

  - name: two groups have the warning UNSAFE_STATE for a while
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="UNSAFE_STATE"}', values: '1x7 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="2",group="x",host_cluster="a",code="UNSAFE_STATE"}', values: '1x7 0x5'}
    alert_rule_test:
      - {alertname: PaxosUnsafeState, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosUnsafeState
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Cluster a has a state that may differ after a restart or between replicas"
              runbook: docs/operate/runbook.md#paxosunsafestate
      - {alertname: PaxosUnsafeState, eval_time: 11m, exp_alerts: []}

  - name: a unique index has old duplicates for a while, which is no unsafe state
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a.x",node="2",group="x",host_cluster="a",code="OLD_DUPLICATES"}', values: '1x7 0x5'}
    alert_rule_test:
      - {alertname: PaxosOldDuplicates, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosOldDuplicates
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Cluster a has duplicates from before an index was unique"
              runbook: docs/operate/runbook.md#paxosoldduplicates
      - {alertname: PaxosUnsafeState, eval_time: 6m, exp_alerts: []}
      - {alertname: PaxosOldDuplicates, eval_time: 11m, exp_alerts: []}

  - name: two groups have the warning SILENT_PEER for a while
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="SILENT_PEER"}', values: '1x7 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="2",group="x",host_cluster="a",code="SILENT_PEER"}', values: '1x7 0x5'}
    alert_rule_test:
      - {alertname: PaxosSilentPeer, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosSilentPeer
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Cluster a has a voter that is connected, but does not answer the leader"
              runbook: docs/operate/runbook.md#paxossilentpeer
      - {alertname: PaxosSilentPeer, eval_time: 11m, exp_alerts: []}

  - name: a voter lags for long, and one of another cluster only during a restore
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a.x",node="2",group="x",host_cluster="a",code="LAGGING_PEER"}', values: '1x12 0x5'}
      - {series: 'paxos_warning{cluster="b",node="1",code="LAGGING_PEER"}', values: '0x5 1x6 0x5'}
    alert_rule_test:
      - {alertname: PaxosLaggingPeer, eval_time: 9m, exp_alerts: []}
      - alertname: PaxosLaggingPeer
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Cluster a has a member that lags, and is not catching up"
              runbook: docs/operate/runbook.md#paxoslaggingpeer
      - {alertname: PaxosLaggingPeer, eval_time: 16m, exp_alerts: []}

  - name: a member paces for minutes, and one of another cluster only briefly
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a.x",node="2",group="x",host_cluster="a",code="WRITERS_PACED"}', values: '1x3 0x5'}
      - {series: 'paxos_warning{cluster="b",node="1",code="WRITERS_PACED"}', values: '0x1 1x1 0x5'}
    alert_rule_test:
      - {alertname: PaxosWritersPaced, eval_time: 1m, exp_alerts: []}
      - alertname: PaxosWritersPaced
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Cluster a slows its writers for a member"
              runbook: docs/operate/runbook.md#paxoswriterspaced
      - {alertname: PaxosWritersPaced, eval_time: 6m, exp_alerts: []}

  - name: two groups have the warning SKIP_REFUSED for a while
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="SKIP_REFUSED"}', values: '1x7 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="1",group="x",host_cluster="a",code="SKIP_REFUSED"}', values: '1x7 0x5'}
    alert_rule_test:
      - {alertname: PaxosSkipRefused, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosSkipRefused
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a refuses to skip a command"
              runbook: docs/operate/runbook.md#paxosskiprefused
      - {alertname: PaxosSkipRefused, eval_time: 11m, exp_alerts: []}

  - name: two groups have the warning SKIP_NOT_STORED for a while
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="SKIP_NOT_STORED"}', values: '1x17 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="1",group="x",host_cluster="a",code="SKIP_NOT_STORED"}', values: '1x17 0x5'}
    alert_rule_test:
      - {alertname: PaxosSkipNotStored, eval_time: 14m, exp_alerts: []}
      - alertname: PaxosSkipNotStored
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a has no snapshot that records a skipped command"
              runbook: docs/operate/runbook.md#paxosskipnotstored
      - {alertname: PaxosSkipNotStored, eval_time: 21m, exp_alerts: []}

  - name: two groups have the warning OPTIONS for a while
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="OPTIONS"}', values: '1x62 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="1",group="x",host_cluster="a",code="OPTIONS"}', values: '1x62 0x5'}
    alert_rule_test:
      - {alertname: PaxosUnsafeOptions, eval_time: 59m, exp_alerts: []}
      - alertname: PaxosUnsafeOptions
        eval_time: 61m
        exp_alerts:
          - exp_labels: {severity: info, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a runs with options that should be changed"
              runbook: docs/operate/runbook.md#paxosunsafeoptions
      - {alertname: PaxosUnsafeOptions, eval_time: 66m, exp_alerts: []}

  - name: two groups of a host have the warning NOT_COMPARED, and another node has a different one
    interval: 1m
    input_series:
      - {series: 'paxos_warning{cluster="a",node="1",group="main",host_cluster="a",code="NOT_COMPARED"}', values: '1x362 0x5'}
      - {series: 'paxos_warning{cluster="a.x",node="1",group="x",host_cluster="a",code="NOT_COMPARED"}', values: '1x362 0x5'}
      - {series: 'paxos_warning{cluster="b",node="1",code="NOT_COMPARED"}', values: '0x368'}
      - {series: 'paxos_warning{cluster="b",node="1",code="OPTIONS"}', values: '1x368'}
    alert_rule_test:
      - {alertname: PaxosNotCompared, eval_time: 359m, exp_alerts: []}
      - alertname: PaxosNotCompared
        eval_time: 361m
        exp_alerts:
          - exp_labels: {severity: info, cluster: "a", node: "1"}
            exp_annotations:
              summary: "Node 1 of cluster a has not been compared with a majority for 6 hours"
              runbook: docs/operate/runbook.md#paxosnotcompared
      - {alertname: PaxosNotCompared, eval_time: 364m, exp_alerts: []}

  - name: two leaders of a fleet grant an id each, and another fleet granted one long ago
    interval: 1m
    input_series:
      - {series: 'paxos_fleet_grants_total{cluster="a",node="1"}', values: '0x4 1x70'}
      - {series: 'paxos_fleet_grants_total{cluster="a",node="2"}', values: '0x4 1x70'}
      - {series: 'paxos_fleet_grants_total{cluster="b",node="1"}', values: '1x75'}
    alert_rule_test:
      - {alertname: PaxosIdGranted, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosIdGranted
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: "a"}
            exp_annotations:
              summary: "Fleet a has added or replaced a member in the last hour"
              runbook: docs/operate/runbook.md#paxosidgranted
      - {alertname: PaxosIdGranted, eval_time: 70m, exp_alerts: []}
