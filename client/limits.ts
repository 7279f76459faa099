/** The client's limits, each with its reason. The network and the ledger define the sizes of messages. */

/** Number of peers that a read asks at once. With two, an honest peer can contradict a liar. */
export const READ_PEERS = 2
/**
 * How long to wait for a peer, in addition to twice the time that another peer needed. This is short compared
 * with a step of a key ceremony.
 */
export const GRACE_MS = 2000
/** Replaces `GRACE_MS` for a peer that was late recently. */
export const SHORT_GRACE_MS = 500
/** How long a late peer is asked after all others. This covers several steps of a key ceremony. */
export const LATE_FOR_MS = 60_000
/** How long a request may continue after its question has ended. A peer has this long for a submission. */
export const LINGER_MS = 60_000
/** How long any answer may take: a fixed time, plus the time to transfer its bytes on a slow mobile line. */
export const ANSWER_PATIENCE_MS = 90_000
export const SLOWEST_BYTES_PER_MS = 1
/**
 * How many parallel requests a client leaves unused below a peer's limit. A request that has ended here may
 * still be open at the peer.
 */
export const ENDING_REQUESTS = 2
/** Maximum peers that get a submission. Of 22 validators, at most 7 are faulty. */
export const SUBMIT_PEERS_MAX = 8
/**
 * Maximum addresses that a client keeps: two (TCP and WebSockets) for each member of the largest validator
 * set.
 */
export const ADDRESSES_MAX = 512
/**
 * Maximum transactions in one submission request. A peer verifies all of them before it answers, within the
 * protocol's time limit.
 */
export const SUBMIT_BATCH_MAX = 8
/**
 * Maximum bytes of one submission request: far below the network's limit for a message, and above the largest
 * transaction.
 */
export const SUBMIT_BATCH_BYTES_MAX: number = 512 * 1024
/** Maximum elections in one answer: ten times the number for which a network is designed. */
export const ELECTIONS_MAX = 10_000
/**
 * Maximum length of a list that a client reads whole: three full answers. Of a longer one it reads the live
 * and the newest elections.
 */
export const WHOLE_LIST_MAX: number = 3 * 4096
/**
 * Minimum elections in each piece of a list but the last. A peer can always send this many, and the longest
 * whole list then needs 48 pieces.
 */
export const ELECTIONS_PIECE_MIN = 256
/**
 * Maximum electorates of a poll that are read at once. Each read asks two peers.
 */
export const ELECTORATES_AT_ONCE = 4
/**
 * Maximum bytes of an answer with one record and its proofs: the largest draft, a tally and all decryptions.
 */
export const ANSWER_BYTES_MAX: number = 64 * 1024 * 1024
/**
 * Maximum bytes of an archive in memory, so that it fits one buffer: about 400,000 ballots with five choices.
 */
export const ARCHIVE_BYTES_MAX: number = 2 * 1024 * 1024 * 1024
/** Maximum data files that one event of a board names. The Setup event has four. */
export const EVENT_DATA_MAX = 4
/** Maximum bytes of a data file that names other files. It contains only some hashes and numbers. */
export const EVENT_DATA_BYTES_MAX = 4096
/**
 * How long the client keeps asking peers that are too busy to send an archive. Another client may need this
 * long to download a large one.
 */
export const ARCHIVE_PATIENCE_MS = 3_600_000
/** How long to wait before asking a busy peer for an archive again. */
export const BUSY_WAIT_MS = 5000
/**
 * Maximum chunks and bytes of an answer with ballots that were left out of the board. Peers send no more at
 * once.
 */
export const LEFT_OUT_CHUNKS_MAX = 4096
export const LEFT_OUT_BYTES_MAX: number = 64 * 1024 * 1024
/**
 * Maximum characters of a receipt. It may contain every validator change that a store keeps, in base64; a
 * change of 256 validators has 33 kB.
 */
export const RECEIPT_CHARACTERS_MAX: number = 16 * 1024 * 1024
/**
 * Maximum characters of a challenge: a receipt, the largest ballot and election as quoted JSON, and the
 * randomness of all their proofs.
 */
export const CHALLENGE_CHARACTERS_MAX: number = 20 * 1024 * 1024
/** Maximum answers in a challenge, and maximum choices in an answer. No ballot has more. */
export const CHALLENGE_LIST_MAX = 512
/**
 * Maximum heads that a client remembers to notice a fork between two of its own reads. A head with 100
 * signatures takes about 20 kB.
 */
export const HEADS_REMEMBERED = 256
/** How long to pause between the first checks for finality: the time of a few blocks. */
export const POLL_INTERVAL_MS = 250
/**
 * Maximum pause between two checks for a ballot or an election. 1,000 waiting voters then ask 500 questions a
 * second, which one node can answer.
 */
export const POLL_INTERVAL_MAX_MS = 2000
/**
 * Maximum unanswered checks whether one ballot is final. A voter on another continent starts this many before
 * the first answer arrives.
 */
export const LOOKS_MAX = 4
/**
 * Number of initial checks for finality in which the client compares heads in advance, because the ballot is
 * likely to be final. Doing so for longer would overload the peers if many voters wait.
 */
