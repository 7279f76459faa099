/** Defines the limits, timeouts and polling intervals of the commands. */

/**
 * Maximum size of a receipt file, in bytes. It equals the client library's limit in characters, because a
 * receipt is ASCII.
 */
export const RECEIPT_BYTES_MAX: number = 16 * 1024 * 1024
/**
 * Maximum size of a challenge file, in bytes: the client library's limit in characters, times three bytes per
 * character.
 */
export const CHALLENGE_BYTES_MAX: number = 60 * 1024 * 1024
/**
 * Maximum number of challenges that one command checks. The command compares every pair of challenges, so its
 * work grows quadratically. No voter needs this many.
 */
export const CHALLENGES_MAX = 64
/** Maximum number of threads for an audit. More threads than cores do not help. */
export const THREADS_MAX = 256
/** Maximum size of a passphrase file. It fits 1024 characters, plus the white space that an editor adds. */
export const PASSPHRASE_BYTES_MAX: number = 8 * 1024
/** Maximum size of a file with a credential or key, including the white space that an editor adds. */
export const SECRET_BYTES_MAX = 4096
/** Maximum number of validators in a test network on one machine. Each validator is a process. */
export const TESTNET_VALIDATORS_MAX = 100
export const TESTNET_REGISTRARS_MAX = 32
/** The options of a new test network that the user leaves out. */
export const TESTNET_DEFAULTS = { validators: 4, registrars: 1, name: 'psephos testnet' } as const
/** How long `psephos vote` waits at a terminal for an election to open. */
export const OPENING_WAIT_MS = 60_000
/**
 * The newest protocol version. The value is duplicated from the ledger, so that `--help` does not have to
 * load the ledger's code.
 */
export const PROTOCOL_VERSION_MAX = 7
/** The oldest protocol version of a new network, because officers cannot draft on older ones. */
export const PROTOCOL_VERSION_MIN = 7
/**
 * Maximum number of validators in a demo. With this many processes, one machine still finishes the demo in
 * minutes.
 */
export const DEMO_VALIDATORS_MAX = 32
/** Maximum number of voters in a demo. For more voters, use `psephos load`. */
export const DEMO_VOTERS_MAX = 10_000
/** Maximum number of minutes for voting in `psephos demo --open`: enough for a school lesson. */
export const DEMO_MINUTES_MAX = 90
/** How long a command waits for its transaction to become final. */
export const FINALITY_TIMEOUT_S = 60
/** Maximum wait that `--timeout` accepts: a day. */
export const TIMEOUT_S_MAX = 86_400
/**
 * How long a daemon may take to start or to stop before the command reports it as stuck. A busy machine may
 * need minutes to start several daemons.
 */
export const DAEMON_START_TIMEOUT_MS = 300_000
export const DAEMON_STOP_TIMEOUT_MS = 10_000
/**
 * How long a trustee that does not run a validator waits between two polls of the network. This interval is
 * short enough to meet a key ceremony's deadlines, and puts little load on the peers.
 */
export const POLL_S = 2
/**
 * Maximum polling interval of a trustee: an hour. That is often enough if a key ceremony is planned days
 * ahead, because each of its steps then lasts longer than an hour.
 */
export const POLL_S_MAX = 3600
/** Maximum number of ballots in a load test's file: one for each voter of the largest roll. */
export const MAX_PREPARED_BALLOTS = 1_048_576
/**
 * Maximum size of a file of prepared ballots, which is read into memory at once. It fits {@link
 * MAX_PREPARED_BALLOTS} ballots with one question, or fewer ballots with more questions.
 */
export const PREPARED_BYTES_MAX: number = 1024 * 1024 * 1024
/**
 * Maximum length of the uuid in the header of a ballot file, which stores that length in one byte. Real uuids
 * are shorter.
 */
export const PREPARED_UUID_BYTES_MAX = 255
/**
 * Maximum number of ballots that a worker makes in one task. A task takes a few tenths of a second, so
 * progress is visible and all workers finish at about the same time.
 */
export const BALLOTS_PER_ORDER = 32
/**
 * Maximum value of `--rate`, in ballots per second: a hundred times the rate that the network is designed
 * for.
 */
export const LOAD_RATE_MAX = 100_000
/** How long a load test may last, including its warm-up: an hour. */
export const LOAD_S_MAX = 3600
/**
 * How long a load test may hold back a ballot in order to batch it with other ballots. The overhead of one
 * request costs as much as several ballots.
 */
