/**
 * The limits of the network, each with its reason. Everything that a peer sends is treated as hostile until
 * it has passed them (T32). This folder does not know the content of messages. The sizes of ballots and
 * blocks follow from the ledger's own limits, and a test compares the two.
 */

const KIB = 1024
const MIB = 1024 * KIB

// ---- sizes of messages ---------------------------------------------------------------------------------------------------
/** Maximum bytes of a transaction: twice the ledger's own limit. A ballot with 50 options has 20 KiB. */
export const MAX_TRANSACTION_BYTES: number = 512 * KIB
/**
 * Maximum bytes of an accelerator, the data that speeds up a ballot's verification. It holds the coordinates
 * of all points of the largest ballot.
 */
export const MAX_ACCELERATOR_BYTES: number = 512 * KIB
/**
 * Maximum transactions in a batch: enough for 500 ballots a second, gossiped several times a second, and for
 * bursts.
 */
export const MAX_BATCH_TRANSACTIONS = 4096
/** Maximum bytes of a batch: enough for the largest transaction, but too few to delay consensus messages. */
export const MAX_BATCH_BYTES: number = MIB + 16 * KIB
/**
 * Maximum bytes of a consensus message. With 100 validators, a proposal carries 67 round changes and 67
 * prepares, about 20 KiB.
 */
export const MAX_CONSENSUS_MESSAGE_BYTES: number = 256 * KIB
/** Maximum bytes of a block: twice the ledger's own limit. */
export const MAX_BLOCK_BYTES: number = 2 * MIB
/**
 * Maximum bytes of a certificate. With 100 validators, a quorum's signatures have 5 KiB; there is room for
 * 300.
 */
export const MAX_CERTIFICATE_BYTES: number = 64 * KIB
/** Maximum bytes of a block header, which always has about 200. */
export const MAX_HEADER_BYTES = 1024
/**
 * Maximum bytes of an election's record, as in the ledger. It usually has a few kilobytes, but each of 256
 * trustees may add 64 KiB of decryptions.
 */
export const MAX_RECORD_BYTES: number = 32 * MIB
/**
 * Maximum bytes of an answer's proof: a record with its ceremony (1 MiB in the ledger) and a Merkle branch.
 */
export const MAX_PROOF_BYTES: number = MAX_RECORD_BYTES + MIB + 8 * KIB
/**
 * Maximum bytes of a proof with only a record's outline, as in the ledger: small fields, five Merkle
 * branches, and a path in a set of ids.
 */
export const MAX_SMALL_PROOF_BYTES: number = 64 * KIB
/**
 * Maximum bytes of an election's uuid. Belenios' have 14 characters or more, and the ledger's limit is
 * stricter.
 */
export const MAX_UUID_BYTES = 64
/** Maximum bytes of an outcome's code. */
export const MAX_CODE_BYTES = 64
/** Maximum bytes of a sentence for people. Longer ones are cut. */
export const MAX_DETAIL_BYTES = 512
/**
 * Maximum heights in one answer of `acts`: 32 kB. This covers days of an election that gets votes all the
 * time.
 */
export const MAX_ACT_HEIGHTS = 4096
/** Maximum blocks in one request. A node that catches up asks in steps, so that no answer is endless. */
export const MAX_BLOCKS_PER_REQUEST = 256
/** Maximum transaction ids in one request: as many as fit into a batch. */
export const MAX_IDS_PER_REQUEST: number = MAX_BATCH_TRANSACTIONS
/** Maximum keys of a validator set that is sent with a header, as in the ledger. */
export const MAX_VALIDATOR_KEYS = 256
/**
 * Maximum light blocks in one answer: more changes of the validator set than a network has in years. A client
 * asks again for the rest.
 */
export const MAX_LIGHT_BLOCKS = 64

// ---- connections ----------------------------------------------------------------------------------------------------------
/**
 * Maximum open connections: 100 validators, observers and a few hundred clients. Above this, `room.ts`
 * chooses one to close.
 */
export const MAX_CONNECTIONS = 512
/**
 * A host's fair share of the connections. If connections are scarce, a host with more loses its connections
 * first. Otherwise it keeps them, as a whole network on one machine or a school behind one address must.
 */
export const CONNECTIONS_SHARE_OF_HOST: number = MAX_CONNECTIONS / 4
/**
 * Maximum connections of a kept peer that `room.ts` never closes. Both sides may dial at once, and again
 * after a restart.
 */
export const MAX_KEPT_CONNECTIONS_PER_PEER = 4
/**
 * Maximum connections that one host may open in a second. Many voters may share one address, and a whole
 * network may run on one machine.
 */
export const MAX_CONNECTIONS_PER_HOST_AND_SECOND = 128
/**
 * Maximum extra connections while others close, which may take CLOSE_TIMEOUT_MS. One host may open 128 in
 * that time.
 */
