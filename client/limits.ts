/** The client's limits, each with its reason. The network and the ledger define the sizes of messages. */

/** Peers that a read asks at once: the smallest number with which one peer can contradict a liar. */
export const READ_PEERS = 2
/**
 * How long a peer is waited for beyond twice the time that another one needed: a small part of a ceremony's
 * step.
 */
export const GRACE_MS = 2000
/** The same for a peer that was late a short while ago. */
export const SHORT_GRACE_MS = 500
/** How long a peer that was late comes after the others: several steps of a ceremony. */
export const LATE_FOR_MS = 60_000
/** How long a request may go on after its question has ended: the time that a peer has for a submission. */
export const LINGER_MS = 60_000
/**
 * How long any answer may take: a fixed time, plus the time that its bytes need on a shared telephone line.
 */
export const ANSWER_PATIENCE_MS = 90_000
export const SLOWEST_BYTES_PER_MS = 1
/**
 * By how many fewer requests a client sends at once than a peer answers, because one that has ended here may
 * still be ending there.
 */
export const ENDING_REQUESTS = 2
/**
 * Peers that get a submission: more than the faulty ones of 22 validators, but limited however long the list
 * is.
 */
export const SUBMIT_PEERS_MAX = 8
/** Addresses that a client keeps: two (TCP and WebSockets) for each member of the largest validator set. */
export const ADDRESSES_MAX = 512
/**
 * Transactions in one submission request. A peer verifies all of them before it answers, within the
 * protocol's time limit.
 */
export const SUBMIT_BATCH_MAX = 8
/**
 * Bytes of one submission request: far below the network's limit for a message, and above the largest
 * transaction.
 */
export const SUBMIT_BATCH_BYTES_MAX: number = 512 * 1024
/** Elections in one answer: ten times the number for which a network is designed. */
export const ELECTIONS_MAX = 10_000
/**
 * Maximum length of a list that a client reads whole: three full answers. Of a longer one it reads the live
 * and the newest elections.
 */
export const WHOLE_LIST_MAX: number = 3 * 4096
/**
 * Smallest piece of a list, except for its last one: an answer has room for more elections, and the longest
 * whole list needs 48 pieces.
 */
export const ELECTIONS_PIECE_MIN = 256
/**
 * Electorates of a poll that are read at once. A poll of a few communes takes one round, and each read asks
 * two peers.
 */
export const ELECTORATES_AT_ONCE = 4
/** Bytes of an answer with one record and its proofs: the largest draft, a tally and all decryptions. */
export const ANSWER_BYTES_MAX: number = 64 * 1024 * 1024
/**
 * Bytes of an archive in memory: a size that one buffer can hold, about 400,000 ballots with five choices.
 */
export const ARCHIVE_BYTES_MAX: number = 2 * 1024 * 1024 * 1024
/** Data files that one event of a board names. The Setup event has four. */
export const EVENT_DATA_MAX = 4
/** Bytes of a data file that names other files. It contains only some hashes and numbers. */
export const EVENT_DATA_BYTES_MAX = 4096
/**
 * How long the client keeps asking peers that are too busy to send an archive: the time that another client
 * needs for a large one.
 */
export const ARCHIVE_PATIENCE_MS = 3_600_000
/** Pause between these attempts. */
export const BUSY_WAIT_MS = 5000
/** Limits of an answer with ballots that the board has lost: as many as peers send at once. */
export const LEFT_OUT_CHUNKS_MAX = 4096
export const LEFT_OUT_BYTES_MAX: number = 64 * 1024 * 1024
/**
 * Characters of a receipt: base64 of as many validator changes as a store keeps, with 33 kB for each change
 * of 256 validators.
 */
export const RECEIPT_CHARACTERS_MAX: number = 16 * 1024 * 1024
/**
 * Characters of a challenge: a receipt, the largest ballot and election as quoted JSON, and the randomness of
 * all their proofs.
 */
export const CHALLENGE_CHARACTERS_MAX: number = 20 * 1024 * 1024
/** Answers in a challenge, and choices in an answer: the most that one ballot has. */
export const CHALLENGE_LIST_MAX = 512
/**
 * Heads that a client remembers to notice a fork between two of its own reads. A head with 100 signatures
 * takes about 20 kB.
 */
export const HEADS_REMEMBERED = 256
/** First pause between two checks for finality: a few blocks. */
export const POLL_INTERVAL_MS = 250
/**
 * Longest pause between two checks for a ballot or an election. 1,000 waiting voters then ask 500 questions a
 * second, which one node can answer.
 */
export const POLL_INTERVAL_MAX_MS = 2000
/**
 * Checks for one ballot that may wait for an answer at once: as many as a voter on another continent begins
 * before the first answer.
 */
export const LOOKS_MAX = 4
/**
 * Checks during which the client already compares heads, because the ballot is likely to be final. Later ones
 * are too many, if many voters wait.
 */