export const LOAD_GATHER_MS = 100
/**
 * Maximum number of ballots in one request of a load test. The network allows far more, but a batch of this
 * size is quick for a peer to verify.
 */
export const LOAD_BATCH_BALLOTS = 256
/** Maximum size of one request in a load test: half of the network's limit for a batch. */
export const LOAD_BATCH_BYTES: number = 512 * 1024
/**
 * Maximum number of simultaneous requests from a load test to one peer. A peer serves at most eight requests
 * at once.
 */
export const LOAD_REQUESTS_PER_PEER = 6
/**
 * How long to wait before sending a ballot again after a peer was busy or did not answer. This gives the peer
 * time to empty its queue.
 */
export const LOAD_REST_MS = 250
/**
 * Maximum pause in sending to a peer that is busy or does not answer. The pause starts at twice {@link
 * LOAD_REST_MS}, and doubles with each consecutive failure.
 */
export const LOAD_REST_MAX_MS = 1000
/**
 * How long a load test waits between two polls for the next block. Polling can add up to this delay to each
 * measured time, so the delay is kept shorter than the block interval.
 */
export const LOAD_POLL_MS = 40
/**
 * How long a peer may go without reporting a new block before the load test switches to another peer. A
 * network under load makes a block at least every second.
 */
export const LOAD_QUIET_MS = 3000
/** How long a peer may take to send new blocks before the load test asks another peer. */
export const LOAD_RESPONSE_MS = 10_000
export const LOAD_PROGRESS_MS = 5000
/** How often a load test of separate voters lets the next voters begin. */
export const CROWD_POLL_MS = 2
/** How long `light watch` waits between two polls: half the default block interval of an idle network. */
export const LIGHT_WATCH_MS = 500
/** Maximum value of `--trusting-period`: ten years. Without that option, trust never expires. */
export const TRUSTING_DAYS_MAX = 3650
/**
 * Minimum length of the prefix by which a user can name a motion's id. Even among a thousand motions, two ids
 * are unlikely to share this many digits by chance.
 */
export const MOTION_DIGITS_MIN = 8
/**
 * Minimum length of an id prefix that approves a motion without a confirmation prompt. An attacker would need
 * 2^80 hashes to make two motions whose ids share this many digits.
 */
export const SAFE_ID_DIGITS = 40
export const HEIGHT_MAX = 999_999_999
/** How long `top` waits between two screen updates: the block interval of an idle network. */
export const TOP_INTERVAL_MS = 1000
/** The width of the output of `top` when there is no terminal. */
export const TOP_COLUMNS = 120
/**
 * The range in which commands look for free ports. The upper bound is exclusive. It is 32,768, because Linux
 * uses the ports from there upwards as ephemeral ports.
 */
export const FREE_PORTS: readonly [number, number] = [20_000, 32_768]
export const MAX_PORT_TRIES = 1000
/** Maximum size of `setup.json`, which holds a few short answers. */
export const SETUP_BYTES_MAX = 4096
/** Maximum length of the backups' folder, which `setup.json` holds. */
export const BACKUP_FOLDER_BYTES_MAX: number = SETUP_BYTES_MAX / 4
/** Maximum number of daily backups that stay: a week, so that a fault can be noticed after a holiday. */
export const DAILY_BACKUPS_MAX = 7
/** How long `setup` waits for a node that it has started. */
export const SETUP_WAIT_MS = 60_000
/** The notice of a network that begins alone: about a minute, because no other validator has to prepare. */
export const LONE_NOTICE_BLOCKS = 60
/** How long the other validators have to approve an admission by default, and at most. */
export const ADMISSION_S = 3600
export const ADMISSION_S_MAX: number = 7 * 86_400
/** Minimum number of blocks in which the motion of an admission can become final. */
export const ADMISSION_BLOCKS_MIN = 12

/** How long `testnet --sample` waits for one step, in seconds. Up to 100 trustees share one machine. */
export const SAMPLE_STEP_S = 900

/** How long a program may take to use the TPM. A slow chip needs many seconds to make a key. */
export const TPM_WAIT_MS = 120_000
/** How long a passphrase command may take, and the longest pause before it is tried again. */
export const PASSPHRASE_COMMAND_MS = 60_000
export const PASSPHRASE_PAUSE_MS_MAX = 30_000
/** How long a backup without a terminal tries a failing passphrase command. */
export const BACKUP_RETRY_MS = 600_000
