/** The limits of the layers below our protocols: sockets, noise, yamux and multistream-select. */

/** Maximum pieces at the start of a list that are not merged. Most messages have fewer. */
export const UNMERGED_PIECES = 8
/** Maximum size of a merged piece. It may leave as one WebSocket frame, so it must fit into one. */
export const MERGED_PIECE_BYTES: number = 64 * 1024
/** Maximum fragments of one WebSocket message. Browsers and proxies send a few. */
export const MAX_WEBSOCKET_FRAGMENTS = 256
/** Maximum reads from the socket for one WebSocket frame. The smallest TCP segments need 500. */
export const MAX_WEBSOCKET_READS = 4096
/** Maximum work of a connection before it waits for its turn. A piece or a frame counts 1 in each layer. */
export const TURN_WORK = 1024
/** The work that is counted for each stream that the peer opens. */
export const STREAM_WORK = 16
/** Maximum waiting connections that go on in one turn of the event loop. */
export const CONNECTIONS_PER_TURN = 4
/** Maximum messages that we send to set up a connection. An honest peer needs 7. */
export const MAX_CONNECTION_REPLIES = 16
/** Maximum messages that we send to agree on the protocol of a stream. An honest peer needs 2 to 5. */
export const MAX_STREAM_REPLIES = 8
/** Maximum bytes on a ping stream. A ping has 32, after about 100 that name the protocol. */
export const MAX_PING_STREAM_BYTES = 1024
/**
 * Maximum bytes with which a peer identifies. Our hosts need about 2 KiB, and the library would decode 80
 * KiB.
 */
export const MAX_IDENTITY_BYTES: number = 16 * 1024
/** Maximum bytes of an address that a peer reports. A name in the DNS has at most 253. */
export const MAX_REPORTED_ADDRESS_BYTES = 320
/**
 * Maximum frames queued behind an unsent one. Streams wait while a connection is full, but yamux's replies do
 * not.
 */
export const MAX_UNSENT_FRAMES = 16_384
/** Maximum unsent bytes of a connection: the full windows of 32 streams. */
export const MAX_UNSENT_BYTES: number = 64 * 1024 * 1024
/** Maximum pieces of a gossip stream that wait to be read. Above this, it is cut without a penalty. */
export const MAX_GOSSIP_UNREAD_PIECES = 100_000

/** Maximum sockets of an HTTP server without a limit of its own. Such a server is for one local person. */
export const MAX_HTTP_SOCKETS = 4096
/** Maximum requests that wait behind another one on the same connection. Browsers send none. */
export const MAX_PIPELINED_REQUESTS = 16
/** Minimum average size of the pieces of a body. A piece of one byte needs about this much memory. */
export const MIN_BODY_PIECE_BYTES = 256
/**
 * Maximum total by which a series of pieces may fall short of the minimum. So any body may come in 256
 * pieces.
 */
export const MAX_MISSING_PIECE_BYTES: number = 256 * MIN_BODY_PIECE_BYTES
/** Maximum bytes before a socket becomes a WebSocket. Node.js allows headers of 16 KiB. */
export const MAX_UPGRADE_BYTES: number = 32 * 1024
/**
 * Maximum records of who delivered a message. Gossipsub uses them only to score the senders of later copies.
 */
export const MAX_DELIVERY_RECORDS = 10_000
/**
 * Maximum ids by which gossipsub recognises a repeated message. Subscribers ignore the repeats that it
 * misses.
 */
export const MAX_SEEN_IDS = 100_000
