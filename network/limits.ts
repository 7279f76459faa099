/**
 * The limits of the network, each with its reason. Whatever a peer sends is treated as hostile until it has
 * passed them (T32). This folder does not know the content of messages. The sizes of ballots and blocks
 * follow from the ledger's own limits, and a test outside this folder compares the two.
 */

const KIB = 1024
const MIB = 1024 * KIB

// ---- sizes of messages ---------------------------------------------------------------------------------------------------
/** One encoded transaction: twice the ledger's own limit. A ballot with 50 options has 20 KiB. */
export const MAX_TRANSACTION_BYTES: number = 512 * KIB
/**
 * The accelerator of a ballot, data beside it that speeds up its verification. The largest ballot needs the
 * coordinates of all its points.
 */
export const MAX_ACCELERATOR_BYTES: number = 512 * KIB
/**
 * Transactions in one batch. This is enough for 500 ballots a second, gossiped several times a second, with
 * room for bursts.
 */
export const MAX_BATCH_TRANSACTIONS = 4096
/**
 * One batch: it holds the largest transaction, but is small enough not to delay consensus messages on the
 * same connection.
 */
export const MAX_BATCH_BYTES: number = MIB + 16 * KIB
/**
 * An encoded consensus message. A proposal among 100 validators carries 67 round changes and 67 prepares,
 * about 20 KiB.
 */
export const MAX_CONSENSUS_MESSAGE_BYTES: number = 256 * KIB
/** An encoded block: twice the ledger's own limit. */
export const MAX_BLOCK_BYTES: number = 2 * MIB
/**
 * An encoded certificate. The 67 signatures of a quorum of 100 validators have 5 KiB; there is room for 300
 * validators.
 */
export const MAX_CERTIFICATE_BYTES: number = 64 * KIB
/** An encoded block header, which always has about 200 bytes. */
export const MAX_HEADER_BYTES = 1024
/**
 * An encoded election record, as in the ledger. It usually has a few kilobytes, but each of 256 trustees may
 * add 64 KiB of decryptions.
 */
export const MAX_RECORD_BYTES: number = 32 * MIB
/**
 * The proof in a certified answer: at most a record with its ceremony (1 MiB in the ledger) and a Merkle
 * branch.
 */
export const MAX_PROOF_BYTES: number = MAX_RECORD_BYTES + MIB + 8 * KIB
/**
 * A proof with an outline of a record: small fields, five Merkle branches, and a path in a set of ids; as in
 * the ledger.
 */
export const MAX_SMALL_PROOF_BYTES: number = 64 * KIB
/**
 * An election's uuid. Those of Belenios have 14 characters or more, and the ledger's own limit is stricter.
 */
export const MAX_UUID_BYTES = 64
/** A code from a closed union: an identifier. */
export const MAX_CODE_BYTES = 64
/** One sentence for people. Longer ones are cut. */
export const MAX_DETAIL_BYTES = 512
/**
 * Heights in one answer about the acts of an election: 32 kB. This covers days of an election that receives
 * votes all the time.
 */
export const MAX_ACT_HEIGHTS = 4096
/**
 * Blocks that one request may ask for. A node that catches up asks in steps, so that no peer owes an endless
 * answer.
 */
export const MAX_BLOCKS_PER_REQUEST = 256
/** Transactions that one request may ask for by id: as many as fit into a batch. */
export const MAX_IDS_PER_REQUEST: number = MAX_BATCH_TRANSACTIONS
/** Keys of a validator set that is sent with a header: the ledger's limit. */
export const MAX_VALIDATOR_KEYS = 256
/**
 * Light blocks in one answer: more changes of the validator set than a network has in years. A client asks
 * again for the rest.
 */
export const MAX_LIGHT_BLOCKS = 64

// ---- connections ----------------------------------------------------------------------------------------------------------
/**
 * Open connections: 100 validators, observers and a few hundred clients. Above this, room.ts chooses the
 * connection to close.
 */
export const MAX_CONNECTIONS = 512
/**
 * Connections from one host that are treated like all others. If a host has more and connections are scarce,
 * its connections are closed first. Four hosts can fill all places. A whole network on one machine, or a
 * school behind one address, keeps its connections as long as no other host needs them.
 */
export const CONNECTIONS_SHARE_OF_HOST: number = MAX_CONNECTIONS / 4
/**
 * Maximum connections of a kept peer that room.ts spares: both sides may dial at once, and again after a
 * restart.
 */
export const MAX_KEPT_CONNECTIONS_PER_PEER = 4
/**
 * Connections that one host may open in a second. Many voters may share one address, and a whole network may
 * run on one machine.
 */
export const MAX_CONNECTIONS_PER_HOST_AND_SECOND = 128
/**
 * Additional connections for newcomers while others close, which may take CLOSE_TIMEOUT_MS. One host may open
 * 128 in that time.
 */