export const MAX_LEAVING_CONNECTIONS: number = 2 * MAX_CONNECTIONS_PER_HOST_AND_SECOND
/**
 * Maximum connections that have not proved their peer id yet. Each costs a key exchange of a few
 * milliseconds.
 */
export const MAX_PENDING_CONNECTIONS = 256
/**
 * Maximum pending connections of one host. So its silent connections leave room for others, and many users
 * behind one address still get through within a second.
 */
export const MAX_PENDING_CONNECTIONS_PER_HOST: number = MAX_PENDING_CONNECTIONS / 4
/** Maximum sockets at a port for WebSockets, including those that libp2p has not seen or has refused. */
export const MAX_WEBSOCKET_SOCKETS: number =
  MAX_CONNECTIONS + MAX_LEAVING_CONNECTIONS + MAX_PENDING_CONNECTIONS
/** How long a connection may take to prove its peer id. */
export const UPGRADE_TIMEOUT_MS = 10_000
/** How long a dial may take, including name lookup and key exchange. On two busy cores it takes seconds. */
export const DIAL_TIMEOUT_MS = 10_000
/**
 * How long a dial waits before it also tries the peer's next address. Even another continent answers sooner.
 */
export const NEXT_ADDRESS_MS = 1_000
/** How long a new connection may take to identify as a member of our network. */
export const IDENTIFY_TIMEOUT_MS = 10_000
/** How long a closing connection may take to send its remaining data. */
export const CLOSE_TIMEOUT_MS = 1_000
/** Maximum peers whose addresses are remembered for redialling. The oldest are forgotten first. */
export const MAX_KNOWN_PEERS = 1024
/** Maximum addresses of one peer that are remembered from dials, or shown from its own report. */
export const MAX_ADDRESSES_PER_PEER = 8
/**
 * How long a peer may take to answer a ping. A live one manages that even while it verifies ballots on all
 * cores.
 */
export const PING_TIMEOUT_MS = 20_000
export const PING_INTERVAL_MS = 10_000
/**
 * Maximum concurrent pings on one connection. Older releases send the next ping before the last one is
 * answered.
 */
export const MAX_PINGS_PER_CONNECTION = 8
/** How long a host first waits before it redials a kept peer. The wait doubles up to `REDIAL_CAP_MS`. */
export const REDIAL_FIRST_MS = 200
/** Maximum wait before a redial, so that a restarted validator is found within a few round timeouts. */
export const REDIAL_CAP_MS = 5_000
/** How often the connections to kept peers are checked. */
export const CONNECTION_CHECK_MS = 1_000
/**
 * How often gossip streams are checked. If a stream is broken at two checks in a row, its connection is
 * closed and opened again.
 */
export const GOSSIP_CHECK_MS: number = 5 * CONNECTION_CHECK_MS

// ---- streams -----------------------------------------------------------------------------------------------------------------
/** Maximum unread bytes of an answer before the sender is paused. */
export const READ_AHEAD_BYTES: number = MIB
/** The size up to which small pieces of an answer are sent together. */
export const GATHERED_BYTES: number = 64 * KIB
/** Maximum bytes that a sender may send before the receiver asks for more (the yamux window). */
export const STREAM_WINDOW_BYTES: number = 2 * MIB
/**
 * Maximum bytes that a paused stream may hold before it is cut: room for a window granted before the pause.
 */
export const STREAM_BUFFER_BYTES: number = 4 * MIB
/** Maximum bytes of a WebSocket frame. The encryption layer sends pieces of 64 KiB, each in its own frame. */
export const MAX_WEBSOCKET_FRAME_BYTES: number = 256 * KIB
/** Maximum streams of one connection, for all protocols together. */
export const MAX_STREAMS_PER_CONNECTION = 256

// ---- agreement ---------------------------------------------------------------------------------------------------------------
/** Maximum bytes of a validator's signed statement, which has 116. */
export const MAX_STATEMENT_BYTES = 128

// ---- gossip --------------------------------------------------------------------------------------------------------------------
/**
 * Maximum size of a received gossip frame. A peer that exceeds it loses its connection for a moment.
 * Gossipsub itself sends at most 4 MiB, and drops a larger answer to an IWANT request whole.
 */
export const MAX_GOSSIP_FRAME_BYTES: number = 16 * MIB
/**
 * Maximum fields of a frame, at all depths. Gossipsub sends at most about 40,000: 5,000 messages and 20,000
 * ids.
 */
export const MAX_GOSSIP_FRAME_FIELDS = 50_000
/** Maximum bytes of a topic's name in a frame. Ours have about 100. */
export const MAX_TOPIC_NAME_BYTES = 1024
/** Maximum unread bytes of a gossip stream. Above this, the stream is cut without a penalty. */
export const MAX_GOSSIP_UNREAD_BYTES: number = 2 * MAX_GOSSIP_FRAME_BYTES
/** Maximum frames that are still read after their stream has closed. The rest is dropped. */
export const MAX_FRAMES_AFTER_CLOSE = 16
/**
 * Maximum bytes of gossip that wait for a slow peer. Further batches are dropped. If other messages exceed
 * the limit, the peer is disconnected, and starts with empty buffers when it comes back.
 */
