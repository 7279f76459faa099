/** Defines the client's limits. Limits on message sizes are defined in the network and ledger code. */

/** Number of peers that a read asks at once. If one of the two lies, the other can contradict it. */
export const READ_PEERS = 2
/**
 * How long to wait for a slow peer. The client adds twice the time that the first usable response took. A
 * step of a key ceremony lasts much longer, so this wait cannot make a trustee miss the step's deadline.
 */
export const GRACE_MS = 2000
/** How long to wait, instead of `GRACE_MS`, for a peer that was late recently. */
export const SHORT_GRACE_MS = 500
/**
 * How long a peer that answered late stays at the back of the queue of peers to ask. This time covers several
 * steps of a key ceremony.
 */
export const LATE_FOR_MS = 60_000
/** How long a peer that lied is not asked. The ban ends, because a damaged disk looks like a lie. */
export const BAN_MS = 60_000
/**
 * How long a request to a late peer may continue after the client has stopped waiting for it. This equals the
 * time that a peer has to answer a submission.
 */
export const LINGER_MS = 60_000
/**
 * How long any response may take: a fixed time, plus the time to transfer its bytes over a slow mobile
 * connection.
 */
export const RESPONSE_TIMEOUT_MS = 90_000
export const SLOWEST_BYTES_PER_MS = 1
/**
 * The client stays this many requests below a peer's limit on parallel requests. It needs this margin because
 * a request that has ended at the client may still count as open at the peer.
 */
export const ENDING_REQUESTS = 2
/**
 * Maximum number of peers that a submission is sent to. In a network of 22 validators, at most 7 are faulty,
 * so any 8 include an honest one.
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
 * Maximum bytes of one submission request. This is far below the network's limit for a message, but enough
 * for the largest transaction.
 */
export const SUBMIT_BATCH_BYTES_MAX: number = 512 * 1024
/**
 * Maximum number of elections in one response: ten times as many elections as a network is designed to hold.
 */
export const ELECTIONS_MAX = 10_000
/**
 * Maximum length of an election list that a client reads in full. A list of this length fills three
 * responses. If the list is longer, the client reads only the unfinished elections and the newest ones.
 */
export const WHOLE_LIST_MAX: number = 3 * 4096
/**
 * Minimum number of elections in each page of the election list, except the last page. A peer can always
 * send this many, so a list of `WHOLE_LIST_MAX` elections needs at most 48 pages.
 */
export const ELECTIONS_PAGE_MIN = 256
/** Maximum number of a poll's electorates that are read in parallel. Each read asks two peers. */
export const ELECTORATES_AT_ONCE = 4
/** Maximum number of a series' members that are read in parallel. */
export const MEMBERS_AT_ONCE = 8
/**
 * Maximum bytes of a response with one election record and its proofs. It has room for the largest draft, a
 * tally and all decryptions.
 */
export const RESPONSE_BYTES_MAX: number = 64 * 1024 * 1024
/**
 * Maximum bytes of an archive in memory, so that the archive fits in one buffer. This is enough for about
 * 400,000 ballots for a question with five answers.
 */
export const ARCHIVE_BYTES_MAX: number = 2 * 1024 * 1024 * 1024
/**
 * How long a look-up may take if a new ballot is to replace the ballot that it finds. In this time no voter
 * gives up on one device and casts a ballot on another (`voting/replacement.ts`).
 */
export const PROMPT_LOOK_UP_MS = 15_000
/** Maximum number of data files that belong to one event on a board. The Setup event has four. */
export const EVENT_DATA_MAX = 4
/**
 * Maximum bytes of a data file in an archive, if that file refers to other files. Such a file contains only a
 * few hashes and numbers.
 */
export const EVENT_DATA_BYTES_MAX = 4096
/**
 * How long the client keeps asking peers that are too busy to send an archive. Another client may need this
 * long to download a large archive from them.
 */
