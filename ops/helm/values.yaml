# One institution's node. docs/guides/operators.md, section "In Kubernetes", says how to found and join a network.
# The node's own settings are in /data/node/node.yaml, which `/pod/setup` writes.
#
# No value sets the number of replicas or the volume's access mode, because two nodes must never run with one key.

# The image that you have built from ops/docker/Dockerfile. This project publishes none.
image: ''
# The names of Secrets for its registry.
imagePullSecrets: []

# The Secret with `passphrase`, which encrypts the keys, and `token`, which the dashboard and the metrics demand.
# Without a name, it is that of the release. A pod sees a new passphrase only after its restart.
# To change the passphrase, run `psephos keys protect` in the pod, change the Secret, and delete the pod.
# After a change of the token or of `tls`, run `/pod/setup` again, and delete the pod.
secret: ''

tls:
  # Where the certificate of the web pages comes from:
  #   acme    the node gets it from Let's Encrypt, at the public Service's ports 80 and 443
  #   own     from `tls.secret`
  #   proxy   your Ingress has it, and forwards to port 8080 of the Service RELEASE-internal. Switch off its logs,
  #           which would show who sent a ballot. Port 7000 of the same domain must still reach the public Service
  source: acme
  # For `own`: a Secret of the type kubernetes.io/tls, such as cert-manager writes.
  secret: ''

# The public Service. Point your domain at it.
service:
  type: LoadBalancer
  annotations: {}

# The volume of the home. Its class needs a CSI driver, for ReadWriteOncePod. `helm uninstall` keeps both volumes.
# Never put a snapshot of this volume into a second release.
storage:
  size: 20Gi
  className: ''

# The second container copies the home to a second volume each day, while the node runs. Choose a class on other disks.
# If the home's volume is lost, run `psephos restore /backups/node/BACKUP --home /data/node` in the pod with the new one.
backup:
  size: 40Gi
  className: ''
  # The hour, in UTC. The pod makes up for a missed backup, and repeats a failed one after an hour.
  hour: 3
  keep: 7

# Keeps the pod without its node, for `psephos repair` and other commands that need a stopped node.
maintenance: false

# Stops `kubectl drain` from evicting a ready pod, because the cluster cannot know whether another institution is down.
# To move the pod, wait until `psephos status --can-stop` succeeds in it, and delete it.
disruptionBudget: true

# These objects need the Prometheus Operator.
prometheus:
  podMonitor: false
  # For the alerts: --set-file prometheus.rules=ops/prometheus/alerts.yml. One release in a cluster is enough.
  rules: ''
  # The labels by which your Prometheus selects both.
  labels: {}

resources:
  node:
    requests: { cpu: '2', memory: 2Gi }
  backup:
    requests: { cpu: 10m, memory: 256Mi }

# The web server confines itself with Landlock. That needs Linux 5.13, and a container runtime whose default seccomp
# profile allows the system calls `landlock_*`. Otherwise `psephos status` has the task `confinement`.
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ''
