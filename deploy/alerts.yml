# Alert rules for Prometheus. Each has a section in ../docs/operate/runbook.md, and a test in alerts-test.yml.
#
# The series of a host's groups have the labels group and host_cluster. Rules copy host_cluster to cluster, so that a
# cause fires one alert however many groups it affects. They leave a stopped group to PaxosGroupStopped.
groups:
  - name: paxos
    rules:
      # A node that is gone has no metrics. So the rule remembers each cluster: for a day by its metrics, which also
      # outlasts a restart of Prometheus, and after that by the alert itself. Replace RETIRED with the clusters to
      # forget, as in "old|older".
      - alert: PaxosNoNodeReady
        expr: >-
          (
            group by (cluster) (last_over_time(paxos_ready{group="", cluster!~"RETIRED"}[1d]))
            or group by (cluster) (last_over_time(paxos_groups{cluster!~"RETIRED"}[1d]))
            or group by (cluster) (ALERTS{alertname="PaxosNoNodeReady", cluster!~"RETIRED"})
          )
          unless on (cluster) (paxos_ready{group=""} == 1 or paxos_groups_ready > 0)
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "Cluster {{ $labels.cluster }} answers no commands"
          runbook: docs/operate/runbook.md#paxosnonodeready

      - alert: PaxosNoMetrics
        expr: absent(paxos_ready)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Prometheus has no metrics of any node"
          runbook: docs/operate/runbook.md#paxosnometrics

      - alert: PaxosMemberUnreachable
        expr: >-
          min by (cluster, peer) (label_replace(
            max by (cluster, host_cluster, group, peer) (paxos_peer_connected)
            unless on (cluster) paxos_live{group!=""} == 0,
            "cluster", "$1", "host_cluster", "(.+)")) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "No node of cluster {{ $labels.cluster }} has reached node {{ $labels.peer }} for 5 minutes"
          runbook: docs/operate/runbook.md#paxosmemberunreachable

      - alert: PaxosNodeStopped
        expr: >-
          paxos_live{group=""} == 0
          or max without (group, host_cluster) (paxos_live{group="main"}) == 0
          or paxos_groups - paxos_groups_live > 10
          or paxos_groups_live == 0 and paxos_groups > 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "Node {{ $labels.node }} of cluster {{ $labels.cluster }} has stopped or is blocked"
          runbook: docs/operate/runbook.md#paxosnodestopped

      # If all groups of a host have stopped, or more than ten, PaxosNodeStopped fires instead.
      - alert: PaxosGroupStopped
        expr: >-
          group by (cluster, group) (
            label_replace(paxos_live{group!~"|main"} == 0, "cluster", "$1", "host_cluster", "(.+)")
            unless on (cluster, node) (paxos_groups - paxos_groups_live > 10 or paxos_groups_live == 0 and paxos_groups > 1)
          )
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "Group {{ $labels.group }} of cluster {{ $labels.cluster }} has stopped or is blocked on a host"
          runbook: docs/operate/runbook.md#paxosgroupstopped

      # The wait outlasts the start of a host with many groups.
      - alert: PaxosGroupNotReady
        expr: >-
          group by (cluster, group) (label_replace(
            max by (cluster, host_cluster, group) (paxos_ready{group!=""}) == 0 unless on (cluster) paxos_live == 0,
            "cluster", "$1", "host_cluster", "(.+)"))
          and on (cluster) paxos_groups_ready > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Group {{ $labels.group }} of cluster {{ $labels.cluster }} answers no commands"
          runbook: docs/operate/runbook.md#paxosgroupnotready

      - alert: PaxosStorageShort
        expr: max without (group, host_cluster) (label_replace(paxos_storage_short, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "Node {{ $labels.node }} of cluster {{ $labels.cluster }} rejects commands for lack of disk space or file descriptors"
          runbook: docs/operate/runbook.md#paxosstorageshort

      - alert: PaxosNodeNotReady
        expr: >-
          max without (group, host_cluster) (label_replace(
            paxos_ready == 0 unless on (cluster) paxos_live{group!=""} == 0,
            "cluster", "$1", "host_cluster", "(.+)"))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} of cluster {{ $labels.cluster }} has not been ready for 5 minutes"
          runbook: docs/operate/runbook.md#paxosnodenotready

      - alert: PaxosNoSpareVoter
        expr: >-
          max by (cluster) (label_replace(
            (
              max by (cluster, host_cluster, group) (paxos_voters_spare) == 0
              and count by (cluster, host_cluster, group) (paxos_voters_spare) > 1
              or min by (cluster, host_cluster, group) (paxos_voters_spare and paxos_storage_short == 1) == 0
            ) unless on (cluster) paxos_live{group!=""} == 0,
            "cluster", "$1", "host_cluster", "(.+)"))
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }} stops if one more voter fails"
          runbook: docs/operate/runbook.md#paxosnosparevoter

      # A restart of the leader resets its count, so this is a notice and no record; the log has every grant.
      - alert: PaxosIdGranted
        expr: sum by (cluster) (increase(paxos_fleet_grants_total[1h])) > 0
        labels:
          severity: warning
        annotations:
          summary: "Fleet {{ $labels.cluster }} has added or replaced a member in the last hour"
          runbook: docs/operate/runbook.md#paxosidgranted

      - alert: PaxosLeaderChangesOften
        expr: >-
          max by (cluster) (
            label_replace(increase(paxos_leader_changes_total[15m]), "cluster", "$1", "host_cluster", "(.+)")) > 4
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }} has changed its leader more than four times in 15 minutes"
          runbook: docs/operate/runbook.md#paxosleaderchangesoften

      - alert: PaxosSlowDisk
        expr: histogram_quantile(0.99, sum by (cluster, node, le) (rate(paxos_log_sync_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} of cluster {{ $labels.cluster }} needs more than 0.1 s for a sync"
          runbook: docs/operate/runbook.md#paxosslowdisk

      - alert: PaxosLogDamaged
        expr: >-
          sum without (group, host_cluster) (
            label_replace(paxos_log_damaged_records_total, "cluster", "$1", "host_cluster", "(.+)")) > 0
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} of cluster {{ $labels.cluster }} has found damaged records in its log"
          runbook: docs/operate/runbook.md#paxoslogdamaged

      - alert: PaxosCommandHangs
        expr: >-
          max without (group, host_cluster, code) (
            label_replace(paxos_warning{code="COMMAND_HANGS"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Node {{ $labels.node }} of cluster {{ $labels.cluster }} does not return from a command"
          runbook: docs/operate/runbook.md#paxoscommandhangs

      - alert: PaxosSnapshotFails
        expr: >-
          max without (group, host_cluster, code) (
            label_replace(paxos_warning{code="SNAPSHOT_FAILED"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} of cluster {{ $labels.cluster }} cannot take a snapshot, so its log grows"
          runbook: docs/operate/runbook.md#paxossnapshotfails

      - alert: PaxosNotErased
        expr: >-
          max without (group, host_cluster, code) (
            label_replace(paxos_warning{code="NOT_ERASED"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} of cluster {{ $labels.cluster }} cannot erase deleted data"
          runbook: docs/operate/runbook.md#paxosnoterased

      # The warning lasts a second, so the share of samples is the share of the time.
      - alert: PaxosOverloaded
        expr: >-
          max without (group, host_cluster, code) (
            label_replace(avg_over_time(paxos_warning{code="OVERLOADED"}[5m]), "cluster", "$1", "host_cluster", "(.+)")) > 0.25
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} of cluster {{ $labels.cluster }} is offered more than it can finish, and rejects the excess"
          runbook: docs/operate/runbook.md#paxosoverloaded

      # A slow leader usually hands over within seconds, so this one cannot, or has to wait.
      - alert: PaxosSlowLeader
        expr: >-
          max without (group, host_cluster, code) (
            label_replace(avg_over_time(paxos_warning{code="SLOW_LEADER"}[5m]), "cluster", "$1", "host_cluster", "(.+)")) > 0.5
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} of cluster {{ $labels.cluster }} leads, although another member would be much quicker"
          runbook: docs/operate/runbook.md#paxosslowleader

      # Normal during a deployment, and for a while after it if the cluster is quiet.
      - alert: PaxosNotCompared
        expr: >-
          max without (group, host_cluster, code) (
            label_replace(paxos_warning{code="NOT_COMPARED"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 6h
        labels:
          severity: info
        annotations:
          summary: "Node {{ $labels.node }} of cluster {{ $labels.cluster }} has not been compared with a majority for 6 hours"
          runbook: docs/operate/runbook.md#paxosnotcompared

      - alert: PaxosStateDisputed
        expr: >-
          max by (cluster) (
            label_replace(paxos_warning{code="STATE_DISPUTED"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Cluster {{ $labels.cluster }} serves no requests, because its replicas have different states"
          runbook: docs/operate/runbook.md#paxosstatedisputed

      - alert: PaxosLargeState
        expr: >-
          max without (group, host_cluster, code) (
            label_replace(paxos_warning{code="LARGE_STATE"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} of cluster {{ $labels.cluster }} has tables that may fill its heap"
          runbook: docs/operate/runbook.md#paxoslargestate

      # The warning comes and goes while commands add and remove rows at the limit.
      - alert: PaxosStateFull
        expr: >-
          max by (cluster) (
            label_replace(max_over_time(paxos_warning{code="STATE_FULL"}[2m]), "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Cluster {{ $labels.cluster }} rejects the commands that add to its tables"
          runbook: docs/operate/runbook.md#paxosstatefull

      - alert: PaxosMigrationStalled
        expr: >-
          max by (cluster) (
            label_replace(paxos_warning{code="MIGRATION_STALLED"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }} does not get on with a migration"
          runbook: docs/operate/runbook.md#paxosmigrationstalled

      - alert: PaxosTimersOverdue
        expr: >-
          max by (cluster) (
            label_replace(paxos_warning{code="TIMERS_OVERDUE"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }} fires its timers late"
          runbook: docs/operate/runbook.md#paxostimersoverdue

      - alert: PaxosTimerStalled
        expr: >-
          max by (cluster) (
            label_replace(paxos_warning{code="TIMER_STALLED"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }} has a timer that does not advance"
          runbook: docs/operate/runbook.md#paxostimerstalled

      - alert: PaxosTimersParked
        expr: >-
          max by (cluster) (
            label_replace(paxos_warning{code="TIMERS_PARKED"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }} has timers that no longer fire"
          runbook: docs/operate/runbook.md#paxostimersparked

      - alert: PaxosApplyFails
        expr: >-
          max by (cluster) (
            label_replace(paxos_warning{code="APPLY_FAILED"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }} has undone a failed command or handler in the last hour"
          runbook: docs/operate/runbook.md#paxosapplyfails

      - alert: PaxosDeliveryFails
        expr: >-
          max by (cluster) (
            label_replace(paxos_warning{code="DELIVERY_FAILED"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }} cannot deliver the rows of an outbox"
          runbook: docs/operate/runbook.md#paxosdeliveryfails

      - alert: PaxosUnsafeState
        expr: >-
          max by (cluster) (
            label_replace(paxos_warning{code="UNSAFE_STATE"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }} has a state that may differ after a restart or between replicas"
          runbook: docs/operate/runbook.md#paxosunsafestate

      - alert: PaxosOldDuplicates
        expr: >-
          max by (cluster) (
            label_replace(paxos_warning{code="OLD_DUPLICATES"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }} has duplicates from before an index was unique"
          runbook: docs/operate/runbook.md#paxosoldduplicates

      - alert: PaxosSilentPeer
        expr: >-
          max by (cluster) (
            label_replace(paxos_warning{code="SILENT_PEER"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }} has a voter that is connected, but does not answer the leader"
          runbook: docs/operate/runbook.md#paxossilentpeer

      # A restore of a large snapshot has this warning too, so the alert waits longer than most take.
      - alert: PaxosLaggingPeer
        expr: >-
          max by (cluster) (
            label_replace(paxos_warning{code="LAGGING_PEER"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }} has a member that lags, and is not catching up"
          runbook: docs/operate/runbook.md#paxoslaggingpeer

      - alert: PaxosWritersPaced
        expr: >-
          max by (cluster) (
            label_replace(paxos_warning{code="WRITERS_PACED"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }} slows its writers for a member"
          runbook: docs/operate/runbook.md#paxoswriterspaced

      - alert: PaxosSkipRefused
        expr: >-
          max without (group, host_cluster, code) (
            label_replace(paxos_warning{code="SKIP_REFUSED"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} of cluster {{ $labels.cluster }} refuses to skip a command"
          runbook: docs/operate/runbook.md#paxosskiprefused

      - alert: PaxosSkipNotStored
        expr: >-
          max without (group, host_cluster, code) (
            label_replace(paxos_warning{code="SKIP_NOT_STORED"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} of cluster {{ $labels.cluster }} has no snapshot that records a skipped command"
          runbook: docs/operate/runbook.md#paxosskipnotstored

      - alert: PaxosUnsafeOptions
        expr: >-
          max without (group, host_cluster, code) (
            label_replace(paxos_warning{code="OPTIONS"}, "cluster", "$1", "host_cluster", "(.+)")) == 1
        for: 1h
        labels:
          severity: info
        annotations:
          summary: "Node {{ $labels.node }} of cluster {{ $labels.cluster }} runs with options that should be changed"
          runbook: docs/operate/runbook.md#paxosunsafeoptions

      - alert: PaxosCertificateExpires
        expr: paxos_certificate_valid_seconds < 14 * 86400 or paxos_serve_certificate_valid_seconds < 14 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "A certificate of node {{ $labels.node }} of cluster {{ $labels.cluster }} expires in less than 14 days"
          runbook: docs/operate/runbook.md#paxoscertificateexpires

      - alert: PaxosProposalsFail
        expr: >
          sum by (cluster) (rate(paxos_proposals_seconds_count{outcome!="success"}[5m]))
          / sum by (cluster) (rate(paxos_proposals_seconds_count[5m])) > 0.01
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "More than 1 % of the proposals in cluster {{ $labels.cluster }} fail"
          runbook: docs/operate/runbook.md#paxosproposalsfail

      # A node that is cut off keeps showing the transactions that were just being committed.
      - alert: PaxosTransactionInDoubt
        expr: >
          max by (cluster) (paxos_transactions_in_doubt_age_seconds unless on (cluster, node) paxos_ready == 0) > 60
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "A transaction of cluster {{ $labels.cluster }} has been in doubt for more than a minute"
          runbook: docs/operate/runbook.md#paxostransactionindoubt
