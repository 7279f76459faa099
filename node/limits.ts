/** The limits and delays of a node, each with its reason. */
import { assert } from '../core/base/index.ts'

const KIB = 1024
const MIB = 1024 * KIB
const GIB = 1024 * MIB

// ---- long work ----------------------------------------------------------------------------------------------------------
/** How often long work logs its progress. */
export const PROGRESS_INTERVAL_MS = 5000

// ---- settings -------------------------------------------------------------------------------------------------------
/** Fits into one line of `psephos status`. The genesis file has the same limit. */
export const MAX_NAME_LENGTH = 64
/** A host needs only a few addresses: TCP and WebSockets, for IPv4 and IPv6. */
export const MAX_LISTEN_ADDRESSES = 16
/** Characters of one address. The genesis file has the same limit. */
export const MAX_ADDRESS_LENGTH = 256
/** Peers besides the validators that a node stays connected with. libp2p allows more connections. */
export const MAX_PEER_ADDRESSES = 64
/** Characters of `node.yaml`: room for every list at its limit, and as much again for comments. */
export const MAX_SETTINGS_CHARACTERS: number = 64 * KIB

// ---- cards ----------------------------------------------------------------------------------------------------------
/** Enough for a card with the most and longest addresses and a few signatures. */
export const MAX_CARD_BYTES: number = 8 * KIB
/** Founders agree within weeks. An older card comes from an earlier attempt, and its keys may be lost. */
export const CARD_LIFETIME_MS: number = 90 * 24 * 3_600_000

// ---- keys and passphrases -------------------------------------------------------------------------------------------
/** A keystore or a trustee's backup has about 500 bytes, a plain key 65. */
export const MAX_KEY_FILE_BYTES: number = 4 * KIB
/** scrypt's parameter n for new files: each guess costs 128 MiB and some tenths of a second. */
export const SCRYPT_N: number = 2 ** 17
/** Range of n that is accepted. Below it a key is not protected; above it a file could demand over 1 GiB. */
export const MIN_SCRYPT_N: number = 2 ** 10
export const MAX_SCRYPT_N: number = 2 ** 20
/** Characters of a new passphrase. Shorter ones can be guessed; longer ones are probably the wrong file. */
export const MIN_PASSPHRASE_LENGTH = 8
export const MAX_PASSPHRASE_LENGTH = 1024

// ---- backups --------------------------------------------------------------------------------------------------------
/** Files in a backup: enough for a terabyte in LevelDB tables of 2 MB. */
export const MAX_BACKUP_FILES = 500_000
/** Bytes of a backup's manifest: one line of about 130 characters for each file. */
export const MAX_BACKUP_MANIFEST_BYTES: number = 80 * MIB
/** Space that a backup needs beside the database, for its manifest and LevelDB's last log as a table. */
export const BACKUP_SLACK_BYTES: number = 32 * MIB
/** Database faults that are listed, as many as a person would read. Further ones are only counted. */
export const MAX_REPORTED_FAULTS = 50

// ---- pool -----------------------------------------------------------------------------------------------------------
/** Transactions in the pool: one minute of load at the rate that the design requires. */
export const MAX_POOL_TRANSACTIONS = 30_000
/** Bytes of the pool: a full pool of ordinary ballots (2 kB), or a few hundred of the largest ones. */
export const MAX_POOL_BYTES: number = 64 * MIB
/**
 * Clients' transactions are accepted while fewer wait than this many times the largest of the last blocks. So
 * blocks can grow from one to the next, and under overload the pool holds the work of a few seconds, which
 * all validators have verified before a proposal names it.
 */
export const WAITING_BLOCKS = 3
/** How many of the last blocks count for that. */
export const WAITING_BLOCKS_MEMORY = 4
/** Transactions that may always wait: about a second of load. */
export const MIN_WAITING_TRANSACTIONS = 1024
/**
 * How long a client's transactions wait for a place in the pool. This is long because clients send refused
 * ballots again, and each costs as much as a new one.
 */