export const ARCHIVE_BUSY_TIMEOUT_MS = 3_600_000
/** How long to wait before asking a busy peer for an archive again. */
export const BUSY_WAIT_MS = 5000
/**
 * Maximum number of chunks, and of bytes, in a response that lists the ballots left out of the board. Honest
 * peers never exceed these limits.
 */
export const LEFT_OUT_CHUNKS_MAX = 4096
export const LEFT_OUT_BYTES_MAX: number = 64 * 1024 * 1024
/**
 * Maximum length of a receipt, in characters. A receipt may contain every validator change that a store
 * keeps, encoded as base64. One change takes 33 kB in a network of 256 validators.
 */
export const RECEIPT_CHARACTERS_MAX: number = 16 * 1024 * 1024
/** Maximum number of receipts in one file. No series has more ballot papers or motions. */
export const RECEIPTS_MAX = 128
/**
 * Maximum length of a challenge file (see `voting/challenge-file.ts`), in characters. The file holds a receipt,
 * the ballot and the election as quoted JSON, and the randomness of all proofs.
 */
export const CHALLENGE_CHARACTERS_MAX: number = 20 * 1024 * 1024
/**
 * Maximum number of questions in a challenge file, and of encrypted values for one question. No ballot
 * exceeds this limit.
 */
export const CHALLENGE_LIST_MAX = 512
/**
 * Maximum number of heads that a client remembers, so that it can detect a fork by comparing heads from
 * different reads. A head with 100 signatures takes about 20 kB.
 */
export const CACHED_HEADS_MAX = 256
/**
 * How long to pause, initially, between checks for whether a ballot is final. The network makes a few blocks
 * in this time.
 */
export const POLL_INTERVAL_MS = 250
/**
 * Maximum pause between two checks of a ballot's or an election's status. With this pause, 1,000 waiting
 * voters send 500 requests a second, which one node can handle.
 */
export const POLL_INTERVAL_MAX_MS = 2000
/** Minimum number of missing headers for which a program reads whole blocks in one request. */
export const HEADER_BATCH_MIN = 8
/** How long a program that follows an election or the blocks waits at least between two reads. */
export const FOLLOW_PAUSE_MS = 1000
/** How long a telephone in a meeting waits at least before it asks again about the motions. */
export const MEETING_PAUSE_MS = 800
/**
 * Maximum number of such pauses before a telephone that polls asks a second peer, and about other motions.
 */
export const MEETING_ROUNDS_PER_SURVEY = 4
/** Maximum number of motions that a telephone reads on a peer's word after one pause. If more, it polls. */
export const MEETING_READS_MAX = 2
/**
 * Maximum number of a client's watches that hold requests at once. Further ones poll. A browser opens six
 * connections to a host, and reads need some of them.
 */
export const WATCHES_MAX = 4
/** Maximum number of changed elections that a watch tells apart: more than a meeting has. */
export const WATCHED_NAMES_MAX = 512
/** How long the response to `watch` may be overdue before the client takes the connection to be dead. */
export const WATCH_GRACE_MS = 3000
/** How long a client that has heard of a change waits for the peer that is to send its proofs. */
export const WATCHED_PROOFS_MS = 500
/** How long a client polls before it tries again the peers that did not hold a `watch` request. */
export const WATCH_RETRY_MS = 30_000
/** How long a watch waits by default before the client reads anyway, in case both peers hide a change. */
export const READ_ANYWAY_MS = 600_000
/** How long a listener to events waits at most, because peers announce only the changes of elections. */
export const EVENTS_READ_MS = 30_000
/** Maximum number of counts whose ends a listener asks for at once. */
export const COUNT_ENDS_AT_ONCE = 2
/**
 * How long to wait before resubmitting a ballot that is not yet final. The peers may have restarted and lost
 * the ballot.
 */
export const RESUBMIT_AFTER_MS = 5000
/**
 * How long to wait for a ballot's proof before more peers get the ballot. With the first two pauses, one peer
 * that swallows ballots delays a voter by at most 2 s.
 */
