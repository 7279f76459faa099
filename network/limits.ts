/**
 * The limits of the network layer. Everything that a peer sends is treated as hostile until it has been
 * checked against these limits (T32).
 *
 * The code in this folder does not interpret the content of messages. The size limits for ballots and blocks
 * are based on the ledger's own limits, and a test compares the two sets of limits.
 */

const KIB = 1024
const MIB = 1024 * KIB

// ---- sizes of messages ---------------------------------------------------------------------------------------------------
/** Maximum bytes of a transaction: twice the ledger's own limit. A ballot with 50 options takes 20 KiB. */
export const MAX_TRANSACTION_BYTES: number = 512 * KIB
/**
 * Maximum bytes of an accelerator, the data that speeds up a ballot's verification. The limit is enough for
 * the coordinates of all curve points of the largest ballot.
 */
export const MAX_ACCELERATOR_BYTES: number = 512 * KIB
/**
 * Maximum number of transactions in a batch. Batches are gossiped several times a second, so the limit is
 * enough for 500 ballots a second and leaves room for bursts.
 */
export const MAX_BATCH_TRANSACTIONS = 4096
/**
 * Maximum bytes of a batch: large enough for the largest transaction, but small enough not to delay consensus
 * messages.
 */
export const MAX_BATCH_BYTES: number = MIB + 16 * KIB
/**
 * Maximum bytes of a consensus message. With 100 validators, a proposal carries 67 round changes and 67
 * prepares, about 20 KiB.
 */
export const MAX_CONSENSUS_MESSAGE_BYTES: number = 256 * KIB
/** Maximum bytes of a block: twice the ledger's own limit. */
export const MAX_BLOCK_BYTES: number = 2 * MIB
/** Maximum bytes of a commit certificate: enough for 300 validators. With 100, a certificate has 5 KiB. */
export const MAX_CERTIFICATE_BYTES: number = 64 * KIB
/** Maximum bytes of a block header. Real headers have about 200 bytes. */
export const MAX_HEADER_BYTES = 1024
/**
 * Maximum bytes of an election's record; the ledger has the same limit. A record usually takes a few
 * kilobytes, but each of up to 256 trustees may add 64 KiB of decryptions.
 */
export const MAX_RECORD_BYTES: number = 32 * MIB
/**
 * Maximum bytes of the proof in a response. It allows for an election's record, the election's key ceremony
 * (which the ledger limits to 1 MiB) and a Merkle branch.
 */
export const MAX_PROOF_BYTES: number = MAX_RECORD_BYTES + MIB + 8 * KIB
/**
 * Maximum bytes of a proof that contains only selected fields of an election's record; the ledger has the
 * same limit. It allows for the fields, five Merkle branches, and a path in a trie of ids.
 */
export const MAX_SMALL_PROOF_BYTES: number = 64 * KIB
/**
 * Maximum bytes of an election's uuid. The ledger has the same maximum, and also requires at least 14
 * characters, as Belenios does.
 */
export const MAX_UUID_BYTES = 64
/**
 * How long a request over HTTP may wait for its response to begin. Usual proxies give up after 20 s or more.
 */
export const MAX_HOLD_MS = 18_000
/**
 * How long a node may hold back its response to `cast` until the ballot is final. With the wait in the web
 * server's queue, it stays below `MAX_HOLD_MS`.
 */
export const MAX_CAST_WAIT_MS = 12_000
/** How long a client lets a node hold a `watch`. Nodes of earlier releases use all of this time. */
export const MAX_WATCH_MS = 50_000
/** How long a node holds back its response to `watch` if nothing changes. */
export const WATCH_MS: number = MAX_HOLD_MS - 500
/** Maximum number of subjects of one `watch` request: a meeting, and some corrected copies of its motions. */
export const MAX_WATCHED_SUBJECTS = 16
/** Maximum number of credentials in a request of `voters`. The ledger proves as many at once. */
export const MAX_ASKED_VOTERS = 64
/** Maximum number of elections that one response to `watch` names. */
export const MAX_WATCHED_CHANGES = 64
/** Maximum bytes of the proofs that follow a response to `watch`. Thousands of these are sent at once. */
export const MAX_WATCHED_VOTER_BYTES: number = 48 * KIB
/** Maximum bytes of the code in a submission's outcome, such as `accepted`. */
export const MAX_CODE_BYTES = 64
/**
 * Maximum bytes of a human-readable explanation, such as the reason for a refusal. Longer texts are
 * truncated.
 */