export const SUBMISSION_PATIENCE_MS = 20_000
/** How often a node looks for places while clients wait for them: several times in a block interval. */
export const SUBMISSION_LOOK_MS = 50
/**
 * Transactions that a request may bring in its turn while others wait. Verifying them takes a millisecond or
 * two.
 */
export const SUBMISSION_TURN = 32
/**
 * An election, an institution or a sender may use this many times the free space of the pool. A single busy
 * one can fill eight ninths of the pool, two of them nearly half each.
 */
export const ROOM_SHARE = 8
/**
 * The part of the pool that only governance and evidence may use, because several busy elections can fill the
 * rest.
 */
export const VALIDATORS_RESERVE: number = 1 / 64
/**
 * Ballots of one credential that may wait at once: a voter can change their mind twice within a block (T10).
 * Also a trustee's transactions of one kind.
 */
export const MAX_POOL_PER_SLOT = 3
/**
 * Maximum number of ballots of one administrator's elections that wait for the next minute because their
 * voters cast too often. It is small, because they keep their space for long. Clients send further ones
 * again.
 */
export const MAX_POOL_EARLY = 64
/** Evidence against one validator that may wait at once. Only the first one convicts. */
export const MAX_POOL_EVIDENCE = 1
/** Remembered ids of verified transactions that are not final: those of a full pool and of some proposals. */
export const MAX_VERIFIED_IDS = 65_536
/** Remembered ids of ballots with invalid proofs, so that a repeated ballot is not verified again. */
export const MAX_REFUSED_IDS = 8192
/**
 * Transactions a second that one peer may send: four times the highest measured load, because one peer may
 * forward the load of the whole network.
 */
export const PEER_TRANSACTIONS_PER_SECOND = 4000
/** Transactions that one peer may send at once, for example after a delay: a few seconds at that rate. */
export const PEER_TRANSACTIONS_BURST = 16_384
/**
 * Transactions that a wrong accelerator takes from the budget of the peer that sent it, about as costly as
 * the verification that it caused.
 */
export const WRONG_ACCELERATOR_TRANSACTIONS = 8
/** Peers whose budgets are remembered. A host has fewer connections than this. */
export const MAX_PEER_BUDGETS = 1024
/**
 * After a batch, the next one waits this long for each transaction in it, up to the interval below. So a
 * single ballot leaves at once, and under load each batch carries many, because each has a fixed cost.
 */
export const GOSSIP_BATCH_TRANSACTION_MS = 40
/** Longest time between two batches that are not full. */
export const GOSSIP_BATCH_INTERVAL_MS = 200
/**
 * Bytes of a gossiped batch. A node verifies all its proofs before it forwards the batch, and must finish
 * while gossip still remembers the message. A full batch of yes/no ballots fits, because a small rest would
 * wait, and cost every node nearly as much as the batch.
 */
export const MAX_GOSSIP_BATCH_BYTES: number = 320 * KIB
/** Transactions in a gossiped batch: as many ballots as are verified at once. */
export const MAX_GOSSIP_BATCH_TRANSACTIONS = 256
/**
 * The node gossips a transaction again if it is not final after this time, because gossip may have lost it
 * (T27).
 */
export const REPUBLISH_AFTER_MS = 5000
/**
 * The longest pause before a transaction is gossiped again. The pause doubles each time, because most
 * transactions that wait for long wait for their turn.
 */
export const REPUBLISH_PAUSE_MAX_MS = 40_000
/**
 * Transactions that are gossiped again each time at most: a tenth of what a fast network can process
 * meanwhile.
 */
export const MAX_REPUBLISHED_TRANSACTIONS = 512
/**
 * One transaction is gossiped again for this many that became final since the last time. So repeats do not
 * take most of a slow network's capacity.
 */
export const SETTLED_PER_REPUBLISHED = 4
/**
 * At least this many are gossiped again. If few became final, the other validators may not have received
 * them.
 */
export const MIN_REPUBLISHED_TRANSACTIONS = 128

// ---- verification ---------------------------------------------------------------------------------------------------
/** Ballots that wait for verification: one to a few seconds of work. Further ballots are refused. */
export const MAX_VERIFIER_JOBS = 2048
/**
 * When this many ballots wait (eight ninths of it for one election), clients get the answer `busy`, and only
 * other nodes' ballots are accepted.
 */
