# Prometheus alert rules for Supervised. They assume one job for each cluster.
# The annotation "manual" names the section of the manual that says what to do.
# They use the default names of the metrics, which are the same with Micrometer and with the exporters of OpenTelemetry.
# After changing a threshold, adapt alerts-test.yml, and run "promtool test rules alerts-test.yml".
groups:
  - name: supervised
    rules:
      - alert: SupervisedClusterDown
        expr: |
          max by (job) (max_over_time(supervised_node_count[1d]))
            unless max by (job) (supervised_node_count)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: No node of {{ $labels.job }} reports as a member.
          manual: docs/operations/monitoring.md#supervisedclusterdown

      # The value is not compared, because a failing store with an empty backlog affects 0 entries.
      - alert: SupervisedCriticalProblem
        expr: |
          max by (job, supervised_problem_kind) (supervised_problem_affected{supervised_problem_kind=~
            "no-quorum|state-unavailable|store-failing|store-lost-rows|store-second-cluster|database-not-shared"})
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.job }} has the problem {{ $labels.supervised_problem_kind }}.'
          manual: docs/operations/monitoring.md#supervisedcriticalproblem

      # Covers every kind that has no other alert. A repaired rollback is listed for only five minutes.
      - alert: SupervisedProblem
        expr: |
          max by (job, supervised_problem_kind) (supervised_problem_affected{supervised_problem_kind!~
            "no-quorum|state-unavailable|store-failing|store-lost-rows|store-second-cluster|database-not-shared|delivery-parked|queue-stalled"})
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }} has the problem {{ $labels.supervised_problem_kind }}.'
          manual: docs/operations/monitoring.md#supervisedproblem

      # The percentile needs a bucket that ends at 0.5 s. The default buckets of OpenTelemetry before 1.32 put that of fast writes at 4.95 s.
      - alert: SupervisedStoreSlow
        expr: |
          sum by (job, instance) (rate(supervised_store_write_duration_seconds_sum[5m]))
            / sum by (job, instance) (rate(supervised_store_write_duration_seconds_count[5m])) > 0.5
          or
          histogram_quantile(0.99,
            sum by (job, instance, le) (rate(supervised_store_write_duration_seconds_bucket[5m]))) > 0.5
            and on (job, instance) supervised_store_write_duration_seconds_bucket{le="0.5"}
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The store writes of {{ $labels.instance }} take over 500 ms, on average or in more than 1% of cases.
          manual: docs/operations/monitoring.md#supervisedstoreslow

      - alert: SupervisedStoreBacklog
        expr: max by (job, instance) (supervised_store_backlog) > 1000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has {{ $value }} entries that are not stored.'
          manual: docs/operations/monitoring.md#supervisedstorebacklog

      - alert: SupervisedRemindersLate
        expr: |
          histogram_quantile(0.99,
            sum by (job, supervised_bean, le) (rate(supervised_reminder_lateness_seconds_bucket[5m]))) > 30
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: More than 1% of the reminders of {{ $labels.supervised_bean }} are over 30 s late.
          manual: docs/operations/monitoring.md#supervisedreminderslate

      - alert: SupervisedDeliveriesParked
        expr: sum by (job) (supervised_delivery_parked) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }} has {{ $value }} parked reminders or messages.'
          manual: docs/operations/monitoring.md#superviseddeliveriesparked

      # The wait of the oldest job cannot tell a stalled queue from one that is paused, or that works off a backlog.
      - alert: SupervisedQueueStalled
        expr: max by (job) (supervised_problem_affected{supervised_problem_kind="queue-stalled"}) > 0
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: Jobs wait in a queue of {{ $labels.job }}, but none starts.
          manual: docs/operations/monitoring.md#supervisedqueuestalled

      - alert: SupervisedChildrenCrashing
        expr: sum by (job, supervised_bean) (increase(supervised_child_crashes_total[5m])) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Children of {{ $labels.supervised_bean }} keep crashing.
          manual: docs/operations/monitoring.md#supervisedchildrencrashing

      - alert: SupervisedBackupOverdue
        expr: min by (job) (supervised_backup_age_seconds) > 26 * 3600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The last backup of {{ $labels.job }} is more than 26 hours old.
          manual: docs/operations/monitoring.md#supervisedbackupoverdue

      # Only a node with a store reports a backlog.
      - alert: SupervisedBackupMissing
        expr: count by (job) (supervised_store_backlog) unless count by (job) (supervised_backup_age_seconds)
        for: 26h
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }} has a store, but no backup.'
          manual: docs/operations/monitoring.md#supervisedbackupmissing