export const MAX_DETAIL_BYTES = 512
/**
 * Maximum number of heights in one response to an `acts` request, which lists the blocks that concern an
 * election. This many heights take 32 kB.
 */
export const MAX_ACT_HEIGHTS = 4096
/**
 * Maximum number of blocks in one request. The limit bounds the size of each response. A node that is further
 * behind catches up with several requests.
 */
export const MAX_BLOCKS_PER_REQUEST = 256
/** Maximum number of transaction ids in one request: as many as fit into a batch. */
export const MAX_IDS_PER_REQUEST: number = MAX_BATCH_TRANSACTIONS
/** Maximum number of keys in a validator set that is sent with a header. The ledger has the same limit. */
export const MAX_VALIDATOR_KEYS = 256
/**
 * Maximum number of certified headers (light blocks) in one response. A client needs one for each change of
 * the validator set, and a network takes years to make this many changes. If there are more, the client asks
 * again.
 */
export const MAX_LIGHT_BLOCKS = 64
/** Maximum bytes of the name of a piece of a state. It holds a few numbers. */
export const MAX_PIECE_NAME_BYTES = 32
/** Maximum number of pieces in one request. Most have a few kilobytes, and an old network has thousands. */
export const MAX_PIECES_PER_REQUEST = 64

// ---- connections ----------------------------------------------------------------------------------------------------------
/**
 * Maximum number of open connections: enough for 200 validators, observers and a hundred clients. Above
 * this number, `connection-pruning.ts` chooses a connection to close.
 */
export const MAX_CONNECTIONS = 512
/**
 * The fair share of connections for one remote host (IP address). If connections run out, a host above its
 * share loses connections first. Until then, a host may exceed its share, because a school or a whole test
 * network may be behind one address.
 */
export const CONNECTIONS_SHARE_OF_HOST: number = MAX_CONNECTIONS / 4
/**
 * Maximum number of connections per persistent peer that `connection-pruning.ts` protects from being closed.
 * A persistent peer is one that we stay connected to, such as a validator. A peer can have several
 * connections, because both sides may dial at the same time, and may dial again after a restart.
 */
export const MAX_CONNECTIONS_PER_PERSISTENT_PEER = 4
/**
 * Maximum number of connections that one remote host (IP address) may open per second. The limit is high,
 * because many voters may share one address, and a whole network may run on one machine.
 */
export const MAX_CONNECTIONS_PER_HOST_AND_SECOND = 128
/**
 * Maximum number of connections beyond `MAX_CONNECTIONS` while evicted connections are still closing. Closing
 * may take CLOSE_TIMEOUT_MS, and one host may open 128 new connections in that time.
 */
export const MAX_LEAVING_CONNECTIONS: number = 2 * MAX_CONNECTIONS_PER_HOST_AND_SECOND
/**
 * Maximum number of connections that have not proved their peer id yet. Each costs a key exchange of a few
 * milliseconds.
 */
export const MAX_PENDING_CONNECTIONS = 256
/**
 * Maximum number of connections from one remote host that have not proved their peer id yet. The limit is low
 * enough that one host's silent connections cannot lock out other hosts. It is high enough that many users
 * behind one address can still connect within a second.
 */
export const MAX_PENDING_CONNECTIONS_PER_HOST: number = MAX_PENDING_CONNECTIONS / 4
/**
 * Maximum number of sockets at a WebSocket port, including sockets that libp2p has not seen yet or has
 * refused.
 */
export const MAX_WEBSOCKET_SOCKETS: number =
  MAX_CONNECTIONS + MAX_LEAVING_CONNECTIONS + MAX_PENDING_CONNECTIONS
/** How long a connection may take to prove its peer id. */
export const UPGRADE_TIMEOUT_MS = 10_000
/**
 * How long a dial may take, including name lookup and key exchange. On a busy two-core machine, a dial takes
 * seconds.
 */
export const DIAL_TIMEOUT_MS = 10_000
/**
 * How long a TCP handshake with one IP address of a name may take, before the next address is tried. Node.js
 * allows 250 or 500 ms, which is less than a round trip between some continents.
 */