export const MAX_SUBMITTED_JOBS = 512
/** Threads that verify ballots. No validator's machine has more cores to spare. */
export const MAX_VERIFIER_THREADS = 64
/**
 * Work that a thread gets at once, in milliseconds. Short, so that an urgent ballot does not wait long behind
 * others.
 */
export const VERIFIER_BATCH_MS = 20
/**
 * Bytes of ballots and accelerators that a thread always gets at once if they wait: some 10 ms of a core. On
 * a busy machine, batches take longer by the clock. Smaller ones would cost more for each ballot, and so make
 * the machine busier. No batch has more bytes of ballots alone.
 */
export const ACCELERATED_BATCH_BYTES: number = 320 * KIB
/** Ballots in one batch of a thread. Larger batches are not faster for each ballot. */
export const MAX_VERIFIER_BATCH = 256
/** Batches of a thread: the current and the next one, so that it never waits for the event loop. */
export const WORKER_BATCHES = 2
/**
 * Maximum batches that go before the background. The trustee waits for that work, so a flood must not stop
 * it.
 */
export const MAX_OVERTAKING_BATCHES = 8
/**
 * Memory for the elections that a thread remembers: 2,700 with a yes/no question, or 300 with 25 answers. An
 * election that it has forgotten costs 0.7 ms.
 */
export const MAX_WORKER_ELECTIONS_BYTES: number = 64 * MIB
/** How often a ballot is tried if its thread dies: first with others, then alone, then alone once more. */
export const MAX_BALLOT_TRIES = 3
/** The node gives up after this many threads have died in a row without a result. */
export const MAX_LIFELESS_THREADS = 8
/**
 * How much nicer the threads that verify ballots are than the node, so that agreement gets a core. Beside two
 * busy programs, 4 was faster (1.2 s) than 10 (5 s).
 */
export const WORKER_NICENESS = 4
/**
 * Ballots of past blocks that go to the verifier at once. Small, so that the node notices a stop or a failure
 * soon.
 */
export const RECHECK_BALLOTS = 16
/**
 * Blocks without such ballots that are passed before the progress is saved. Saving after every block would
 * cost more than checking it.
 */
export const RECHECK_BLOCKS = 256

// ---- chain ----------------------------------------------------------------------------------------------------------
/** Remembered executed proposals. A height needs one, and one more for each round change. */
export const MAX_EXECUTED_BLOCKS = 8
/** Decoded blocks that are cached while replaced ballots are looked up. */
export const MAX_CACHED_BLOCKS = 8
/** How far a block's time may be ahead of this validator's clock (design, section 4). */
export const MAX_CLOCK_LEAD_MS = 2000
/**
 * How old a new block may be when it arrives in round 0, if an election was due to change since its time. The
 * same as `MAX_CLOCK_LEAD_MS`.
 */
export const MAX_BLOCK_DELAY_MS = 2000
/**
 * Each round multiplies `MAX_BLOCK_DELAY_MS` by this, so that a block is accepted in the end. The seventh
 * round allows more than an hour.
 */
export const BLOCK_DELAY_GROWTH = 4
/**
 * How often a validator reads its clock while a block's time is too far ahead, because the clock may be
 * corrected meanwhile.
 */
export const CLOCK_LOOK_MS = 500
/**
 * Each transaction of the last block lengthens the interval before the next block by this: about its cost for
 * four daemons on two cores.
 */
export const BLOCK_INTERVAL_TRANSACTION_MS = 1
/** The longest interval, so that finality stays well below two seconds under any load. */
export const BLOCK_INTERVAL_MAX_MS = 550
/**
 * A block with this share of the largest size counts as full: it has no room for ten more ordinary ballots.
 */
export const FULL_BLOCK_SHARE = 0.98
/**
 * The pause after a commit if agreement took longer than the interval. Short, because a ballot that just
 * missed a block waits for it.
 */
export const COMMIT_PAUSE_MS = 10
/**
 * A proposer takes as many transactions as it can build in this fraction of a round, because the others
 * execute them in the same round.
 */
