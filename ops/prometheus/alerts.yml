# What should wake somebody, or wait for the morning (severity: critical or warning). Each description says what to do.
# Each node sets the label `network_id`. An alert about a network takes all its nodes in one job together.
# Nodes of 0.10 lack that label, and are judged apart. If they are of several networks, give their targets the label `network`.
# Check it with: promtool check rules alerts.yml && promtool test rules alerts.test.yml
groups:
  - name: network
    rules:
      # A node that is cut off cannot judge the others. This rule comes first, because the later ones leave out
      # each node for which it is pending or firing.
      - alert: PsephosNoPeers
        expr: >-
          max without (code) (psephos_health_situation{code="cut-off"}) == 1
          or psephos_network_peers == 0 and psephos_consensus_validators > 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: The node at {{ $labels.instance }} is cut off from all other validators.
          description: >-
            Look at this machine's network and firewall first: the port of `listen` in node.yaml must be open,
            and the addresses of the others reachable. If both are fine, all others are down and ballots must
            wait, so call their operators. The node dials them again by itself.

      - alert: PsephosNetworkHalted
        expr: >-
          min by (job, network, network_id) (psephos_consensus_head_age_seconds - psephos_consensus_head_age_limit_seconds
          unless on (job, instance) ALERTS{alertname="PsephosNoPeers"}) > 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: The network can finalise nothing; ballots must wait.
          description: >-
            Run `psephos status --home DIR`: it says in words what the network waits for, and which validators are silent. If yours is among them, start it
            again. If others are, call the people who run them: the network goes on by itself as soon as a quorum is back. No ballot that has a receipt is lost.

      - alert: PsephosValidatorDown
        expr: >-
          max by (job, network, network_id, validator) (psephos_consensus_validator_up
          unless on (job, instance) ALERTS{alertname="PsephosNoPeers"}) == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: Validator {{ $labels.validator }} is silent.
          description: >-
            If it is yours: is its process running, and what are the last lines of its log? Start it again; it catches up by itself. If it is another institution's:
            write to them, it can wait for the morning, unless PsephosNoSpareValidator fires as well.

      - alert: PsephosNoSpareValidator
        expr: >-
          min by (job, network, network_id) (psephos_failure_tolerance{bound="at-most"}
          and on (job, instance) psephos_health_situation{code="low-tolerance"} == 1) <= 0
          and max by (job, network, network_id) (psephos_elections{phase=~"open|sorting|decrypting"}) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: One more failure halts the network or a count, or a count lacks trustees already.
          description: >-
            `psephos status` names the weak point: a validator, a link or a trustee. An election is under way, so call the operators now. Restart or update
            no node unless `psephos status --can-stop` allows it.

      - alert: PsephosLowTolerance
        expr: max by (job, network, network_id) (psephos_health_situation{code="low-tolerance"}) == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The network survives fewer failures than its size allows.
          description: >-
            `psephos status` names the weak point. If one server links the others, open the port of `listen` at more institutions. If a former member's key is
            missing, ask it to start its old node until the election is counted.

      - alert: PsephosValidatorMissesBlocks
        expr: >-
          max by (job, network, network_id, validator) (increase(psephos_consensus_validator_missed_blocks_total[1h]))
          > on (job, network, network_id) group_left 0.05 * max by (job, network, network_id) (increase(psephos_consensus_blocks_total[1h]))
          and max by (job, network, network_id, validator) (increase(psephos_consensus_validator_missed_blocks_total[1h])) > 1.5
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Validator {{ $labels.validator }} missed more than one block in twenty during the last hour.
          description: >-
            It comes and goes. Ask those who run it to look at its log, its connection and the load of its machine; nothing has to be done at night.

      # The round of an absent proposer is skipped at once, and PsephosValidatorDown names that validator.
      - alert: PsephosManyRounds
        expr: >-
          max by (job, network, network_id) (increase(psephos_consensus_rounds_total[15m]) / (increase(psephos_consensus_blocks_total[15m]) > 5)) > 1.3
          unless max by (job, network, network_id) (max_over_time(psephos_consensus_missing_validators[15m])) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Blocks need several rounds, so that ballots are final later.
          description: >-
            Proposers are slow or far away. See who misses blocks on the dashboard "psephos: consensus"; if nobody does, look at the load of the machines and at
            the links between them.

      - alert: PsephosContradiction
        expr: max by (job, network, network_id) (psephos_consensus_byzantine_validators) > 0
        labels: { severity: critical }
        annotations:
          summary: A validator signed two statements that contradict each other; the proof is on the chain.
          description: >-
            `psephos status` names it. If it is yours, stop it now and find out where else its key is: a copied home, a restored backup, a break-in. If it is another's,
            call them. The network stays safe as long as fewer than a third of the validators do this. The alert stays until the network has another set of validators;
            silence it once the cause is known.

  - name: tasks
    rules:
      - alert: PsephosTaskNow
        expr: psephos_operator_tasks{urgency="now"} > 0
        # A node holds a jump of its clock for only three minutes.
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The node at {{ $labels.instance }} needs its operator now: {{ $labels.code }}."
          description: >-
            Run `psephos status --home DIR` on its machine. Under "To do now" it says what has happened, and gives the command that helps.

      - alert: PsephosTask
        expr: psephos_operator_tasks{urgency="soon"} > 0
        # An admission lapses after an hour.
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The node at {{ $labels.instance }} needs its operator soon: {{ $labels.code }}."
          description: >-
            Run `psephos status --home DIR` on its machine. Under "To do soon" it says what has happened, and gives the command that helps.

  - name: node
    rules:
      # `up` has no label of the node. So a target counts as a node if it has answered as one, or has this alert already.
      # In the job `psephos`, it also counts if it has never answered. A pod that is deleted or cannot be scheduled has no `up` at all.
      - alert: PsephosNodeDown
        expr: >-
          up == 0 and on (job, instance) (last_over_time(psephos_consensus_height[1d])
          or last_over_time(ALERTS{alertname="PsephosNodeDown"}[1d]) or up{job="psephos"})
          or last_over_time(up{job="psephos",pod!=""}[1d]) unless on (job, instance) up
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The node at {{ $labels.instance }} does not answer.
          description: >-
            Is the process running (`systemctl status psephos@NAME`)? If not, its last log line says why it stopped and which command helps; otherwise start it. If it
            runs and `/livez` does not answer, `psephos status --home DIR` says whether it can open this port. Otherwise its machine is overloaded.

      - alert: PsephosNodeBehind
        expr: psephos_sync_blocks_behind > 32
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The node at {{ $labels.instance }} is {{ $value }} blocks behind the others.
          description: >-
            After a start that is normal, and the number falls. If it does not, look at the log for `a peer`, at the disk (dashboard "psephos: storage") and at the processor. Until
            it has caught up, its validator may not vote yet.

      - alert: PsephosClockOff
        expr: abs(psephos_process_clock_offset_seconds) > 0.5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The clock of {{ $labels.instance }} is off by {{ $value | humanizeDuration }}.
          description: >-
            Set it by NTP (`timedatectl`, `chronyc tracking`); the node need not be restarted. Beyond two seconds the others hold back its proposals.

      - alert: PsephosEventLoopLag
        expr: min_over_time(psephos_process_event_loop_lag_seconds[2m]) > 0.5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The node at {{ $labels.instance }} keeps standing still, for {{ $value | humanizeDuration }} at a time.
          description: >-
            It has too little of a processor. Find out what else runs on the machine, and lower `verifierThreads` in node.yaml so that one core stays free.

      - alert: PsephosNodeRestarts
        expr: changes(process_start_time_seconds[1h]) > 2 and on (job, instance) last_over_time(psephos_consensus_height[1h])
        labels: { severity: warning }
        annotations:
          summary: The node at {{ $labels.instance }} was restarted {{ $value }} times within an hour.
          description: >-
            Unless you did it: the last line before each start in its log says why it stopped, with a code and the command that helps.

      - alert: PsephosQueueFull
        expr: psephos_queue_length > 0.9 * psephos_queue_limit
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.queue }} of {{ $labels.instance }}: nearly full."
          description: >-
            The node turns away what does not fit, and it comes again. If people are voting, look at PsephosVerificationBacklog and at the load of the machine; if nobody is, somebody
            floods it, and the dashboard "psephos: network" shows by which protocol.

  - name: ballots
    rules:
      - alert: PsephosVerificationBacklog
        expr: rate(psephos_verification_dropped_total[5m]) > 0 or psephos_verification_queue_length > 256
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: Ballots come in faster than {{ $labels.instance }} verifies them.
          description: >-
            Voters' programs are told to come again and try other nodes, so that no ballot is lost. Give the node more cores, or raise `verifierThreads` where cores are idle.

      - alert: PsephosBallotBacklog
        expr: max by (job, network, network_id) (psephos_health_situation{code="backlog"}) == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: Ballots arrive faster than blocks take them, so voters wait longer.
          description: >-
            Ask all operators whether `psephos status` reports a slow disk or too little CPU time. Start any validator that is down, because each block then needs
            all the others, including the slowest.

      # Prometheus 3 stores the bucket as 2.0. A few slow ballots are no reason for an alert.
      - alert: PsephosSlowBallots
        expr: >-
          (sum by (job, network, network_id) (increase(psephos_ballot_wait_seconds_count{origin="client"}[10m])
          - ignoring (le) increase(psephos_ballot_wait_seconds_bucket{origin="client",le=~"2|2.0"}[10m])) > 5)
          / sum by (job, network, network_id) (increase(psephos_ballot_wait_seconds_count{origin="client"}[10m])) > 0.05
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: More than one ballot in twenty waits over two seconds for its receipt.
          description: >-
            Run `psephos status --home DIR`: it names the stage at which ballots wait, and the validator if one is the cause. The dashboard "psephos: ballots"
            shows since when.

      - alert: PsephosInvalidBallots
        expr: sum without (outcome) (rate(psephos_pool_transactions_total{outcome=~"ballot-invalid|bad-signature|malformed"}[5m])) > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Many invalid ballots reach {{ $labels.instance }}.
          description: >-
            They are refused and cost some time of the processor. Either a voting page or program makes them, then voters will complain: test it with a ballot of your own; or somebody
            attacks, then the node sorts out by itself who sends them.

      - alert: PsephosTrusteesMissing
        expr: max by (job, network, network_id) (psephos_elections_waiting_for_trustees) > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} elections wait for their trustees."
          description: >-
            `psephos status` names the elections and who is missing. Ask them to run `psephos status --home DIR`: their daemon may be stopped, or wait for their permission.
            Keys and results come by themselves as soon as enough trustees have done their part.

  - name: disk
    rules:
      - alert: PsephosDiskFilling
        expr: predict_linear(psephos_process_disk_free_bytes[6h], 4 * 86400) < 0 and psephos_process_disk_free_bytes < 0.5 * psephos_process_disk_bytes
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: The disk of {{ $labels.instance }} will be full within four days.
          description: >-
            Find out what grows (`du -xh --max-depth=2 / | sort -h | tail`); the chain itself grows by half a kilobyte a ballot. Make room or a larger disk during the day.

      - alert: PsephosDiskFull
        expr: psephos_process_disk_free_bytes < 2 * 1024 ^ 3
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B left.
          description: >-
            Make room now: old logs and archives first, nothing in the node's home. A node that cannot write stops, and starts again where it stood.

      - alert: PsephosSlowDisk
        expr: >-
          histogram_quantile(0.9, rate(psephos_storage_write_seconds_bucket[5m])) > 0.1
          or max without (code) (psephos_health_situation{code="slow-disk"}) == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The disk of {{ $labels.instance }} often takes over 0.1 seconds for a write.
          description: >-
            Every block waits for the disk. Look at what else writes to it (`iostat -x 5`), and at its health (`smartctl -a`); a validator wants a solid-state disk.

  - name: pages
    rules:
      - alert: PsephosPagesBusy
        expr: sum without (kind, outcome) (rate(psephos_pages_requests_total{outcome="busy"}[5m])) > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The web pages of {{ $labels.instance }} send visitors to other nodes.
          description: >-
            More people visit than this node can answer, or somebody floods it. Voters lose nothing as long as the other institutions' nodes answer. Check that they do, and give
            this node more cores.