export const MAX_LEAVING_CONNECTIONS: number = 2 * MAX_CONNECTIONS_PER_HOST_AND_SECOND
/**
 * Connections that have not proved their peer id yet. Each costs a key exchange, which takes a few
 * milliseconds.
 */
export const MAX_PENDING_CONNECTIONS = 256
/**
 * One host's part of these. Its silent connections then leave room for others, and many users behind one
 * address get through within a second.
 */
export const MAX_PENDING_CONNECTIONS_PER_HOST: number = MAX_PENDING_CONNECTIONS / 4
/** Maximum sockets at a port for WebSockets, including those that libp2p has not seen or has refused. */
export const MAX_WEBSOCKET_SOCKETS: number =
  MAX_CONNECTIONS + MAX_LEAVING_CONNECTIONS + MAX_PENDING_CONNECTIONS
/** The time in which a connection must prove its peer id. Otherwise it is closed. */
export const UPGRADE_TIMEOUT_MS = 10_000
/**
 * The time for a dial, including name lookup and key exchange. On a busy machine with two cores it takes
 * seconds.
 */
export const DIAL_TIMEOUT_MS = 10_000
/**
 * The time after which the next address of a peer is tried too. A working address on another continent has
 * answered by then.
 */
export const NEXT_ADDRESS_MS = 1_000
/** The time in which a new connection must identify as one of our network. Otherwise it is closed. */
export const IDENTIFY_TIMEOUT_MS = 10_000
/** The time that a closing connection has for sending its remaining data. Then it is cut. */
export const CLOSE_TIMEOUT_MS = 1_000
/** Peers whose addresses are remembered for redialling. The oldest are forgotten first. */
export const MAX_KNOWN_PEERS = 1024
/** Maximum addresses of one peer that are remembered from dials, or shown from its own report. */
export const MAX_ADDRESSES_PER_PEER = 8
/** The time in which a live peer answers a ping, even while it verifies ballots on all cores. */
export const PING_TIMEOUT_MS = 20_000
export const PING_INTERVAL_MS = 10_000
/**
 * Pings over one connection that are answered at once. Older releases send the next ping before the last one
 * is answered.
 */
export const MAX_PINGS_PER_CONNECTION = 8
/** The first wait before a bootstrap peer is redialled. It doubles up to the cap. */
export const REDIAL_FIRST_MS = 200
/**
 * The longest such wait. A validator that is back is found within this time, which is less than a few round
 * timeouts.
 */
export const REDIAL_CAP_MS = 5_000
/** How often the connections to kept peers are checked. */
export const CONNECTION_CHECK_MS = 1_000
/**
 * How often gossip streams are checked. If a stream is broken at two checks in a row, its connection is
 * closed and opened again.
 */
export const GOSSIP_CHECK_MS: number = 5 * CONNECTION_CHECK_MS

// ---- streams -----------------------------------------------------------------------------------------------------------------
/** Unread bytes of an answer above which the sender is paused. */
export const READ_AHEAD_BYTES: number = MIB
/** The size up to which small pieces of an answer are sent together. */
export const GATHERED_BYTES: number = 64 * KIB
/** Bytes that a sender may send before the receiver asks for more (yamux window). */
export const STREAM_WINDOW_BYTES: number = 2 * MIB
/**
 * Bytes that a paused stream may hold before it is cut. It has room for a window that was granted before the
 * pause.
 */
export const STREAM_BUFFER_BYTES: number = 4 * MIB
/** One WebSocket frame. The encryption layer sends pieces of 64 KiB, each in a separate frame. */
export const MAX_WEBSOCKET_FRAME_BYTES: number = 256 * KIB
/** Streams of one connection, for all protocols together. */
export const MAX_STREAMS_PER_CONNECTION = 256

// ---- agreement ---------------------------------------------------------------------------------------------------------------
/** A signed statement of a validator has 116 bytes. */
export const MAX_STATEMENT_BYTES = 128

// ---- gossip --------------------------------------------------------------------------------------------------------------------
/**
 * Maximum size of a received gossip frame. A peer that exceeds it loses its connection for a moment.
 * Gossipsub itself sends at most 4 MiB, and drops a larger answer to an IWANT request whole.
 */
export const MAX_GOSSIP_FRAME_BYTES: number = 16 * MIB
/** Fields of one frame at all depths. Gossipsub sends at most about 40,000: 5,000 messages and 20,000 ids. */
export const MAX_GOSSIP_FRAME_FIELDS = 50_000
/** The name of a topic in a frame. Ours have about 100 bytes. */
export const MAX_TOPIC_NAME_BYTES = 1024
/**
 * Received bytes of a gossip stream that wait to be read. Above this, the stream is cut without a penalty.
 */