export const BUILD_ROUND_FRACTION = 8
/**
 * The part of a round that agreement on a block may take. If the last block took longer, the next ones are
 * smaller, so that no round is lost.
 */
export const AGREEMENT_ROUND_FRACTION = 2
/** A block may always have this many transactions. Smaller blocks do not count for these measurements. */
export const MIN_PROPOSED_TRANSACTIONS = 64

// ---- agreement ------------------------------------------------------------------------------------------------------
/** Future heights whose messages are kept. The others are at most a block ahead while we finish ours. */
export const MAX_HEIGHTS_AHEAD = 3
/**
 * Of a validator whose votes all come too late, one vote is verified in this interval to see that it is
 * alive.
 */
export const LATE_VOTE_INTERVAL_MS = 1000
/** Messages kept for one validator and future heights: its four kinds in two rounds, for each height. */
export const MAX_INBOX_PER_VALIDATOR = 24
/** Bytes of blocks kept for one validator and future heights: a few of the largest blocks. */
export const MAX_INBOX_BYTES_PER_VALIDATOR: number = 4 * MIB
/** Proposed blocks kept for one height. */
export const MAX_BLOCKS_PER_HEIGHT = 32
/** Consensus messages that wait for the core. Further ones are ignored, because their authors repeat them. */
export const MAX_MAILBOX = 4096
/** Hashes of recent consensus messages, so that immediate repeats cost nothing. */
export const MAX_SEEN_MESSAGES = 16_384
/**
 * Time after which a repeated message is processed and forwarded again. Honest validators repeat twice a
 * round. Faster repeats are dropped.
 */
export const REPEAT_INTERVAL_MS = 400
/**
 * Consensus messages that one peer may send: its own and those it forwards, for 100 validators and several
 * rounds.
 */
export const PEER_MESSAGES_PER_SECOND = 500
export const PEER_MESSAGES_BURST = 4096
/**
 * Unusual statements of one validator at one height that are processed: for later rounds, or a slot's third.
 */
export const SIGNER_STATEMENTS_PER_SECOND = 10
export const SIGNER_STATEMENTS_BURST = 64
/**
 * Each round change for a far round is journalled. A validator may send them as fast as the longest default
 * round.
 */
export const FAR_ROUND_INTERVAL_MS = 30_000
export const FAR_ROUNDS_BURST = 8
/**
 * Repeats and early statements of one validator that are forwarded: those of two rounds, in each repeat
 * interval.
 */
export const SIGNER_FORWARDS_PER_SECOND = 20
export const SIGNER_FORWARDS_BURST = 32
/** Validators whose limits are remembered: the largest set, for each height whose messages are kept. */
export const MAX_SIGNER_BUDGETS = 2048
/**
 * Blocks whose certificates are read at the start. A running validator appears in at least one of this many
 * in a row.
 */
export const RECALLED_CERTIFICATES = 16

// ---- catching up ----------------------------------------------------------------------------------------------------
/** Maximum messages that wait for the transactions of their blocks, from all peers that are not kept. */
export const MAX_ASSEMBLIES = 16
/** Maximum such messages from one peer, kept or not. A height needs one, and one more for each round. */
export const MAX_ASSEMBLIES_PER_PEER = 4
/** Complete blocks that are kept while their height may still need them: proposals of a few rounds. */
export const MAX_WHOLE_BLOCKS = 4
/** Incomplete blocks whose transactions are kept: for each sender, and for how many senders. */
export const MAX_PARTIAL_BLOCKS_PER_PEER = 2
export const MAX_PARTIAL_KEPT_PEERS = 128
export const MAX_PARTIAL_STRANGERS = 4
/** The longest accelerator of any ballot, as a multiple of the ballot's length. */
export const MAX_ACCELERATOR_RATIO = 2
/** How long fetching the transactions of a block may take. It must fit into a round. */
export const ASSEMBLY_TIMEOUT_MS = 2000
/**
 * How long only the sender of a block is asked for its transactions, or twice as long as peers took to answer
 * before. Then some others are asked too.
 */
