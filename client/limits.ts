/** The client's limits, each with its reason. The network and the ledger define the sizes of messages. */

/** Number of peers that a read asks at once. If one of the two lies, the other can contradict it. */
export const READ_PEERS = 2
/**
 * How long to wait for a slow peer, in addition to twice the time that the first usable answer took. A step
 * of a key ceremony lasts much longer, so this wait cannot make a trustee miss the step's deadline.
 */
export const GRACE_MS = 2000
/** How long to wait, instead of `GRACE_MS`, for a peer that was late recently. */
export const SHORT_GRACE_MS = 500
/** How long a peer is asked last after it was late. This time covers several steps of a key ceremony. */
export const LATE_FOR_MS = 60_000
/**
 * How long a request to a late peer may continue after the client has stopped waiting for it. This equals the
 * time that a peer has to answer a submission.
 */
export const LINGER_MS = 60_000
/** How long any answer may take: a fixed time, plus the time to transfer its bytes on a slow mobile line. */
export const ANSWER_PATIENCE_MS = 90_000
export const SLOWEST_BYTES_PER_MS = 1
/**
 * Number of parallel requests by which the client stays below a peer's limit. A request that has ended at the
 * client may still count as open at the peer.
 */
export const ENDING_REQUESTS = 2
/**
 * Maximum number of peers that get a submission. In a network of 22 validators at most 7 are faulty, so any 8
 * include an honest one.
 */
export const SUBMIT_PEERS_MAX = 8
/**
 * Maximum number of addresses that a client keeps: two (TCP and WebSockets) for each member of the largest
 * validator set.
 */
export const ADDRESSES_MAX = 512
/**
 * Maximum number of transactions in one submission request. A peer verifies all of them before it answers,
 * within the protocol's time limit.
 */
export const SUBMIT_BATCH_MAX = 8
/**
 * Maximum bytes of one submission request: far below the network's limit for a message, and above the largest
 * transaction.
 */
export const SUBMIT_BATCH_BYTES_MAX: number = 512 * 1024
/** Maximum number of elections in one answer: ten times the number for which a network is designed. */
export const ELECTIONS_MAX = 10_000
/**
 * Maximum length of an election list that a client reads in full; it fills three answers. From a longer list,
 * the client reads only the unfinished and the newest elections.
 */
export const WHOLE_LIST_MAX: number = 3 * 4096
/**
 * Minimum number of elections in each piece of the election list, except the last piece. A peer can always
 * send this many, so a list of `WHOLE_LIST_MAX` needs at most 48 pieces.
 */
export const ELECTIONS_PIECE_MIN = 256
/** Maximum number of a poll's electorates that are read in parallel. Each read asks two peers. */
export const ELECTORATES_AT_ONCE = 4
/**
 * Maximum bytes of an answer with one election record and its proofs. It has room for the largest draft, a
 * tally and all decryptions.
 */
export const ANSWER_BYTES_MAX: number = 64 * 1024 * 1024
/**
 * Maximum bytes of an archive in memory, so that it fits one buffer: about 400,000 ballots for a question
 * with five answers.
 */
export const ARCHIVE_BYTES_MAX: number = 2 * 1024 * 1024 * 1024
/** Maximum number of data files that one event of a board names. The Setup event has four. */
export const EVENT_DATA_MAX = 4
/**
 * Maximum bytes of an archive's data file that refers to other files. Such a file contains only a few hashes
 * and numbers.
 */
export const EVENT_DATA_BYTES_MAX = 4096
/**
 * How long the client keeps asking peers that are too busy to send an archive. Another client may need this
 * long to download a large archive from them.
 */
export const ARCHIVE_PATIENCE_MS = 3_600_000
/** How long to wait before asking a busy peer for an archive again. */
export const BUSY_WAIT_MS = 5000
/**
 * Maximum number of chunks, and of bytes, in an answer with ballots that were left out of the board. Honest
 * peers send no more in one answer.
 */
export const LEFT_OUT_CHUNKS_MAX = 4096
export const LEFT_OUT_BYTES_MAX: number = 64 * 1024 * 1024
/**
 * Maximum characters of a receipt. It may contain every validator change that a store keeps, in base64; one
 * change takes 33 kB in a network of 256 validators.
 */
export const RECEIPT_CHARACTERS_MAX: number = 16 * 1024 * 1024
/**
 * Maximum length of a challenge file, in characters. The file holds a receipt, the ballot and the election as
 * quoted JSON, and the randomness of all proofs.
 */
export const CHALLENGE_CHARACTERS_MAX: number = 20 * 1024 * 1024
/**
 * Maximum number of questions in a challenge file, and of encrypted values for one question. No ballot has
 * more.
 */
export const CHALLENGE_LIST_MAX = 512
/**
 * Maximum number of heads that a client remembers to notice a fork between two of its own reads. A head with
 * 100 signatures takes about 20 kB.
 */
export const HEADS_REMEMBERED = 256
/** How long to pause at first between two checks whether a ballot is final. A few blocks take this long. */
export const POLL_INTERVAL_MS = 250
/**
 * Maximum pause between two checks of a ballot's or an election's status. At this pause, 1,000 waiting voters
 * send 500 requests a second, which one node can answer.
 */
export const POLL_INTERVAL_MAX_MS = 2000
/**
 * Maximum number of pending checks whether one ballot is final. On a slow connection, such as from another
 * continent, this many checks start before the first answer arrives.
 */
export const LOOKS_MAX = 4
/**
 * For this many checks whether a ballot is final, the client compares peers' heads in advance, because a
 * ballot usually becomes final during the first checks. Doing so in later checks would overload the peers if
 * many voters wait.
 */