export const MAX_GOSSIP_OUTBOUND_BYTES: number = 32 * MIB
/** How long a peer may take to accept our gossip stream. */
export const GOSSIP_OPENING_TIMEOUT_MS: number = IDENTIFY_TIMEOUT_MS
/** The target number of peers in a mesh. In a network with no more peers, each message takes only one hop. */
export const MESH_PEERS = 8
/**
 * With at most this many bootstrap peers, a host sends its own messages to all peers and not only to the
 * mesh.
 */
export const FLOOD_PUBLISH_PEERS = 16
/**
 * How long a removed peer must wait to rejoin a mesh. It is short, so that a validator is back after about a
 * round.
 */
export const PRUNE_BACKOFF_MS = 5_000
/**
 * A peer that asks to rejoin a mesh within this time after its removal is penalised twice. gossipsub measures
 * the time from the start of the back-off. Its default is longer than our back-off, and would make every
 * early request count twice.
 */
export const GRAFT_FLOOD_MS = 1_000
/**
 * When a message of at least this size arrives, the host tells its neighbours that it needs no further copy.
 * For smaller messages, that costs more than it saves.
 */
export const ANNOUNCED_BYTES = 1024
/**
 * How long a batch of transactions waits before it is forwarded. Its author has sent it to all its
 * neighbours, and they need this long, between continents, to say that they have it. Without the wait, each
 * of four validators 100 ms apart gets each ballot three times.
 */
export const FORWARD_DELAY_MS = 300
/**
 * A forwarded batch also waits this many round trips to its peer, because notices come later on a lossy
 * connection.
 */
export const FORWARD_ROUND_TRIPS = 2
/**
 * The first and the minimum window of unacknowledged batch bytes. The minimum is what TCP Reno carries in one
 * round trip with 1 % loss.
 */
export const FIRST_WINDOW_BYTES: number = 64 * KIB
export const MIN_WINDOW_BYTES: number = 16 * KIB
/**
 * How long a vote may wait behind batches, beyond one round trip. With less, the pauses of a busy peer would
 * be mistaken for a slow connection.
 */
export const QUEUE_DELAY_MS = 250
/**
 * How long a node's own batch waits for a slow connection. By then, its transactions are final or were
 * gossiped again.
 */
export const OWN_BATCH_LIFETIME_MS = 10_000
/**
 * How long a forwarded batch waits for a slow connection. Gossipsub remembers only for 5 s that a peer has
 * it.
 */
export const FORWARDED_BATCH_LIFETIME_MS = 4_000
/**
 * How long a repeated message is recognised. Gossipsub offers a message for 3 s; after this time it can be
 * sent again to a peer that came back.
 */
export const SEEN_MS = 15_000
/**
 * Maximum ids of consensus messages from kept peers that are remembered. A forgotten one may be judged twice.
 */
export const MAX_KEPT_MESSAGE_IDS = 4096
/**
 * How long a subscriber may take for a verdict before it counts as `ignore`. Gossipsub forgets the message
 * after 5 s anyway.
 */
export const VERDICT_TIMEOUT_MS = 10_000

// ---- the thread ------------------------------------------------------------------------------------------
/** How long peers' work may run before timers and sockets get a turn: on an idle node, and on a busy one. */
export const MIN_SLICE_MS = 10
export const MAX_SLICE_MS = 100
/**
 * Maximum time that is charged for one turn, because an honest vote can complete a quorum and execute a
 * block.
 */
export const MAX_CHARGE_MS = 50
/** Maximum idle lines whose used time is remembered: one for each kind of work and each connection. */
export const MAX_THREAD_LINES: number = 6 * MAX_CONNECTIONS

// ---- scores --------------------------------------------------------------------------------------------------------------------
/** A peer with this many penalty points is disconnected and refused. */
export const SCORE_THRESHOLD = 100
/** How long points take to halve, so that rare faults of an honest peer never add up. */
export const SCORE_HALF_LIFE_MS = 60_000
/** How long a peer is refused. This makes flooding useless, but a repaired validator can soon come back. */
export const DENY_MS = 300_000
/**
 * Maximum remembered peers with points, and maximum refused peers. The fewest points and the oldest refusals
 * are forgotten first.
 */
export const MAX_SCORED_PEERS = 4096
/** Penalty points for a rejected gossip message. More than five within seconds are no accident. */
export const REJECTED_MESSAGE_POINTS = 20
/**
 * Penalty points for a malformed or oversized frame, which our software never sends. The third gets a peer
 * refused.
 */
export const BROKEN_FRAME_POINTS = 50
