/** The limits of the layers below our protocols: sockets, noise, yamux and multistream-select. */

/**
 * Number of chunks at the start of a `Uint8ArrayList` that are never merged (patches/merged-chunks.ts). Most
 * messages have fewer chunks than this, and so are not copied.
 */
export const UNMERGED_CHUNKS = 8
/**
 * Maximum bytes of a merged chunk. A chunk may be sent as one WebSocket frame, so it must fit into a frame.
 */
export const MERGED_CHUNK_BYTES: number = 64 * 1024
/** Maximum number of fragments of one WebSocket message. Browsers and proxies send only a few. */
export const MAX_WEBSOCKET_FRAGMENTS = 256
/**
 * Maximum number of socket reads for one WebSocket frame. Even with the smallest TCP segments, a frame needs
 * only 500 reads.
 */
export const MAX_WEBSOCKET_READS = 4096
/**
 * Maximum units of work that a connection may cause before it must let other connections run. Each chunk or
 * frame counts as one unit in each layer that handles it.
 */
export const SLICE_WORK = 1024
/** Units of work (see `SLICE_WORK`) that are counted for each stream that the peer opens. */
export const STREAM_WORK = 16
/** Maximum number of waiting connections that resume reading in one turn of the event loop. */
export const CONNECTIONS_PER_SLICE = 4
/**
 * Maximum number of messages that this host sends to set up a connection. If the peer is honest, this host
 * sends 7.
 */
export const MAX_CONNECTION_REPLIES = 16
/**
 * Maximum number of messages that this host sends to agree on a stream's protocol. If the peer is honest,
 * this host sends 2 to 5.
 */
export const MAX_STREAM_REPLIES = 8
/**
 * Maximum bytes of a peer's libp2p `identify` message. Our hosts need about 2 KiB. Without this limit, the
 * library would decode up to 80 KiB.
 */
export const MAX_IDENTITY_BYTES: number = 16 * 1024
/** Maximum bytes of an address that a peer reports. A DNS name has at most 253 bytes. */
export const MAX_REPORTED_ADDRESS_BYTES = 320
/**
 * Maximum number of frames queued behind an unsent frame. Streams stop sending while a connection's send
 * buffer is full, but yamux keeps queueing its own replies.
 */
export const MAX_UNSENT_FRAMES = 16_384
/** Maximum unsent bytes on a connection. This is enough for 32 streams to fill their flow-control windows. */
export const MAX_UNSENT_BYTES: number = 64 * 1024 * 1024
/**
 * Maximum number of unread chunks of a gossip stream. Above this number, the stream is aborted, but the peer
 * is not penalised.
 */
export const MAX_GOSSIP_UNREAD_CHUNKS = 100_000

/**
 * Maximum number of sockets for an HTTP server that sets no limit of its own. Such a server has only one
 * user, who is on the same machine.
 */
export const MAX_HTTP_SOCKETS = 4096
/**
 * Maximum number of pipelined requests that wait behind another request on the same connection. Browsers
 * never pipeline.
 */
export const MAX_PIPELINED_REQUESTS = 16
/**
 * Minimum average size of the chunks in which an HTTP body arrives. Tiny chunks waste memory, because even a
 * one-byte chunk takes about this many bytes to store.
 */
export const MIN_BODY_CHUNK_BYTES = 256
/**
 * Maximum number of bytes, in total, by which a body's chunks may fall short of `MIN_BODY_CHUNK_BYTES`. This
 * allowance lets even a tiny body arrive in 256 chunks.
 */
export const MAX_MISSING_CHUNK_BYTES: number = 256 * MIN_BODY_CHUNK_BYTES
/**
 * Maximum bytes that a socket may receive before it is upgraded to a WebSocket. Node.js allows headers of 16
 * KiB.
 */
export const MAX_UPGRADE_BYTES: number = 32 * 1024
/**
 * Maximum number of delivery records that gossipsub keeps. A record lists the peers that delivered a message.
 * Gossipsub uses the records only to score peers that send duplicates.
 */
export const MAX_DELIVERY_RECORDS = 10_000
/**
 * Maximum number of message ids that gossipsub remembers to detect duplicates. If gossipsub fails to detect a
 * duplicate, the topic's subscriber ignores it.
 */
export const MAX_SEEN_IDS = 100_000