export const HOPEFUL_LOOKS = 8
/**
 * How long to wait before a ballot that is not final is submitted again. The peers may have restarted and
 * lost it.
 */
export const RESUBMIT_AFTER_MS = 5000
/**
 * Maximum number of pending submissions of one ballot. More than one, so that a silent peer does not delay
 * the submission to other peers.
 */
export const DELIVERIES_MAX = 3
/**
 * How long a voter waits by default for a ballot to become final. A ballot usually needs a tenth of a second,
 * or some seconds if the proposer changes.
 */
export const CAST_TIMEOUT_MS = 60_000
/**
 * Maximum number of pending ballots that are read from the device's store at once. It is enough for a whole
 * village that votes on one device while the network is down.
 */
export const KEPT_BALLOTS_MAX = 1024
/** Number of ballots that a recount verifies in one batch. */
export const RECOUNT_BATCH = 256
/**
 * How long one peer may take to send a batch of replaced ballots. Fetching the same ballots one by one would
 * take about as long.
 */
export const REPLACED_BATCH_MS = 30_000
/**
 * Maximum number of attempts to read one replaced ballot. If all fail, the recount is postponed, and must
 * then verify all ballots again.
 */
export const REPLACED_TRIES = 5
/**
 * How long downloading an archive for a recount may take: a fixed time, plus the time that a slow line needs
 * for the bytes received.
 */
export const RECOUNT_PATIENCE_MS = 120_000
export const RECOUNT_BYTES_PER_MS = 64
/**
 * Minimum speed of a peer that sends an archive for export. If two peers are slower, the client assumes that
 * its own connection is slow, and lowers the minimum.
 */
export const EXPORT_BYTES_PER_MS = 16
/**
 * Maximum bytes of each part of an archive. `setup`: the election or its trustees. `voter`: a line of the
 * roll. `choice`: one ciphertext of a ballot with its proofs. `event`: an event with its short files and
 * their tar headers.
 */
export const ARCHIVE_PART_BYTES: Readonly<Record<'setup' | 'voter' | 'choice' | 'event', number>> = {
  setup: 5 * 1024 * 1024,
  voter: 128,
  choice: 1024,
  event: 4096,
}

/**
 * How long a page waits for the 5 kB WebAssembly kernel that multiplies points by secret scalars. After this
 * time, the page computes without the kernel.
 */
export const SECRETS_WAIT_MS = 1000

// ---- enrolment ------------------------------------------------------------------------------------------------------------
/**
 * Maximum number of exchanges of one election: enough for a million voters, with a reserve exchange for each.
 */
export const EXCHANGES_MAX = 256
/**
 * How long an enrolment server may take to answer. The server waits for no other service, but may be busy on
 * the last day of enrolment.
 */
export const DESK_TIMEOUT_MS = 20_000
/** Maximum bytes of an enrolment server's answer, which contains only some addresses and signatures. */
export const DESK_ANSWER_BYTES_MAX: number = 64 * 1024

// ---- records --------------------------------------------------------------------------------------------------------------
/**
 * Minimum number of ballots in one row of the daily turnout table, so that the table does not reveal on which
 * day an individual voted (T34).
 */
export const DAY_BALLOTS_MIN = 20
/** Maximum number of rows in the daily turnout table: one month. */
export const DAY_ROWS_MAX = 31
/**
 * Maximum number of blocks searched backwards for a day's last ballot. On an idle network, these blocks cover
 * eleven hours and take 20 MB.
 */
export const QUIET_BLOCKS_MAX = 40_000

// ---- light client -------------------------------------------------------------------------------------------------------
/**
 * How far a header may be ahead of this device's clock. Validators accept 2 s, but the clocks of voters'
 * devices are often wrong by minutes.
 */
export const MAX_DRIFT_MS = 600_000
/**
 * Maximum number of requests to one peer for verifying one head: enough for years of validator changes, and
 * for some steps of bisection.
 */
export const LIGHT_REQUESTS_MAX = 64
/**
 * Maximum number of light blocks from one peer for verifying one head. With 100 validators, verifying 64
 * blocks takes 0.3 s.
 */
export const LIGHT_BLOCKS_MAX = 1024
/** Maximum bytes of one answer with light blocks. A light block of 256 validators has 33 kB. */
export const LIGHT_ANSWER_BYTES_MAX: number = 4 * 1024 * 1024
/**
 * How long one peer may take to send the light blocks that lead to one head, so that a liar that sends slowly
 * cannot hold up the client for hours.
 */
export const LIGHT_TIMEOUT_MS = 60_000
/**
 * Maximum number of peers asked for the newest head if the first two peers show a stale head. In a network of
 * 22 validators at most 7 are faulty, so any 8 include an honest one.
 */
export const LIGHT_PEERS_MAX = 8
/**
 * Maximum number of blocks read in a search for motions whose ids share their first 8 digits. Only one in
 * 2^32 ids has the same 8 digits by chance.
 */
export const BLOCKS_WITH_LIKE_IDS_MAX = 16
/**
 * Maximum number of recent heads that the store keeps, to compare them with the head of a peer that is
 * behind.
 */
export const STORED_HEADS_MAX = 16
/**
 * Maximum number of validator changes that the store keeps to verify past heads. This is enough for decades
 * of yearly changes.
 */
export const STORED_ENDS_MAX = 256
/**
 * Maximum length of a fork file, in characters. It is several times the encoded size of two light blocks of
 * the largest validator set.
 */
export const FORK_CHARACTERS_MAX: number = 512 * 1024
/**
 * How much older than another peer's head, or than the current time, a head may be before it is stale. If
 * three heartbeat intervals are longer, they are the limit.
 */
export const STALE_AFTER_MS = 30_000