export const ASSEMBLY_HEDGE_MS = 150
export const ASSEMBLY_HEDGE_PEERS = 3
/** How long a peer that does not speak the protocol with accelerators is asked for transactions alone. */
export const OLDER_PEER_MS = 60_000
/** How often peers are asked for their height. A block that gossip lost is noticed after this time. */
export const STATUS_INTERVAL_MS = 2000
/** Kept peers that are asked each time, and as many others. */
export const MAX_STATUS_PEERS = 16
/** How long a starting validator waits for a quorum's answers. Then it goes on with the peers it reaches. */
export const START_WAIT_MS = 3000
/** How often a starting validator asks for heights. */
export const START_STATUS_INTERVAL_MS = 200
/**
 * Peers that have never told their height are asked again after this time. Most are clients, which do not
 * answer.
 */
export const STATUS_SILENCE_MS = 30_000
/** How long the node waits for a peer's answer about its height. */
export const STATUS_TIMEOUT_MS = 2000
/** A peer that sends nothing for this time while it delivers blocks is given up. */
export const BLOCKS_TIMEOUT_MS = 10_000
/** How long a block may take by gossip before the node requests it. */
export const SYNC_GRACE_MS = 300
/** Blocks requested at once, within the network's limit. */
export const SYNC_BATCH_BLOCKS = 64
/**
 * Bytes accepted in one answer: what a peer sends at once (`MAX_BLOCKS_ANSWER_BYTES`). The node requests the
 * rest again, from any peer.
 */
export const SYNC_RANGE_BYTES: number = 16 * MIB
/**
 * Ranges of blocks that are fetched at once, each from another peer. One more is allowed for the next height,
 * which blocks all others.
 */
export const SYNC_RANGES = 4
/** Bytes of blocks that wait for blocks below them: room for all requested ranges. */
export const SYNC_BUFFER_BYTES: number = SYNC_RANGES * SYNC_RANGE_BYTES
/**
 * How far above the head blocks are requested: two ranges for each peer. This keeps the buffer short when
 * blocks are small.
 */
export const SYNC_WINDOW_BLOCKS: number = 2 * SYNC_RANGES * SYNC_BATCH_BLOCKS
/**
 * If the next range to import does not arrive in this time, a second peer is asked for it, so that one slow
 * peer does not delay the rest.
 */
export const SYNC_HEDGE_MS = 3000
/** A node that misses at most this many blocks asks the second peer after SYNC_GRACE_MS: a round may wait. */
export const SYNC_NEAR_BLOCKS = 4
/** How often a validator asks for heights while a height that has begun is not final. */
export const OVERDUE_STATUS_INTERVAL_MS = 500
/** Peers that it asks each time. */
export const OVERDUE_STATUS_PEERS = 4
/** How often sync logs its progress. */
export const SYNC_PROGRESS_MS = 5000
/** How long a peer is not asked again if it sent a wrong block or another peer delivered its range first. */
export const SYNC_AVOID_MS = 30_000
/** How long a peer that did not deliver is not asked again. */
export const SYNC_PATIENCE_MS = 2000
/** Peers whose heights are remembered. */
export const MAX_KNOWN_PEERS = 1024
/** After this many heartbeats without a block, diagnostics say what the network waits for. */
export const WAITING_AFTER_HEARTBEATS = 3
/**
 * Elections waiting for trustees that a report names: as many as an operator reads at once. The report's
 * counts include all.
 */
export const MAX_WAITING_ELECTIONS = 16

// ---- scores ---------------------------------------------------------------------------------------------------------
/**
 * Points for a block with an invalid certificate. An honest node checks certificates before it forwards a
 * block, so one offence disconnects the peer.
 */
export const PENALTY_BAD_BLOCK = 100
/** Points for a statement with an invalid signature. Honest nodes never store one. */
export const PENALTY_BAD_STATEMENT = 100

