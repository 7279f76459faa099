# An example: scrapes one node and looks after the rules in alerts.yml. docs/reference/metrics.md says what each metric is.
# Check it with: promtool check config prometheus.yml
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

# Where alerts go. Without this they are shown at http://localhost:9090/alerts only.
# alerting:
#   alertmanagers:
#     - static_configs:
#         - targets: ['localhost:9093']

scrape_configs:
  # Any name works, and a job may have nodes of several networks. Only under this name does a node
  # that has never answered raise PsephosNodeDown.
  - job_name: psephos
    # httpListen of each node.yaml. Where it is not on loopback, the node wants the token of httpTokenFile:
    # authorization:
    #   credentials_file: /etc/prometheus/psephos-token
    static_configs:
      - targets: ['localhost:9700']