export const FAMILY_ATTEMPT_MS: number = DIAL_TIMEOUT_MS / 4
/**
 * How long a dial waits before it also tries the peer's next address. Even a peer on another continent
 * answers within this time.
 */
export const NEXT_ADDRESS_MS = 1_000
/** How long a new connection may take to identify as a member of our network. */
export const IDENTIFY_TIMEOUT_MS = 10_000
/** How long a closing connection may take to send its remaining data. */
export const CLOSE_TIMEOUT_MS = 1_000
/** Maximum number of peers whose addresses are remembered for redialling. The oldest are forgotten first. */
export const MAX_KNOWN_PEERS = 1024
/**
 * Maximum number of addresses stored for one peer. The limit applies both to dialled addresses and to the
 * addresses that the peer reports.
 */
export const MAX_ADDRESSES_PER_PEER = 8
/**
 * How long a peer may take to answer a ping. A running peer answers within this time even while it verifies
 * ballots on all cores.
 */
export const PING_TIMEOUT_MS = 20_000
export const PING_INTERVAL_MS = 10_000
/** How often a host checks which peers are silent. It divides `PING_INTERVAL_MS` and `PING_TIMEOUT_MS`. */
export const SILENCE_CHECK_MS = 5_000
/**
 * How long an expected answer may take before `peers/dead-connections.ts` takes its next step. No connection is
 * closed for this delay alone.
 */
export const LATE_ANSWER_MS = 1_000
/** How long a peer must be silent before it gets an extra ping. It exceeds the usual time between blocks. */
export const SUSPECT_SILENCE_MS = 1_500
/** How many pings a peer must answer on another connection before its silent one counts as dead. */
export const WITNESS_ROUND_TRIPS = 3
/** How often a host looks whether a connection, or its gossip, has been replaced. */
export const RECONNECT_LOOK_MS = 100
/**
 * Maximum number and age of a host's own messages that it repeats to a persistent peer whose connection was
 * lost. The age is below `SEEN_MS`, so the peer drops the messages that it already has.
 */
export const MAX_REPEATED_MESSAGES = 32
export const REPEATED_GOSSIP_AGE_MS = 10_000
/**
 * How often yamux sends pings of its own. Only the first is needed, which measures the round trip at once.
 */
export const MUXER_PING_INTERVAL_MS = 3_600_000
/**
 * How long a host waits before it first redials a peer that it must stay connected to, such as a validator.
 * Each failure doubles the wait, up to `REDIAL_CAP_MS`.
 */
export const REDIAL_FIRST_MS = 200
/** Maximum wait before a redial, so that a restarted validator is found within a few round timeouts. */
export const REDIAL_CAP_MS = 5_000
/**
 * How often a host checks its connections to the peers that it must stay connected to, such as validators.
 */
export const CONNECTION_CHECK_MS = 1_000
/**
 * How often gossip streams are checked. If two consecutive checks find a stream broken, the host closes the
 * stream's connection and dials again.
 */
export const GOSSIP_CHECK_MS: number = 5 * CONNECTION_CHECK_MS

// ---- streams -----------------------------------------------------------------------------------------------------------------
/** Maximum unread bytes of a response before the sender is paused. */
export const READ_AHEAD_BYTES: number = MIB
/** Target size of one write: small chunks of a response are combined until they reach this many bytes. */
export const GATHERED_BYTES: number = 64 * KIB
/** Maximum bytes that a sender may send before the receiver asks for more (the yamux window). */
export const STREAM_WINDOW_BYTES: number = 2 * MIB
/**
 * Maximum bytes that a paused stream may buffer before it is aborted. The limit exceeds
 * `STREAM_WINDOW_BYTES`, because the sender may still send a whole window after the pause.
 */
export const STREAM_BUFFER_BYTES: number = 4 * MIB
/** Maximum bytes of a WebSocket frame. The encryption layer sends chunks of 64 KiB, each in its own frame. */
export const MAX_WEBSOCKET_FRAME_BYTES: number = 256 * KIB
/** Maximum number of streams of one connection, for all protocols together. */
export const MAX_STREAMS_PER_CONNECTION = 256

// ---- consensus ---------------------------------------------------------------------------------------------------------------
/** Maximum bytes of a validator's signed statement. A statement has 116 bytes. */
export const MAX_STATEMENT_BYTES = 128