export const FIRST_ROUND_PAUSES_MS: readonly number[] = [1900, 1800, 3000]
/**
 * How long a peer may hold back its response while the client must soon learn whether it took the ballot. It
 * is almost the first two pauses. So in a crowd, the proof comes over the open connection before a third peer
 * is asked.
 */
export const SHORT_CAST_WAIT_MS = 3600
/** How long before the closing a ballot goes to all peers at once. */
export const LAST_MINUTE_MS = 60_000
/** How long to pause, initially and at most, before asking busy peers again. */
export const BACK_OFF_MS = 1000
export const BACK_OFF_MAX_MS = 20_000
/**
 * How long a voter waits by default for a ballot to become final. A ballot usually needs a tenth of a second,
 * or a few seconds if the proposer changes.
 */
export const CAST_TIMEOUT_MS = 60_000
/** How long that wait can become while peers are busy. */
export const IN_LINE_MAX_MS = 600_000
/** How long a voter's read is repeated while peers are busy. */
export const READ_IN_LINE_MS = 180_000
/** How long a voter's read is repeated while its node is away: enough for a restart. */
export const READ_AWAY_MS = 30_000
/** How long a look-up of a voter is used for preparing a ballot. It covers reading a long ballot paper. */
export const LOOK_UP_CACHE_MS = 900_000
/** How long before the closing a voter is looked up again, so that no ballot is signed too late. */
export const CLOSING_NEAR_MS = 10_000
/** Maximum number of elections for which a client keeps a look-up: more than the papers of one voter. */
export const CACHED_LOOK_UPS_MAX = 32
/** How long a voter waits by default for return codes. It outlasts the restart of a trustee's node. */
export const DIGITS_TIMEOUT_MS = 60_000
/**
 * How long to pause, initially, before asking for envelopes again. A slow telephone has its responses by
 * then.
 */
export const ENVELOPES_PAUSE_MS = 500
/** How long the test of the trustees for return codes waits by default for one that does not answer. */
export const MEMBERS_TIMEOUT_MS = 5000
/**
 * Maximum number of pending ballots that are read from the device's store at once. It is enough for a whole
 * village that votes on one device while the network is down.
 */
export const PENDING_BALLOTS_MAX = 1024
/**
 * How long one peer may take to send a batch of replaced ballots. Fetching the same ballots one by one would
 * take about as long.
 */
export const REPLACED_BATCH_MS = 30_000
/**
 * Maximum number of attempts to read one replaced ballot. If all attempts fail, the recount is postponed, and
 * it later has to verify all ballots again.
 */
export const REPLACED_TRIES = 5
/**
 * How long it may take to download an archive for a recount: a fixed time, plus the time that a slow
 * connection would need for the bytes received so far.
 */
export const RECOUNT_TIMEOUT_MS = 120_000
export const RECOUNT_BYTES_PER_MS = 64
/**
 * Minimum speed of a peer that sends an archive for export. If two peers are slower, the client assumes that
 * its own connection is slow, and lowers the minimum.
 */
export const EXPORT_BYTES_PER_MS = 16
/**
 * Maximum bytes of each part of an archive:
 * - `setup`: the election or its trustees
 * - `voter`: a line of the roll
 * - `choice`: one ciphertext of a ballot, with its proofs
 * - `event`: an event, with its short files and their tar headers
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

// ---- enrolment
// -----------------------------------------------------------------------------------------------------------
/**
 * Maximum number of exchanges for one election. This is enough for a million voters, even if every exchange
 * has a reserve exchange.
 */
export const EXCHANGES_MAX = 256
/**
 * How long an enrolment server may take to answer. The server waits for no other service, but may be busy on
 * the last day of enrolment.
 */
export const ENROLMENT_TIMEOUT_MS = 20_000
/** Maximum bytes of an enrolment server's response, which contains only some addresses and signatures. */
export const ENROLMENT_RESPONSE_BYTES_MAX: number = 64 * 1024