export const HOPEFUL_LOOKS = 8
/**
 * How long to wait before a ballot that is not final is submitted again. The peers may have restarted and
 * lost it.
 */
export const RESUBMIT_AFTER_MS = 5000
/**
 * Maximum unanswered submissions of one ballot. More than one, so that a silent peer does not delay the
 * others.
 */
export const DELIVERIES_MAX = 3
/**
 * How long a voter waits by default until a ballot is final. That takes a tenth of a second, or some seconds
 * when the proposer changes.
 */
export const CAST_TIMEOUT_MS = 60_000
/**
 * Maximum kept ballots that are read at once: enough for a device on which a whole village votes while the
 * network is down.
 */
export const KEPT_BALLOTS_MAX = 1024
/** Number of ballots that a recount verifies in one batch. */
export const RECOUNT_BATCH = 256
/**
 * How long one peer may take for a batch of replaced ballots: about as long as reading them one by one takes.
 */
export const REPLACED_BATCH_MS = 30_000
/**
 * Maximum attempts to read one replaced ballot. After that the recount is postponed, and must verify all
 * ballots again.
 */
export const REPLACED_TRIES = 5
/**
 * How long downloading an archive for a recount may take: a fixed time, plus the time that a slow line
 * needs for its bytes.
 */
export const RECOUNT_PATIENCE_MS = 120_000
export const RECOUNT_BYTES_PER_MS = 64
/**
 * An export drops a peer that is slower than this. If two peers are, it assumes that its own line is slow.
 */
export const EXPORT_BYTES_PER_MS = 16
/**
 * Maximum bytes of the parts of an archive: the election or its trustees, a line of the roll, a ciphertext
 * with its proofs, and an event with its short files and their tar headers.
 */
export const ARCHIVE_PART_BYTES: Readonly<Record<'setup' | 'voter' | 'choice' | 'event', number>> = {
  setup: 5 * 1024 * 1024,
  voter: 128,
  choice: 1024,
  event: 4096,
}

/**
 * How long a page waits for the 5 kB kernel that multiplies by secrets. Then it computes without the kernel.
 */
export const SECRETS_WAIT_MS = 1000

// ---- enrolment ------------------------------------------------------------------------------------------------------------
/** Maximum exchanges of one election: enough for a million voters, and as many again in reserve. */
export const EXCHANGES_MAX = 256
/** How long an enrolment desk may take to answer. It asks nobody else, but it may be busy on the last day. */
export const DESK_TIMEOUT_MS = 20_000
/** Maximum bytes of an enrolment desk's answer, which contains only some addresses and signatures. */
export const DESK_ANSWER_BYTES_MAX: number = 64 * 1024

// ---- records --------------------------------------------------------------------------------------------------------------
/**
 * Minimum ballots in a row of the turnout by day, so that the day does not reveal when an individual voted
 * (T34).
 */
export const DAY_BALLOTS_MIN = 20
/** Maximum rows of the turnout by day: one month. */
export const DAY_ROWS_MAX = 31
/** Maximum blocks searched backwards for a day's last ballot: eleven hours on a quiet network, or 20 MB. */
export const QUIET_BLOCKS_MAX = 40_000

// ---- light client -------------------------------------------------------------------------------------------------------
/**
 * How far a header may be ahead of this device's clock. Validators accept 2 s, but the clocks of voters'
 * devices are often wrong by minutes.
 */
export const MAX_DRIFT_MS = 600_000
/**
 * Maximum requests to one peer for verifying one head: enough for years of validator changes, and for some
 * steps of bisection.
 */
export const LIGHT_REQUESTS_MAX = 64
/** Maximum light blocks from one peer for verifying one head. With 100 validators, 64 blocks take 0.3 s. */
export const LIGHT_BLOCKS_MAX = 1024
/** Maximum bytes of one answer with light blocks. A light block of 256 validators has 33 kB. */
export const LIGHT_ANSWER_BYTES_MAX: number = 4 * 1024 * 1024
/**
 * How long one peer may take to send the light blocks that lead to one head, so that a liar that sends slowly
 * cannot hold up the client for hours.
 */
export const LIGHT_TIMEOUT_MS = 60_000
/**
 * Maximum peers asked for the newest head if the first two show an old one. Of 22 validators, at most 7 are
 * faulty.
 */
export const LIGHT_PEERS_MAX = 8
/**
 * Maximum blocks read in a search for ids with the same first 8 digits. By chance, only 1 id in 2^32 matches.
 */
export const BLOCKS_WITH_LIKE_IDS_MAX = 16
/** Maximum recent heads that the store keeps, to compare them with the head of a peer that is behind. */
export const STORED_HEADS_MAX = 16
/** Maximum validator changes that the store keeps, to verify past heads: decades of yearly changes. */
export const STORED_ENDS_MAX = 256
/**
 * Maximum characters of a fork file: several times the size of two light blocks with the most validators, in
 * hexadecimal and base64.
 */
export const FORK_CHARACTERS_MAX: number = 512 * 1024
/**
 * How far a head may lag behind another peer's head or the clock before it is stale. If three heartbeats are
 * longer, they are the limit.
 */
export const STALE_AFTER_MS = 30_000