// ---- serving --------------------------------------------------------------------------------------------------------
/** Elections of a list that are proved before other work gets a turn: some milliseconds. */
export const LISTED_AT_ONCE = 64
/** Size of one piece of an archive. Small pieces keep a stream's buffers small. */
export const ARCHIVE_PIECE_BYTES: number = 64 * KIB
/** Archives that are read at the same time. Each needs memory for a few pieces and a share of a core. */
export const MAX_ARCHIVES_AT_ONCE = 16
/** Lowest speed of an archive's reader while other readers wait for its place: half a megabit a second. */
export const MIN_ARCHIVE_BYTES_PER_SECOND: number = 64 * KIB
/**
 * How long a reader may be slower than that. A reader that was told to come back later also counts as waiting
 * for this long.
 */
export const ARCHIVE_PATIENCE_MS = 60_000
/** Bytes of blocks in one answer. The peer asks again for the rest. */
export const MAX_BLOCKS_ANSWER_BYTES: number = 16 * MIB

// ---- HTTP -----------------------------------------------------------------------------------------------------------
/** HTTP connections: monitors and a few people, each with one or two. */
export const MAX_HTTP_CONNECTIONS = 64
/** A request is only one line and some headers, so it arrives quickly. */
export const HTTP_REQUEST_TIMEOUT_MS = 10_000
/** Characters of an HTTP token. A longer file is probably not a token. */
export const MAX_HTTP_TOKEN_LENGTH = 1024

// ---- upgrades -------------------------------------------------------------------------------------------------------
/**
 * Number of blocks over which the pace is averaged to estimate the time until an upgrade: a minute or more.
 */
export const PACE_BLOCKS = 64

// ---- health ---------------------------------------------------------------------------------------------------------
/**
 * A validator votes at each height. It counts as silent if nothing was heard of it for a heartbeat and this
 * many rounds.
 */
export const SILENT_ROUNDS = 2
/**
 * Rounds in a row that faulty proposers may cost before a node counts as stuck. If fewer validators may be
 * faulty, their number is used instead.
 */
export const MAX_LOST_ROUNDS = 2
/** A height that took this many rounds of the first length lost at least one. It is logged as slow. */
export const SLOW_HEIGHT_ROUNDS = 1
/** How long `psephos status` mentions the last slow height. */
export const SLOW_HEIGHT_MEMORY_MS = 60_000
/**
 * Slow heights count as over after this time without one. With 100 validators and one of them away, one
 * height in 100 is slow.
 */
export const SLOW_HEIGHTS_OVER_MS = 600_000
/** How often the log repeats that heights are slow. */
export const SLOW_HEIGHTS_REMINDER_MS = 3_600_000
/**
 * How many blocks a node may be behind. It asks the others for their height every two seconds, and they may
 * finalise twenty blocks in that time.
 */
export const MAX_BLOCKS_BEHIND = 32
/**
 * Free disk space below which the operator is warned. A board of a million ballots takes half a GiB, and
 * rewriting it needs as much again.
 */
export const LOW_DISK_BYTES: number = 2 * GIB
/**
 * Free disk space below which the node may fail at the next block, because the journal, the database and its
 * compaction need space at the same time.
 */
export const MIN_DISK_BYTES: number = GIB / 4
/** Clocks with NTP differ by some milliseconds. Half a second means that this clock is not synchronised. */
export const HIGH_CLOCK_OFFSET_MS = 500
/** Event loop delay that peers notice. */
export const HIGH_LAG_MS = 500
/** Event loop delay that costs the peers half of a round of the default length. */
export const MAX_LAG_MS = 1500
/** How often the machine is measured. The longest delay of the event loop is remembered for the same time. */
export const MACHINE_INTERVAL_MS = 5000
/** How often a daemon checks its own health, to log changes. */
export const HEALTH_INTERVAL_MS = 1000

// ---- trustee --------------------------------------------------------------------------------------------------------
/** How long the trustee waits for its transaction to become final before it submits it again. */
export const TRUSTEE_RETRY_MS = 5000
/**
 * Maximum number of transactions that a trustee submits for one administrator before it looks for new duties.
 */
export const MAX_ACTS_PER_ADMINISTRATOR = 32
/**
 * Administrators for which a trustee does one kind of work side by side. Each recount or shuffle needs
 * threads.
 */
