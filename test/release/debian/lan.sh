# Machines with a running systemd on a bridge without a route out. `lan.ts` calls these functions in its own
# namespaces for mounts, network and processes, so that all of it ends with them.
# WORK is the test's folder, DEBIAN a bootstrapped Debian, and CGROUPS the test's control groups.
set -euo pipefail
cd "$WORK"
# Each machine looks for its TPM on its own loopback.
TPM=swtpm:host=127.0.0.1,port=2321

# The first process. It ends with its standard input, also if the test is killed.
hold() {
  mount -t tmpfs tmpfs /run
  ip link add lan up type bridge
  echo ready
  cat >/dev/null
}

# connect NAME IP
connect() {
  mkdir -p "$1"/{disk/etc,work,root}
  echo "$1" >"$1/disk/etc/hostname"
  cp hosts "$1/disk/etc"
  ip netns add "$1"
  ip link add "$1" up master lan type veth peer name eth0 netns "$1"
  ip -n "$1" address add "$2/24" dev eth0
  ip -n "$1" link set eth0 up
  ip -n "$1" link set lo up
}

# add_tpm NAME: gives a machine a new TPM, whose state is not on the machine's disk.
add_tpm() {
  ip netns exec "$1" swtpm socket --tpm2 --tpmstate "dir=$(mktemp -d -p "$WORK/$1")" \
    --flags not-need-init,startup-clear --server type=tcp,port=2320 --ctrl type=tcp,port=2322 &>/dev/null &
  echo $! >"$1/tpm.pids"
  ip netns exec "$1" node "$(dirname "$0")/tpm-relay.mjs" 2321 2320 &>/dev/null &
  echo $! >>"$1/tpm.pids"
  await_tpm_ports "$1" 3
}

remove_tpm() {
  xargs kill <"$1/tpm.pids"
  await_tpm_ports "$1" 0
}

await_tpm_ports() {
  until [ "$(ip netns exec "$1" ss -Hlt 'sport >= 2320 and sport <= 2322' | wc -l)" = "$2" ]; do sleep 0.1; done
}

# Runs a machine until it is off. Its disk lies over Debian. A Node.js with shared libraries, such as
# conda-forge's, looks for them in ../lib, which is /usr/lib/lib in the package. A real machine has
# Landlock, but nspawn's default filter hides it.
run() {
  mount -t overlay overlay -o "lowerdir=$DEBIAN,upperdir=$1/disk,workdir=$1/work" "$1/root"
  (
    for group in $CGROUPS; do
      mkdir "$group/$$"
      echo $BASHPID >"$group/$$/cgroup.procs"
    done
    echo $BASHPID >"$1/pid"
    exec systemd-nspawn --quiet --boot --directory "$1/root" --machine "$1" --register=no --keep-unit \
      --console=passive --resolv-conf=off --link-journal=no --network-namespace-path="/run/netns/$1" \
      --system-call-filter='landlock_create_ruleset landlock_add_rule landlock_restrict_self' \
      --bind "$WORK/srv:/srv" --bind-ro "$NODE_LIBRARIES:/usr/lib/lib" \
      --setenv "SYSTEMD_TPM2_DEVICE=$TPM" "systemd.setenv=NODE_OPTIONS=$HOOK" systemd.default_timeout_start_sec=300
  )
  umount "$1/root"
}

init_of() { pgrep --parent "$(cat "$1/pid")" --exact systemd; }

halt() { kill -RTMIN+4 "$(init_of "$1")"; }

# enter NAME PROGRAM WORD...: runs a program as the machine's root.
enter() {
  local init
  init=$(init_of "$1")
  exec nsenter --target "$init" --mount --uts --ipc --net --pid env --ignore-environment --chdir=/root \
    PATH=/usr/sbin:/usr/bin HOME=/root LANG=C.UTF-8 TERM=xterm-256color SHELL=/bin/sh SYSTEMD_PAGER= \
    SYSTEMD_TPM2_DEVICE="$TPM" TPM2TOOLS_TCTI="$TPM" \
    NODE_OPTIONS="$HOOK" NODE_EXTRA_CA_CERTS=/srv/local.pem CURL_CA_BUNDLE=/srv/local.pem "${@:2}"
}

"$@"
