# Instances that watch the same cluster belong in one job, whose name contains "conclave". They then give one alert.
groups:
  - name: conclave
    rules:
      - alert: ConclaveDown
        expr: max without (instance, pod) (up{job=~".*conclave.*"}) == 0 or absent(up{job=~".*conclave.*"})
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: 'No instance of Conclave can be scraped'
      - alert: ConclaveNotConnected
        expr: max without (instance, pod) (conclave_connected) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'No NATS server responds to Conclave'
      - alert: ConclaveStateFailing
        expr: conclave_state_failing == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: 'Conclave cannot write its state folder'
      - alert: ConclaveWebhookFailing
        expr: conclave_webhook_failing == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'Conclave cannot deliver to its webhook'
      - alert: ConclaveSeriesLimit
        expr: max without (instance, pod) (conclave_omitted_assets) > 0
        for: 15m
        labels: { severity: info }
        annotations:
          summary: '{{ $value }} {{ $labels.kind }}s do not fit into --metrics-series'

  # The webhook reports the same incidents, with their evidence. Page on one or the other.
  - name: conclave-incidents
    rules:
      - alert: NatsCriticalIncident
        expr: max without (instance, pod, state) (conclave_incidents{severity="P1", state=~"open|acknowledged"}) > 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: 'A P1 incident is open: {{ $labels.code }}'
      - alert: NatsIncident
        expr: max without (instance, pod, state) (conclave_incidents{severity="P2", state=~"open|acknowledged"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'A P2 incident is open: {{ $labels.code }}'

  # These need --metrics-series, and know nothing of mutes.
  - name: conclave-assets
    rules:
      - alert: NatsReplicaLagging
        expr: min without (instance, pod) (conclave_stream_replica_lag_messages) > 1000
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'The replica of {{ $labels.stream }} on {{ $labels.server }} is {{ $value }} messages behind'
      - alert: NatsBacklogGrowing
        expr: max without (instance, pod) (conclave_consumer_unprocessed_messages > 1000 and deriv(conclave_consumer_unprocessed_messages[10m]) > 0)
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: 'The backlog of {{ $labels.stream }} > {{ $labels.consumer }} keeps growing'
      - alert: NatsMessagesRemovedUnread
        expr: max without (instance, pod) (increase(conclave_consumer_removed_unread_total[10m])) > 0
        labels: { severity: warning }
        annotations:
          summary: 'Messages of {{ $labels.stream }} were removed before {{ $labels.consumer }} got them'