export const MAX_TRUSTEE_LANES = 4
/**
 * How long a trustee without a validator waits for one kind of reads before it goes on with what it knows.
 */
export const TRUSTEE_READ_WAIT_MS = 500
/**
 * How many passes a trustee without a validator reads only the end of a long list of elections: about ten
 * minutes.
 */
export const WHOLE_LIST_PASSES = 600
/**
 * Elections with this trustee's key that a trustee without a validator reads in one pass: about a second of
 * requests. The next pass reads further ones.
 */
export const MAX_OWN_READS = 32
/**
 * Unknown listed elections that it reads in one pass. This limits the delay that a peer can cause with
 * invented elections.
 */
export const MAX_NEW_READS = 32
/**
 * How often it asks for a transaction, two peers each time, before it retries later. Nearly all peers have
 * the transaction.
 */
export const MAX_TRANSACTION_QUESTIONS = 4
/**
 * Exchanges that a trustee without a validator keeps in memory while their tickets are opened: those of a few
 * large elections.
 */
export const MAX_KNOWN_EXCHANGES = 64
/** Remembered elections that are over or belong to other trustees. A forgotten one is read once more. */
export const MAX_SETTLED_ELECTIONS = 65_536
/** How often a trustee without a validator stores the newest head. */
export const LIGHT_SYNC_MS = 60_000
/** Highest minimum number of voters that a trustee can set: the size of the largest roll. */
export const MAX_TRUSTEE_MIN_VOTERS: number = 2 ** 20
/** Maximum bytes of the record of decryptions that all elections share: about 10,000 elections. */
export const MAX_SHARED_RECORD_BYTES: number = 4 * MIB
/**
 * Maximum bytes of a file of a trustee's records. Earlier releases let the shared one grow just past 32 MiB.
 */
export const MAX_DECRYPTIONS_BYTES: number = 64 * MIB
/** How often a recount logs its progress. */
export const RECOUNT_PROGRESS_MS = 30_000

assert(MIN_SCRYPT_N <= SCRYPT_N && SCRYPT_N <= MAX_SCRYPT_N, 'files that are written can be read')
assert(MAX_GOSSIP_BATCH_BYTES <= MAX_POOL_BYTES, 'what is gossiped at once fits the pool')
assert(PEER_TRANSACTIONS_BURST >= MAX_GOSSIP_BATCH_TRANSACTIONS, 'a peer may bring a whole batch')
assert(RECHECK_BALLOTS <= MAX_VERIFIER_JOBS, 'the background is never refused for its size')
assert(MAX_BALLOT_TRIES < MAX_LIFELESS_THREADS, 'one ballot alone does not stop a node')
assert(MAX_VERIFIER_BATCH * WORKER_BATCHES <= MAX_VERIFIER_JOBS, 'a thread can be kept busy')
assert(MAX_ASSEMBLIES_PER_PEER < MAX_ASSEMBLIES, 'one peer has not all blocks by reference')
assert(ASSEMBLY_HEDGE_MS < ASSEMBLY_TIMEOUT_MS, 'others are asked before the time is over')
assert(START_STATUS_INTERVAL_MS < START_WAIT_MS, 'a starting validator asks before it gives up')
assert(SYNC_BUFFER_BYTES >= SYNC_RANGE_BYTES, 'a range fits the buffer')
assert(MIN_DISK_BYTES < LOW_DISK_BYTES && MIN_DISK_BYTES > MAX_POOL_BYTES, 'a full disk is announced')
assert(HIGH_CLOCK_OFFSET_MS < MAX_CLOCK_LEAD_MS && HIGH_LAG_MS < MAX_LAG_MS, 'a warning comes first')
assert(SYNC_RANGE_BYTES >= MAX_BLOCKS_ANSWER_BYTES, 'an honest answer is taken whole')
assert(SYNC_WINDOW_BLOCKS >= SYNC_BATCH_BLOCKS, 'a range fits the window')
assert(ARCHIVE_PIECE_BYTES <= MAX_BLOCKS_ANSWER_BYTES, 'pieces are smaller than answers')