export const MAX_GOSSIP_UNREAD_BYTES: number = 2 * MAX_GOSSIP_FRAME_BYTES
/** Maximum frames that are still read after their stream has closed. The rest is dropped. */
export const MAX_FRAMES_AFTER_CLOSE = 16
/**
 * Gossip that waits for a slow peer. Further batches are dropped. If other messages exceed it, the peer is
 * disconnected, and starts with empty buffers when it comes back.
 */
export const MAX_GOSSIP_OUTBOUND_BYTES: number = 32 * MIB
/** The time in which a peer must agree to our gossip stream. It is as long as that for identifying. */
export const GOSSIP_OPENING_TIMEOUT_MS: number = IDENTIFY_TIMEOUT_MS
/**
 * The target number of peers in a mesh. If there are no more peers than this, everyone gets each message at
 * the first hop.
 */
export const MESH_PEERS = 8
/**
 * With at most this many bootstrap peers, a host sends its own messages to all peers and not only to the
 * mesh.
 */
export const FLOOD_PUBLISH_PEERS = 16
/**
 * The earliest time at which a peer may rejoin a mesh: a validator that lost its place has it again within
 * seconds, not much longer than a round.
 */
export const PRUNE_BACKOFF_MS = 5_000
/**
 * A peer that asks to rejoin this soon after its removal is penalised twice. gossipsub measures this time
 * from the start of the back-off. Its default is longer than our back-off, so with it every early request
 * would count twice.
 */
export const GRAFT_FLOOD_MS = 1_000
/**
 * When a message of at least this size arrives, the host tells its neighbours that it needs no further copy.
 * Smaller ones cost less than the telling.
 */
export const ANNOUNCED_BYTES = 1024
/**
 * How long a batch of transactions waits before it is forwarded. Its author has sent it to all its
 * neighbours, and this is as long as their notes take between continents that they have it. Without the wait,
 * each of four validators 100 ms apart gets each ballot three times.
 */
export const FORWARD_DELAY_MS = 300
/**
 * How many of its round trips to a peer a node then still waits. On a connection that loses packets, the
 * notes come later.
 */
export const FORWARD_ROUND_TRIPS = 2
/**
 * Unconfirmed bytes of batches on a new connection, and on the slowest one: what Reno carries in one round
 * trip with 1 % loss.
 */
export const FIRST_WINDOW_BYTES: number = 64 * KIB
export const MIN_WINDOW_BYTES: number = 16 * KIB
/**
 * How long a vote may wait behind batches, beyond one round trip. A shorter time would take the pauses of a
 * busy peer for a slow connection.
 */
export const QUEUE_DELAY_MS = 250
/**
 * How long a node's own batch waits for a slow connection. By then, its transactions are final or were
 * gossiped again.
 */
export const OWN_BATCH_LIFETIME_MS = 10_000
/** The same for a forwarded batch. Gossipsub remembers only for 5 s that a peer has it. */
export const FORWARDED_BATCH_LIFETIME_MS = 4_000
/**
 * How long a repeated message is recognised: longer than gossipsub offers it (3 s), and short enough to
 * repeat it to a peer that came back.
 */
export const SEEN_MS = 15_000
/**
 * Maximum ids of consensus messages from kept peers that are remembered. A forgotten one may be judged twice.
 */
export const MAX_KEPT_MESSAGE_IDS = 4096
/**
 * The time after which a missing verdict counts as `ignore`. Gossipsub forgets the message after 5 s anyway.
 */
export const VERDICT_TIMEOUT_MS = 10_000

// ---- the thread ------------------------------------------------------------------------------------------
/** How long the work of peers goes on before timers and sockets run: on an idle node, and on a busy one. */
export const MIN_SLICE_MS = 10
export const MAX_SLICE_MS = 100
/** Maximum time that one turn counts. An honest vote can complete a quorum, and so have a block executed. */
export const MAX_CHARGE_MS = 50
/** Maximum idle lines whose time is remembered: each kind of work, for each connection. */
export const MAX_THREAD_LINES: number = 6 * MAX_CONNECTIONS

// ---- scores --------------------------------------------------------------------------------------------------------------------
/** The points at which a peer is disconnected and refused. */
export const SCORE_THRESHOLD = 100
/** The time in which points halve, so that rare faults of an honest peer never add up. */
export const SCORE_HALF_LIFE_MS = 60_000
/** How long a peer is refused. This makes flooding useless, but a repaired validator can soon come back. */
export const DENY_MS = 300_000
/**
 * Peers with points, and refused peers, that are remembered. Those with the fewest points, and the oldest
 * refusals, are forgotten first.
 */
export const MAX_SCORED_PEERS = 4096
/**
 * Points for a gossip message that its subscriber rejects. More than five of them within seconds are no
 * accident.
 */
export const REJECTED_MESSAGE_POINTS = 20
/**
 * Points for frames that are malformed or over their limits, which our software never sends. The third one
 * gets a peer refused.
 */
export const BROKEN_FRAME_POINTS = 50