// ---- records
// -----------------------------------------------------------------------------------------------------------
/**
 * Minimum number of ballots in one row of the daily turnout table, so that the table does not reveal on which
 * day an individual voted (T34).
 */
export const DAY_BALLOTS_MIN = 20
/** Maximum number of rows in the daily turnout table: one month. */
export const DAY_ROWS_MAX = 31
/**
 * Maximum number of blocks to search, going backwards, for a day's last ballot. On an idle network, this many
 * blocks cover eleven hours and take 20 MB.
 */
export const QUIET_BLOCKS_MAX = 40_000
/** Maximum step of the device's clock that does not count as sleep. Browsers round both clocks by less. */
export const CLOCK_STEP_MS = 1000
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
/**
 * How long one peer may take to send the light blocks that lead to one head. Without this limit, a lying peer
 * could hold up the client for hours by sending slowly.
 */
export const LIGHT_TIMEOUT_MS = 60_000
/**
 * Maximum number of peers asked for the newest head if the first two peers show a stale head. In a network of
 * 22 validators at most 7 are faulty, so any 8 include an honest one.
 */
export const LIGHT_PEERS_MAX = 8
/**
 * Maximum number of blocks to read when searching for motions by the first 8 digits of their id. Only one in
 * 2^32 ids matches these digits by chance.
 */
export const BLOCKS_WITH_LIKE_IDS_MAX = 16
/**
 * Maximum number of recent heads that the store keeps. The client compares them with the heads of peers that
 * are lagging behind.
 */
export const STORED_HEADS_MAX = 16
/**
 * Maximum length of a fork file, in characters. This is several times what two encoded light blocks need,
 * even with the largest validator set.
 */
export const FORK_CHARACTERS_MAX: number = 512 * 1024
/**
 * How far a head may lag behind the clock or another peer's head before it counts as stale. The actual limit
 * is this value or three heartbeat intervals, whichever is longer.
 */
export const STALE_AFTER_MS = 30_000
/** How long a read is repeated while all peers are behind. It outlasts the cache of an older web server. */
export const BEHIND_WAIT_MS = 3000
/** Maximum number of those repeats. */
export const BEHIND_REPEATS_MAX: number = BEHIND_WAIT_MS / POLL_INTERVAL_MS
/**
 * Minimum number of validators at the checkpoint or genesis for trusting one node. Of fewer, one key is more
 * than a third.
 */
export const SAFE_VALIDATORS = 3
/** How long a peer's head serves to detect a fork. After this time, a look-up asks two peers again. */
export const WITNESS_MS = 3_600_000
/** Maximum number of pieces of decrypted votes that a client keeps: 16 MB. */
export const CACHED_VOTES_PIECES_MAX = 64

/** Maximum number of elections, and of pieces of votes, in a declaration: a large poll with its copies. */
export const DECLARATION_PARTS_MAX = 4096

/** Maximum number of decryption proofs that a page verifies without the arithmetic kernel, which has 67 kB. */
export const PLAIN_PROOFS_MAX = 40
/** Maximum weight of the ballots that a page counts without that kernel. The search for a count grows with it. */
export const PLAIN_WEIGHT_MAX = 100_000
/**
 * How long to wait before sending an enrolment's entry, so that any token issued afterwards has a later timestamp than
 * the voter's token. The timestamps in tokens are whole seconds.
 */
export const TOKEN_SECOND_MS = 1100
/**
 * Maximum number of server addresses taken from an enrolment server's `enrolment.json`. Thousands of
 * addresses would need too many connections, and make the enrolment file too large.
 */
export const MAX_NAMED_SERVERS = 64

/** Maximum number of limit proofs that an export verifies together. They take about 50 ms. */
export const LIMIT_PROOFS_AT_ONCE = 32
/** Maximum number of limit proofs that may come ahead of their ballots. A chunk of an archive has at most 32 ballots. */
export const WAITING_LIMIT_PROOFS_MAX = 256
