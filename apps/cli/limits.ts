/** Limits of the commands, each with its reason. */

/** A receipt: the client's own limit of characters, all of them ASCII. */
export const RECEIPT_BYTES_MAX: number = 16 * 1024 * 1024
/** A challenge: the client's own limit of characters, each of three bytes at most. */
export const CHALLENGE_BYTES_MAX: number = 60 * 1024 * 1024
/** Challenges that one command checks. Each is compared with every other one, and no voter makes so many. */
export const CHALLENGES_MAX = 64
/** Threads of an audit. More threads than cores do not help. */
export const THREADS_MAX = 256
/** A passphrase of 1024 characters, and the white space that an editor adds. */
export const PASSPHRASE_BYTES_MAX: number = 8 * 1024
/** A credential or key, and the white space that an editor adds. */
export const SECRET_BYTES_MAX = 4096
/** Validators of a test network on one machine. Each is a process. */
export const TESTNET_VALIDATORS_MAX = 100
export const TESTNET_REGISTRARS_MAX = 32
/** The newest protocol version, as in the ledger, which the program does not load to show its help. */
export const PROTOCOL_VERSION_MAX = 4
/** Validators of a demo. With this number of processes, one machine still finishes in minutes. */
export const DEMO_VALIDATORS_MAX = 32
/** Voters of a demo. `psephos load` is the command for larger numbers. */
export const DEMO_VOTERS_MAX = 10_000
/** How long people can vote in an open demo: a lesson at school. */
export const DEMO_MINUTES_MAX = 90
/** How long a command waits until its transaction is final. */
export const FINALITY_TIMEOUT_S = 60
/** The longest wait that `--timeout` accepts: a day. */
export const TIMEOUT_S_MAX = 86_400
/**
 * How long a daemon may take to start or to stop before the command reports it as stuck. A busy machine may
 * need minutes to start several daemons.
 */
export const DAEMON_START_TIMEOUT_MS = 300_000
export const DAEMON_STOP_TIMEOUT_MS = 10_000
/**
 * Seconds between two polls of a trustee that runs without a validator: soon enough for a step of a ceremony,
 * and little work for the peers.
 */
export const POLL_S = 2
/**
 * The longest polling interval that can be set: an hour. The steps of a ceremony that is planned days ahead
 * last longer.
 */
export const POLL_S_MAX = 3600
/** Ballots in one file: one for each voter of the largest roll. */
export const MAX_PREPARED_BALLOTS = 1_048_576
/**
 * A file of prepared ballots, which is read as a whole: the maximum number of ballots with one question, or
 * fewer larger ones.
 */
export const PREPARED_BYTES_MAX: number = 1024 * 1024 * 1024
/** The uuid in the header of that file. Its length takes one byte; the ledger's uuids are shorter. */
export const PREPARED_UUID_BYTES_MAX = 255
/**
 * Voters in one task for a worker that makes ballots: some tenths of a second, so that progress is visible
 * and all workers end together.
 */
export const BALLOTS_PER_ORDER = 32
/** Ballots per second that can be requested: a hundred times the rate that the network is designed for. */
export const LOAD_RATE_MAX = 100_000
/** The longest load including its warm-up, in seconds: an hour. */
export const LOAD_S_MAX = 3600
/** Milliseconds that due ballots wait for others. A request costs both sides as much as some ballots. */
export const LOAD_GATHER_MS = 100
/** Ballots in one request. Verifying them takes only a moment, and a batch may hold far more. */
export const LOAD_BATCH_BALLOTS = 256
/** Bytes of one request: half of the network's limit for a batch. */
export const LOAD_BATCH_BYTES: number = 512 * 1024
/** Simultaneous requests to one peer, fewer than the eight that it answers at once. */
export const LOAD_REQUESTS_PER_PEER = 6
/**
 * Milliseconds until a ballot is offered again after a peer was busy or did not answer. By then the peer's
 * queue has moved on.
 */
export const LOAD_REST_MS = 250
/**
 * The longest pause of a peer that was busy or did not answer. It starts at twice {@link LOAD_REST_MS} and
 * doubles with each failure in a row.
 */
export const LOAD_REST_MAX_MS = 1000
/**
 * Milliseconds between two polls while a block may come: shorter than a block interval, because measured
 * times are up to this much too long.
 */
export const LOAD_LOOK_MS = 40
/**
 * A load reads from another peer if this one has had no new block for so long. A network makes one each
 * second, even without ballots.
 */
export const LOAD_QUIET_MS = 3000
/** How long a peer may take to send new blocks. Then the load asks another one. */
export const LOAD_ANSWER_MS = 10_000
export const LOAD_PROGRESS_MS = 5000
/** Milliseconds between two polls of `light watch`: about the block interval of a quiet network. */
export const LIGHT_WATCH_MS = 500
/** The longest trusting period that can be set: ten years. Without the option, there is no limit. */
export const TRUSTING_DAYS_MAX = 3650
/**
 * Blocks between a decision of the validators and its effect on a test network, so that a rehearsal takes
 * seconds instead of an hour.
 */
export const TESTNET_NOTICE_BLOCKS = 10
/**
 * How long others can approve a proposal without a height, as a multiple of the network's notice: a day if
 * the notice is an hour.
 */
export const APPROVAL_NOTICES = 24
/**
 * Digits of a motion's id that a person must type at least. Among a thousand motions no two share them,
 * unless somebody made them so on purpose.
 */
export const MOTION_DIGITS_MIN = 8
/** Digits of an id that need no confirmation: two motions that share them cost 2^80 hashes. */
export const SAFE_ID_DIGITS = 40
export const HEIGHT_MAX = 999_999_999
/** Milliseconds between two frames of `top`: the block interval of a quiet network. */
export const TOP_INTERVAL_MS = 1000
/** The width of a frame of `top` without a terminal. */
export const TOP_COLUMNS = 120
/**
 * Where commands look for free ports, without the second number. Linux gives ports from 32,768 on to programs
 * that ask for any port.
 */
export const FREE_PORTS: readonly [number, number] = [20_000, 32_768]
export const MAX_PORT_TRIES = 1000