export const HOPEFUL_LOOKS = 8
/**
 * When a ballot that is not final is submitted again. The peers may have restarted and lost it from their
 * pools.
 */
export const RESUBMIT_AFTER_MS = 5000
/**
 * Submissions of one ballot that may wait for an answer at once, so that a silent peer does not delay the
 * others.
 */
export const DELIVERIES_MAX = 3
/**
 * How long a voter waits by default until a ballot is final. That takes a tenth of a second, or some seconds
 * when the proposer changes.
 */
export const CAST_TIMEOUT_MS = 60_000
/**
 * Kept ballots that are read at once: enough for a device on which a whole village votes while the network is
 * down.
 */
export const KEPT_BALLOTS_MAX = 1024
/** Ballots that a recount verifies together. A batch takes one core a moment. */
export const RECOUNT_BATCH = 256
/**
 * How long one peer may take for a batch of replaced ballots: about as long as reading them one by one takes.
 */
export const REPLACED_BATCH_MS = 30_000
/** Reads of one replaced ballot before a recount is put off, which then has to verify all ballots again. */
export const REPLACED_TRIES = 5
/**
 * How long the transfer of an archive to be recounted may take: a fixed time, plus the time that a slow line
 * needs for its bytes.
 */
export const RECOUNT_PATIENCE_MS = 120_000
export const RECOUNT_BYTES_PER_MS = 64
/** An export leaves a peer that is slower than this. If two are, the line is taken to be slow. */
export const EXPORT_BYTES_PER_MS = 16
/**
 * Upper bounds for the parts of an archive: the election or its trustees, a line of the roll, a ciphertext
 * with its proofs, and an event with its short files and their tar headers.
 */
export const ARCHIVE_PART_BYTES: Readonly<Record<'setup' | 'voter' | 'choice' | 'event', number>> = {
  setup: 5 * 1024 * 1024,
  voter: 128,
  choice: 1024,
  event: 4096,
}

/** How long a page waits for the kernel for secrets, which has 5 kB, before it computes without. */
export const SECRETS_WAIT_MS = 1000

// ---- enrolment ------------------------------------------------------------------------------------------------------------
/** Exchanges of one election: those of a million voters, and the same in reserve. */
export const EXCHANGES_MAX = 256
/** How long an enrolment desk may take to answer. It asks nobody else, but it may be busy on the last day. */
export const DESK_TIMEOUT_MS = 20_000
/** Bytes of its answers, which have some addresses and signatures. */
export const DESK_ANSWER_BYTES_MAX: number = 64 * 1024

// ---- records --------------------------------------------------------------------------------------------------------------
/**
 * Fewest ballots in a row of the turnout by day, so that the day does not reveal when an individual voted
 * (T34).
 */
export const DAY_BALLOTS_MIN = 20
/** Rows of the turnout by day: one month. */
export const DAY_ROWS_MAX = 31
/** Blocks without a ballot that are searched before a midnight: eleven hours on a quiet network, 20 MB. */
export const QUIET_BLOCKS_MAX = 40_000

// ---- light client -------------------------------------------------------------------------------------------------------
/**
 * How far a header may be ahead of this device's clock. Validators accept 2 s, but the clocks of voters'
 * devices are often wrong by minutes.
 */
export const MAX_DRIFT_MS = 600_000
/**
 * Requests to one peer on the way to one head: enough for the validator changes of years, and for some
 * halvings.
 */
export const LIGHT_REQUESTS_MAX = 64
/**
 * Light blocks of one peer that are verified on the way to one head: 0.3 s for every 64 of them with
 * signatures of 100 validators.
 */
export const LIGHT_BLOCKS_MAX = 1024
/** Bytes of one answer. A light block of 256 validators has 33 kB. */
export const LIGHT_ANSWER_BYTES_MAX: number = 4 * 1024 * 1024
/**
 * How long one peer may take to show the way to one head, so that a liar that sends slowly cannot hold up the
 * client for hours.
 */
export const LIGHT_TIMEOUT_MS = 60_000
/**
 * Peers that are asked for the newest head if the first two show an old one: more than the faulty ones of 22
 * validators.
 */
export const LIGHT_PEERS_MAX = 8
/** Maximum blocks to read for ids that begin with the same 8 digits. By chance, 1 in 2^32 does. */
export const BLOCKS_WITH_LIKE_IDS_MAX = 16
/** Newest heads that the store keeps, to compare them with the head of a peer that is behind. */
export const STORED_HEADS_MAX = 16
/**
 * Blocks at which the validator set changed that the store keeps, to verify past heads: decades of yearly
 * changes.
 */
export const STORED_ENDS_MAX = 256
/**
 * Characters of a fork file: several times the size of two light blocks with the most validators, in
 * hexadecimal and base64.
 */
export const FORK_CHARACTERS_MAX: number = 512 * 1024
/**
 * A head is stale if it is older than another peer's, or than the clock, by more than this, or by more than
 * three heartbeats if those are longer.
 */
export const STALE_AFTER_MS = 30_000