// ---- gossip --------------------------------------------------------------------------------------------------------------------
/**
 * Maximum bytes of a received gossip frame. A peer that exceeds the limit is briefly disconnected. Honest
 * peers stay below it, because gossipsub never sends more than 4 MiB. If its response to a request for
 * messages (IWANT) would be larger, it discards the response.
 */
export const MAX_GOSSIP_FRAME_BYTES: number = 16 * MIB
/**
 * Maximum number of protobuf fields in a gossip frame, at all depths. Gossipsub sends at most about 40,000,
 * for 5,000 messages and 20,000 ids.
 */
export const MAX_GOSSIP_FRAME_FIELDS = 50_000
/** Maximum bytes of a topic's name in a frame. Our topic names have about 100 bytes. */
export const MAX_TOPIC_NAME_BYTES = 1024
/**
 * Maximum unread bytes of a gossip stream. Above this, the stream is aborted, but the peer is not penalised.
 */
export const MAX_GOSSIP_UNREAD_BYTES: number = 2 * MAX_GOSSIP_FRAME_BYTES
/**
 * Maximum number of gossip frames that are still read after their stream has closed. Further frames are
 * dropped.
 */
export const MAX_FRAMES_AFTER_CLOSE = 16
/**
 * Maximum bytes of gossip queued for a slow peer. Transaction batches beyond the limit are dropped. If other
 * messages exceed the limit, the peer is disconnected, so its queue is empty when it reconnects.
 */
export const MAX_GOSSIP_OUTBOUND_BYTES: number = 32 * MIB
/** How long a peer may take to accept our gossip stream. */
export const GOSSIP_OPENING_TIMEOUT_MS: number = IDENTIFY_TIMEOUT_MS
/**
 * The target number of peers in a gossip mesh. If a node has at most this many peers, each message takes only
 * one hop.
 */
export const MESH_PEERS = 8
/**
 * A host with at most this many bootstrap peers sends its own messages to all of its peers. A host with more
 * sends them to its gossip mesh. A validator always sends its votes and batches to all validators, too.
 */
export const FLOOD_PUBLISH_PEERS = 16
/**
 * How long a validator collects the ids of messages before it offers them to other validators
 * (patches/direct-gossip.ts). Gossipsub reads at most ten offers of a peer each second.
 */
export const OFFER_DELAY_MS = 500
/**
 * Maximum number of validators that get each offer. If two thirds of the validators have a vote, another
 * validator gets an offer of it in more than 99 of 100 cases.
 */
export const OFFER_PEERS = 8
/** Maximum number of validators outside the mesh that get gossipsub's own offer, once a second. */
export const REPEATED_OFFER_PEERS = 1
/** Maximum number of ids of one topic in an offer. Gossipsub reads 5,000 for all topics together. */
export const MAX_OFFERED_IDS = 2500
/**
 * Maximum bytes of a message that counts as small between validators: about 50 ballots. They offer such a
 * batch instead of forwarding it, and decline no copy of it.
 */
export const MAX_SMALL_GOSSIP_BYTES: number = 64 * KIB
/**
 * How long a peer that was removed from a mesh must wait to rejoin. The wait is short, so that a validator is
 * back after about one consensus round.
 */
export const PRUNE_BACKOFF_MS = 5_000
/**
 * If a peer asks to rejoin a mesh within this time after its removal, its penalty is doubled. Gossipsub's
 * default is longer than PRUNE_BACKOFF_MS, and would double the penalty for every early request.
 */
export const GRAFT_FLOOD_MS = 1_000
/**
 * When a host receives a message of at least this size, it tells its peers not to send it further copies
 * (IDONTWANT). For smaller messages, the notice would cost more than the copies. Among validators,
 * `MAX_SMALL_GOSSIP_BYTES` applies instead.
 */
export const ANNOUNCED_BYTES = 1024
/**
 * How long a batch of transactions waits before it is forwarded. The author has already sent the batch to all
 * its peers, and a peer on another continent needs this long to report that it needs no copy from us. Without
 * the wait, in a network of four validators that are 100 ms apart, each validator would receive each ballot
 * three times.
 */
export const FORWARD_DELAY_MS = 300
/**
 * How long a batch waits, on top of `FORWARD_DELAY_MS`, before it is forwarded to a peer. The wait is
 * measured in round trips to that peer. It is needed because a lossy connection delays the peer's notice that
 * it already has the batch.
 */
