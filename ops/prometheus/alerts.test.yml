# Each rule of alerts.yml fires for what it is there for, and none of them when all is well: promtool test rules alerts.test.yml
# The nodes lack `network_id`, as in 0.10. test/interop/prometheus.test.ts repeats each test with that label, in another job,
# and beside the healthy network of the first test.
rule_files:
  - alerts.yml
evaluation_interval: 1m

tests:
  - name: A healthy network wakes nobody
    interval: 1m
    input_series:
      - { series: 'up{job="psephos",instance="a"}', values: '1x180' }
      - { series: 'process_start_time_seconds{job="psephos",instance="a"}', values: '1000x180' }
      - { series: 'psephos_consensus_head_age_seconds{job="psephos",instance="a"}', values: '0.9x180' }
      - { series: 'psephos_consensus_head_age_limit_seconds{job="psephos",instance="a"}', values: '9x180' }
      - { series: 'psephos_consensus_validator_up{job="psephos",instance="a",validator="town"}', values: '1x180' }
      - { series: 'psephos_consensus_validators{job="psephos",instance="a"}', values: '4x180' }
      - { series: 'psephos_consensus_quorum{job="psephos",instance="a"}', values: '3x180' }
      - { series: 'psephos_consensus_missing_validators{job="psephos",instance="a"}', values: '0x110 1 0x68' }
      - { series: 'psephos_consensus_byzantine_validators{job="psephos",instance="a"}', values: '0x180' }
      - { series: 'psephos_consensus_validator_missed_blocks_total{job="psephos",instance="a",validator="town"}', values: '0x180' }
      - { series: 'psephos_consensus_blocks_total{job="psephos",instance="a"}', values: '0+600x180' }
      - { series: 'psephos_consensus_rounds_total{job="psephos",instance="a"}', values: '0+610x180' }
      - { series: 'psephos_network_peers{job="psephos",instance="a"}', values: '3x180' }
      - { series: 'psephos_sync_blocks_behind{job="psephos",instance="a"}', values: '0 1 0 0x178' }
      - { series: 'psephos_process_clock_offset_seconds{job="psephos",instance="a"}', values: '-0.01x180' }
      - { series: 'psephos_process_event_loop_lag_seconds{job="psephos",instance="a"}', values: '0.02 1 0.02x178' }
      - { series: 'psephos_queue_length{job="psephos",instance="a",queue="mailbox"}', values: '3x180' }
      - { series: 'psephos_queue_limit{job="psephos",instance="a",queue="mailbox"}', values: '4096x180' }
      - { series: 'psephos_verification_dropped_total{job="psephos",instance="a"}', values: '0x180' }
      - { series: 'psephos_verification_queue_length{job="psephos",instance="a"}', values: '90x180' }
      - { series: 'psephos_pool_transactions_total{job="psephos",instance="a",outcome="ballot-invalid"}', values: '0+1x180' }
      - { series: 'psephos_elections_waiting_for_trustees{job="psephos",instance="a"}', values: '1x20 0x160' }
      - { series: 'psephos_process_disk_free_bytes{job="psephos",instance="a"}', values: '50e9-1e5x180' }
      - { series: 'psephos_process_disk_bytes{job="psephos",instance="a"}', values: '99e9x180' }
      - { series: 'psephos_storage_write_seconds_bucket{job="psephos",instance="a",le="0.05"}', values: '0+60x180' }
      - { series: 'psephos_storage_write_seconds_bucket{job="psephos",instance="a",le="+Inf"}', values: '0+60x180' }
      - { series: 'psephos_consensus_height{job="psephos",instance="a"}', values: '0+600x180' }
      - { series: 'psephos_elections{job="psephos",instance="a",phase="open"}', values: '1x180' }
      - { series: 'psephos_failure_tolerance{job="psephos",instance="a",bound="at-most"}', values: '1x180' }
      - { series: 'psephos_health_situation{job="psephos",instance="a",code="low-tolerance"}', values: '0x180' }
      - { series: 'psephos_ballot_wait_seconds_count{job="psephos",instance="a",origin="client"}', values: '0+9000x180' }
      - { series: 'psephos_ballot_wait_seconds_bucket{job="psephos",instance="a",origin="client",le="2"}', values: '0+8990x180' }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertstate="firing"})', eval_time: 30m, exp_samples: [] }
      - { expr: 'count(ALERTS{alertstate="firing"})', eval_time: 2h, exp_samples: [] }

  - name: One validator of four is missing, then the network stands still
    interval: 1m
    input_series:
      - { series: 'psephos_consensus_validator_up{job="psephos",instance="a",validator="town"}', values: '1x5 0x30' }
      - { series: 'psephos_failure_tolerance{job="psephos",instance="a",bound="at-most"}', values: '1x5 0x14 -1x15' }
      - { series: 'psephos_health_situation{job="psephos",instance="a",code="low-tolerance"}', values: '0x5 1x14 0x15' }
      - { series: 'psephos_elections{job="psephos",instance="a",phase="open"}', values: '1x35' }
      - { series: 'psephos_consensus_head_age_seconds{job="psephos",instance="a"}', values: '1x20 60+60x14' }
      - { series: 'psephos_consensus_head_age_limit_seconds{job="psephos",instance="a"}', values: '9x35' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="PsephosValidatorDown"}', value: 1 }
          - { labels: '{alertname="PsephosNoSpareValidator"}', value: 1 }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="PsephosValidatorDown"}', value: 1 }
          - { labels: '{alertname="PsephosNetworkHalted"}', value: 1 }

  - name: One server links the others (job a), and a network of one has no tolerance (job b)
    interval: 1m
    input_series:
      - { series: 'psephos_failure_tolerance{job="a",instance="a",bound="at-most"}', values: '0x30' }
      - { series: 'psephos_health_situation{job="a",instance="a",code="low-tolerance"}', values: '1x30' }
      - { series: 'psephos_failure_tolerance{job="b",instance="b",bound="at-most"}', values: '0x30' }
      - { series: 'psephos_health_situation{job="b",instance="b",code="low-tolerance"}', values: '0x30' }
      - { series: 'psephos_elections{job="b",instance="b",phase="open"}', values: '1x30' }
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="PsephosLowTolerance",job="a"}', value: 1 }

  - name: A node that is cut off blames no other, behind a sentry (a) or without any peer (b)
    interval: 1m
    input_series:
      - { series: 'psephos_health_situation{job="psephos",instance="a",code="cut-off"}', values: '1x9' }
      - { series: 'psephos_network_peers{job="psephos",instance="a"}', values: '1x9' }
      - { series: 'psephos_consensus_validators{job="psephos",instance="a"}', values: '4x9' }
      - { series: 'psephos_consensus_head_age_seconds{job="psephos",instance="a"}', values: '99x9' }
      - { series: 'psephos_consensus_head_age_limit_seconds{job="psephos",instance="a"}', values: '15x9' }
      - { series: 'psephos_consensus_validator_up{job="psephos",instance="a",validator="town"}', values: '0x9' }
      - { series: 'psephos_network_peers{job="psephos",instance="b"}', values: '0x9' }
      - { series: 'psephos_consensus_validators{job="psephos",instance="b"}', values: '4x9' }
      - { series: 'psephos_consensus_head_age_seconds{job="psephos",instance="b"}', values: '99x9' }
      - { series: 'psephos_consensus_head_age_limit_seconds{job="psephos",instance="b"}', values: '15x9' }
      - { series: 'psephos_consensus_validator_up{job="psephos",instance="b",validator="town"}', values: '0x9' }
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{alertname="PsephosNoPeers",instance="a"}', value: 1 }
          - { labels: '{alertname="PsephosNoPeers",instance="b"}', value: 1 }

  - name: A motion has its alert in the first half of the hour after which an admission lapses
    interval: 1m
    input_series:
      - { series: 'psephos_operator_tasks{job="psephos",instance="a",code="motion",urgency="soon"}', values: '1x60' }
    promql_expr_test:
      - expr: count by (alertname, code) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="PsephosTask",code="motion"}', value: 1 }

  - name: Without an election, a missing validator can wait for the morning
    interval: 1m
    input_series:
      - { series: 'psephos_consensus_validators{job="psephos",instance="a"}', values: '4x30' }
      - { series: 'psephos_consensus_quorum{job="psephos",instance="a"}', values: '3x30' }
      - { series: 'psephos_consensus_missing_validators{job="psephos",instance="a"}', values: '1x30' }
      - { series: 'psephos_elections{job="psephos",instance="a",phase="open"}', values: '0x30' }
      - { series: 'psephos_elections{job="psephos",instance="a",phase="tallied"}', values: '3x30' }
    promql_expr_test:
      - { expr: 'count(ALERTS)', eval_time: 30m, exp_samples: [] }

  - name: An urgent task wakes the operator, another one warns later, and both alerts end with their tasks
    interval: 1m
    input_series:
      - { series: 'psephos_operator_tasks{job="psephos",instance="a",code="decryption",urgency="now"}', values: '2x90 0x10' }
      - { series: 'psephos_operator_tasks{job="psephos",instance="a",code="backup",urgency="soon"}', values: '1x90 0x10' }
      - { series: 'psephos_operator_tasks{job="psephos",instance="a",code="motion",urgency="soon"}', values: '0x100' }
    promql_expr_test:
      - expr: count by (alertname, code, severity) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="PsephosTaskNow",code="decryption",severity="critical"}', value: 1 }
      - expr: count by (alertname, code) (ALERTS{alertstate="firing",severity="warning"})
        eval_time: 70m
        exp_samples:
          - { labels: '{alertname="PsephosTask",code="backup"}', value: 1 }
      - { expr: 'count(ALERTS)', eval_time: 100m, exp_samples: [] }

  - name: A validator that one of our two nodes still hears is not down, and a network that one of them follows has not halted
    interval: 1m
    input_series:
      - { series: 'psephos_consensus_validator_up{job="psephos",instance="a",validator="town"}', values: '0x20' }
      - { series: 'psephos_consensus_validator_up{job="psephos",instance="b",validator="town"}', values: '1x20' }
      - { series: 'psephos_consensus_head_age_seconds{job="psephos",instance="a"}', values: '60+60x20' }
      - { series: 'psephos_consensus_head_age_seconds{job="psephos",instance="b"}', values: '1x20' }
      - { series: 'psephos_consensus_head_age_limit_seconds{job="psephos",instance="a"}', values: '9x20' }
      - { series: 'psephos_consensus_head_age_limit_seconds{job="psephos",instance="b"}', values: '9x20' }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertstate="firing"})', eval_time: 20m, exp_samples: [] }

  - name: A rest with a few slow blocks raises no alert, until the quorum is lost
    interval: 1m
    input_series:
      - { series: 'psephos_consensus_head_age_seconds{job="psephos",instance="a"}', values: '300x40' }
      - { series: 'psephos_consensus_head_age_limit_seconds{job="psephos",instance="a"}', values: '309x30 9x9' }
      - { series: 'psephos_consensus_validators{job="psephos",instance="a"}', values: '4x40' }
      - { series: 'psephos_consensus_quorum{job="psephos",instance="a"}', values: '3x40' }
      - { series: 'psephos_consensus_missing_validators{job="psephos",instance="a"}', values: '0x30 2x9' }
      - { series: 'psephos_consensus_blocks_total{job="psephos",instance="a"}', values: '0x9 1x9 2x9 3x10' }
      - { series: 'psephos_consensus_rounds_total{job="psephos",instance="a"}', values: '0x9 2x9 4x9 5x10' }
      - { series: 'psephos_consensus_validator_missed_blocks_total{job="psephos",instance="a"}', values: '0x9 1x30' }
    promql_expr_test:
      - { expr: 'count(ALERTS{alertstate="firing"})', eval_time: 29m, exp_samples: [] }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 32m
        exp_samples:
          - { labels: '{alertname="PsephosNetworkHalted"}', value: 1 }

  - name: Skipped rounds of absent validators are not slow, and a backlog or a slow disk must last (job b)
    interval: 1m
    input_series:
      - { series: 'psephos_consensus_missing_validators{job="a",instance="a"}', values: '2x40' }
      - { series: 'psephos_consensus_blocks_total{job="a",instance="a"}', values: '0+70x40' }
      - { series: 'psephos_consensus_rounds_total{job="a",instance="a"}', values: '0+100x40' }
      - { series: 'psephos_health_situation{job="a",instance="a",code="backlog"}', values: '0x38 1 1' }
      - { series: 'psephos_health_situation{job="a",instance="a",code="slow-disk"}', values: '0x38 1 1' }
      - { series: 'psephos_health_situation{job="b",instance="b",code="backlog"}', values: '1x40' }
      - { series: 'psephos_health_situation{job="b",instance="b",code="slow-disk"}', values: '1x40' }
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - { labels: '{alertname="PsephosBallotBacklog",job="b"}', value: 1 }
          - { labels: '{alertname="PsephosSlowDisk",job="b"}', value: 1 }

  - name: What goes wrong in the network
    interval: 1m
    input_series:
      - { series: 'psephos_consensus_validator_missed_blocks_total{job="psephos",instance="a",validator="town"}', values: '0+6x120' }
      - { series: 'psephos_consensus_blocks_total{job="psephos",instance="a"}', values: '0+60x120' }
      - { series: 'psephos_consensus_rounds_total{job="psephos",instance="a"}', values: '0+90x120' }
      - { series: 'psephos_consensus_byzantine_validators{job="psephos",instance="a"}', values: '1x120' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - { labels: '{alertname="PsephosValidatorMissesBlocks"}', value: 1 }
          - { labels: '{alertname="PsephosManyRounds"}', value: 1 }
          - { labels: '{alertname="PsephosContradiction"}', value: 1 }

  - name: What goes wrong with a node
    interval: 1m
    input_series:
      - { series: 'up{job="psephos",instance="a"}', values: '0x60' }
      - { series: 'psephos_consensus_height{job="psephos",instance="a"}', values: '7' }
      - { series: 'psephos_consensus_validators{job="psephos",instance="a"}', values: '4x60' }
      - { series: 'psephos_network_peers{job="psephos",instance="a"}', values: '0x60' }
      - { series: 'psephos_sync_blocks_behind{job="psephos",instance="a"}', values: '500x60' }
      - { series: 'psephos_process_clock_offset_seconds{job="psephos",instance="a"}', values: '-3x60' }
      - { series: 'psephos_process_event_loop_lag_seconds{job="psephos",instance="a"}', values: '0.8x60' }
      - { series: 'process_start_time_seconds{job="psephos",instance="a"}', values: '0+60x60' }
      - { series: 'psephos_queue_length{job="psephos",instance="a",queue="mailbox"}', values: '4000x60' }
      - { series: 'psephos_queue_limit{job="psephos",instance="a",queue="mailbox"}', values: '4096x60' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="PsephosNodeDown"}', value: 1 }
          - { labels: '{alertname="PsephosNoPeers"}', value: 1 }
          - { labels: '{alertname="PsephosNodeBehind"}', value: 1 }
          - { labels: '{alertname="PsephosClockOff"}', value: 1 }
          - { labels: '{alertname="PsephosEventLoopLag"}', value: 1 }
          - { labels: '{alertname="PsephosNodeRestarts"}', value: 1 }
          - { labels: '{alertname="PsephosQueueFull"}', value: 1 }

  - name: What goes wrong with ballots and disks
    interval: 1m
    input_series:
      - { series: 'psephos_verification_dropped_total{job="psephos",instance="a"}', values: '0+100x180' }
      - { series: 'psephos_pool_transactions_total{job="psephos",instance="a",outcome="ballot-invalid"}', values: '0+100x180' }
      - { series: 'psephos_elections_waiting_for_trustees{job="psephos",instance="a"}', values: '2x180' }
      - { series: 'psephos_process_disk_free_bytes{job="psephos",instance="a"}', values: '9e9-1e7x180' }
      - { series: 'psephos_process_disk_free_bytes{job="psephos",instance="b"}', values: '1e9x180' }
      - { series: 'psephos_process_disk_bytes{job="psephos",instance="a"}', values: '99e9x180' }
      - { series: 'psephos_pages_requests_total{job="psephos",instance="a",kind="question",outcome="busy"}', values: '0+120x180' }
      - { series: 'psephos_storage_write_seconds_bucket{job="psephos",instance="a",le="0.05"}', values: '0+30x180' }
      - { series: 'psephos_storage_write_seconds_bucket{job="psephos",instance="a",le="0.25"}', values: '0+60x180' }
      - { series: 'psephos_storage_write_seconds_bucket{job="psephos",instance="a",le="+Inf"}', values: '0+60x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3h
        exp_samples:
          - { labels: '{alertname="PsephosVerificationBacklog"}', value: 1 }
          - { labels: '{alertname="PsephosInvalidBallots"}', value: 1 }
          - { labels: '{alertname="PsephosTrusteesMissing"}', value: 1 }
          - { labels: '{alertname="PsephosDiskFilling"}', value: 1 }
          - { labels: '{alertname="PsephosDiskFull"}', value: 1 }
          - { labels: '{alertname="PsephosSlowDisk"}', value: 1 }
          - { labels: '{alertname="PsephosPagesBusy"}', value: 1 }

  - name: Slow ballots count by their share (a, and b with the buckets of Prometheus 3), but not if they are few (c) or came by gossip (d)
    interval: 1m
    input_series:
      - { series: 'psephos_ballot_wait_seconds_count{job="a",instance="a",origin="client"}', values: '0+100x30' }
      - { series: 'psephos_ballot_wait_seconds_bucket{job="a",instance="a",origin="client",le="2"}', values: '0+90x30' }
      - { series: 'psephos_ballot_wait_seconds_count{job="b",instance="b",origin="client"}', values: '0+100x30' }
      - { series: 'psephos_ballot_wait_seconds_bucket{job="b",instance="b",origin="client",le="2.0"}', values: '0+90x30' }
      - { series: 'psephos_ballot_wait_seconds_count{job="c",instance="c",origin="client"}', values: '0x14 3x15' }
      - { series: 'psephos_ballot_wait_seconds_bucket{job="c",instance="c",origin="client",le="2"}', values: '0x30' }
      - { series: 'psephos_ballot_wait_seconds_count{job="d",instance="d",origin="gossip"}', values: '0+100x30' }
      - { series: 'psephos_ballot_wait_seconds_bucket{job="d",instance="d",origin="gossip",le="2"}', values: '0x30' }
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS)
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="PsephosSlowBallots",job="a"}', value: 1 }
          - { labels: '{alertname="PsephosSlowBallots",job="b"}', value: 1 }
