/** Limits of the commands, each with its reason. */

/** Maximum size of a receipt: the client's limit of characters, all of them ASCII. */
export const RECEIPT_BYTES_MAX: number = 16 * 1024 * 1024
/** Maximum size of a challenge: the client's limit of characters, each of up to three bytes. */
export const CHALLENGE_BYTES_MAX: number = 60 * 1024 * 1024
/**
 * Maximum challenges that one command checks. Each is compared with all others, and no voter makes so many.
 */
export const CHALLENGES_MAX = 64
/** Maximum threads of an audit. More threads than cores do not help. */
export const THREADS_MAX = 256
/** Maximum size of a passphrase file: 1024 characters, and the white space that an editor adds. */
export const PASSPHRASE_BYTES_MAX: number = 8 * 1024
/** Maximum size of a file with a credential or key, including the white space that an editor adds. */
export const SECRET_BYTES_MAX = 4096
/** Maximum validators of a test network on one machine. Each is a process. */
export const TESTNET_VALIDATORS_MAX = 100
export const TESTNET_REGISTRARS_MAX = 32
/**
 * The newest protocol version. It is copied from the ledger, so that showing help need not load the ledger.
 */
export const PROTOCOL_VERSION_MAX = 4
/** Maximum validators of a demo. With this number of processes, one machine still finishes in minutes. */
export const DEMO_VALIDATORS_MAX = 32
/** Maximum voters of a demo. `psephos load` is the command for larger numbers. */
export const DEMO_VOTERS_MAX = 10_000
/** How long people can vote in an open demo at most: one school lesson. */
export const DEMO_MINUTES_MAX = 90
/** How long a command waits until its transaction is final. */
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
 * How long a trustee without a validator waits between two polls. That is soon enough for a ceremony's step,
 * and little work for the peers.
 */
export const POLL_S = 2
/**
 * Maximum polling interval: an hour. If a ceremony is planned days ahead, its steps last longer than that.
 */
export const POLL_S_MAX = 3600
/** Maximum ballots in one file: one for each voter of the largest roll. */
export const MAX_PREPARED_BALLOTS = 1_048_576
/**
 * Maximum size of a file of prepared ballots, which is read as a whole. It fits the maximum number of ballots
 * with one question, or fewer larger ones.
 */
export const PREPARED_BYTES_MAX: number = 1024 * 1024 * 1024
/**
 * Maximum length of the uuid in the header of a ballot file. The length takes one byte; real uuids are
 * shorter.
 */
export const PREPARED_UUID_BYTES_MAX = 255
/**
 * Maximum voters in one task of a ballot-making worker. A task takes some tenths of a second, so progress is
 * visible and all workers end together.
 */
export const BALLOTS_PER_ORDER = 32
/** Maximum ballots per second that can be requested: a hundred times the network's design rate. */
export const LOAD_RATE_MAX = 100_000
/** How long a load may last, including its warm-up: an hour. */
export const LOAD_S_MAX = 3600
/** How long a due ballot waits for others to share a request. A request costs as much as several ballots. */
export const LOAD_GATHER_MS = 100
/** Maximum ballots in one request. Verifying them takes only a moment, and a batch may hold far more. */
export const LOAD_BATCH_BALLOTS = 256
/** Maximum size of one request: half of the network's limit for a batch. */
export const LOAD_BATCH_BYTES: number = 512 * 1024
/** Maximum simultaneous requests to one peer, below the eight that a peer answers at once. */
export const LOAD_REQUESTS_PER_PEER = 6
/**
 * How long to wait before offering a ballot again after a peer was busy or silent. By then the peer's queue
 * has moved on.
 */
export const LOAD_REST_MS = 250
/**
 * How long at most a busy or silent peer is left alone. The pause starts at twice {@link LOAD_REST_MS}, and
 * doubles with each failure in a row.
 */
export const LOAD_REST_MAX_MS = 1000
/**
 * How long to wait between two polls while a block may come. It is shorter than a block interval, because
 * measured times can be too long by this much.
 */
export const LOAD_LOOK_MS = 40
/**
 * How long a peer may have no new block before the load reads from another peer. A network makes a block each
 * second, even without ballots.
 */
export const LOAD_QUIET_MS = 3000
/** How long a peer may take to send new blocks. Then the load asks another one. */
export const LOAD_ANSWER_MS = 10_000
export const LOAD_PROGRESS_MS = 5000
/** How long `light watch` waits between two polls: about the block interval of a quiet network. */
export const LIGHT_WATCH_MS = 500
/** Maximum trusting period that can be set: ten years. Without the option, there is no limit. */
export const TRUSTING_DAYS_MAX = 3650
/**
 * On a test network, a decision takes effect this many blocks later. So a rehearsal takes seconds, not an
 * hour.
 */
export const TESTNET_NOTICE_BLOCKS = 10
/**
 * How long validators have to approve a proposal that names no height, as a multiple of the network's notice
 * period. With a notice period of an hour, they have a day.
 */
export const APPROVAL_NOTICES = 24
/**
 * Minimum digits of a motion's id that a person must type. Among a thousand motions, no two share so many by
 * chance.
 */
export const MOTION_DIGITS_MIN = 8
/**
 * Minimum digits of an id for approving without a question. Making two motions share them costs 2^80 hashes.
 */
export const SAFE_ID_DIGITS = 40
export const HEIGHT_MAX = 999_999_999
/** How long `top` waits between two frames: the block interval of a quiet network. */
export const TOP_INTERVAL_MS = 1000
/** The width of a frame of `top` without a terminal. */
export const TOP_COLUMNS = 120
/**
 * The range in which commands look for free ports, excluding its end. Linux gives ports from 32,768 upwards
 * to programs that ask for any port.
 */
export const FREE_PORTS: readonly [number, number] = [20_000, 32_768]
export const MAX_PORT_TRIES = 1000