export const FORWARD_ROUND_TRIPS = 2
/**
 * Initial and minimum size of the window: the bytes of transaction batches that may be sent to a peer without
 * an acknowledgement. The minimum is the amount that TCP Reno carries in one round trip at 1 % packet loss.
 */
export const FIRST_WINDOW_BYTES: number = 64 * KIB
export const MIN_WINDOW_BYTES: number = 16 * KIB
/**
 * How long a vote may wait behind batches, in addition to one round trip. With a lower value, the pauses of a
 * busy peer would be mistaken for a slow connection.
 */
export const QUEUE_DELAY_MS = 250
/**
 * How long a node's own batch waits for a slow connection before it is dropped. After this time, its
 * transactions are either final or have been gossiped again.
 */
export const OWN_BATCH_LIFETIME_MS = 10_000
/**
 * How long a forwarded batch waits for a slow connection before it is dropped. The wait must be below 5 s,
 * because after 5 s gossipsub forgets a peer's notice that it already has the batch.
 */
export const FORWARDED_BATCH_LIFETIME_MS = 4_000
/**
 * How long gossipsub recognises a message as a duplicate. Gossipsub offers a message to peers for only 3 s. A
 * peer that reconnects later gets the message only if a node publishes it again once SEEN_MS has passed.
 */
export const SEEN_MS = 15_000
/**
 * Maximum number of consensus message ids that a host remembers. This concerns messages from the peers that
 * the host stays connected to, such as validators. A message whose id was forgotten may be validated twice.
 */
export const MAX_STORED_MESSAGE_IDS = 4096
/**
 * How long a subscriber may take to validate a gossip message before the message is ignored. Gossipsub
 * forgets the message after 5 s anyway.
 */
export const VALIDATION_TIMEOUT_MS = 10_000

// ---- the thread ------------------------------------------------------------------------------------------
/**
 * How long the main thread may work for peers before it yields to timers and sockets. The minimum applies on
 * an idle node, the maximum on a busy node.
 */
export const MIN_SLICE_MS = 10
export const MAX_SLICE_MS = 100
/**
 * Maximum time that is charged to a peer for one turn on the main thread. The charge is capped because an
 * honest peer's turn can be long: its vote can complete a quorum and so trigger a block's execution.
 */
export const MAX_CHARGE_MS = 50
/**
 * Maximum number of idle work queues for which `fair-scheduler.ts` remembers how much time they have used.
 * The limit allows one queue per connection and kind of work.
 */
export const MAX_SCHEDULER_QUEUES: number = 6 * MAX_CONNECTIONS

// ---- scores --------------------------------------------------------------------------------------------------------------------
/** A peer with this many penalty points is disconnected and banned for `DENY_MS`. */
export const SCORE_THRESHOLD = 100
/** How long penalty points take to halve. They decay so that rare faults of an honest peer never add up. */
export const SCORE_HALF_LIFE_MS = 60_000
/**
 * How long a peer that reached the score threshold is banned: long enough to make flooding useless, and short
 * enough for a repaired validator to return soon.
 */
export const DENY_MS = 300_000
/**
 * Maximum size of each of two tables: the peers with penalty points, and the banned peers. When full, the
 * first table drops the peer with the fewest points, and the second drops the oldest ban.
 */
export const MAX_SCORED_PEERS = 4096
/**
 * Penalty points for a rejected gossip message. A peer is banned if it sends more than five such messages
 * within seconds, which does not happen by accident.
 */
export const REJECTED_MESSAGE_POINTS = 20
/**
 * Penalty points for a malformed or oversized frame, which our software never sends. A peer is banned on its
 * third such frame.
 */
export const BROKEN_FRAME_POINTS = 50

/** Maximum number of rows in `links`: the sender's, and those of 16 neighbours. */
export const MAX_LINK_ROWS = 17
/** Maximum number of links in one row: 256 validators, and some former ones and sentries. */
export const MAX_LINKS = 320
/** Maximum length of a peer id in `links`. That of an Ed25519 key has 52 characters. */
export const MAX_PEER_NAME_BYTES = 64
/** Maximum size of the request `links`. It is stated here, so that pages need not load that request's codec. */
export const MAX_LINKS_REQUEST_BYTES = 371_846
/** Maximum number of nodes that pass `around` on: the asker's sentry, and that of the other validator. */
export const MAX_RELAY_HOPS = 2
