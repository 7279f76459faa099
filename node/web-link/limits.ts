/** Limits that the web server keeps, and on which the node relies. */
import type { Protocol } from '../../network/types.ts'
import { MIB } from '../system/limits.ts'

/**
 * Maximum number of connections to the pages. A low limit of open files lowers it
 * (`../web-host/open-file-limit.ts`).
 */
export const MAX_CONNECTIONS = 8192
/** Maximum number of connections at the port for ACME, which only answers challenges and redirects. */
export const MAX_CHALLENGE_CONNECTIONS = 1024
/**
 * How long a browser may take to read a response other than an election's archive: enough for a megabyte on
 * the slowest connection.
 */
export const READING_MS = 300_000
/** Maximum bytes of requests that the node has not answered yet. */
export const MAX_HELD_BYTES: number = 64 * MIB
/** How long voters' queries are gathered before they cross to the node, if they keep coming. A ballot counts as cast only after that. */
export const GATHER_MS = 20
/** Maximum length of a text in a log line or a report. */
export const MAX_TEXT_LENGTH = 1000

/**
 * The limits of the queues in which queries wait for the node. They are chosen so that a query gets its turn
 * within `QUEUE_PATIENCE_MS`.
 *
 * - `short` is for queries that the node answers from memory. One client IP address gets at most half of the
 *   slots.
 * - `voters` is for `voter`. It has more slots, because these queries cross to the node in batches.
 * - `boards` is for queries about ballots, which wait for the disk if their election has ended. It has more
 *   slots than the node lets wait (`../chain/limits.ts`), so live elections keep some.
 * - `ballots` has many slots, because a ballot keeps its slot until it is final. They limit a node's ballots a second to
 *   their number divided by a voter's wait.
 * - `envelopes` is for return codes, which wait for the trustee's thread (`../trustee/envelopes.ts`).
 * - `watch` is for clients that wait for a change. A client that finds no slot asks again and again instead.
 * - `events` is for the proofs from which clients derive events.
 * - `long` is for responses that take as long as the client needs to read them, such as archives. The node
 *   serves sixteen archives at once, and drops a slow reader when another client asks for an archive. So
 *   `long` must let more than sixteen queries through, or the node would never learn that other clients are
 *   waiting.
 */
export const RPC_QUEUES = {
  short: { atOnce: 8, atOncePerHost: 4, waiting: 4096, waitingPerHost: 2048 },
  /**
   * The queue for the queries that the server itself makes to answer requests to `api/`. If these queries
   * used the `short` queue, a visitor could fill their own share of that queue directly, and also fill the
   * server's share through `api/`.
   */
  own: { atOnce: 4, atOncePerHost: 4, waiting: 2048, waitingPerHost: 2048 },
  voters: { atOnce: 256, atOncePerHost: 192, waiting: 4096, waitingPerHost: 2048 },
  boards: { atOnce: 56, atOncePerHost: 4, waiting: 4096, waitingPerHost: 2048 },
  ballots: { atOnce: 2048, atOncePerHost: 1536, waiting: 4096, waitingPerHost: 2048 },
  envelopes: { atOnce: 256, atOncePerHost: 32, waiting: 4096, waitingPerHost: 2048 },
  watch: { atOnce: 4096, atOncePerHost: 3072, waiting: 0, waitingPerHost: 0 },
  events: { atOnce: 2, atOncePerHost: 1, waiting: 2048, waitingPerHost: 256 },
  long: { atOnce: 64, atOncePerHost: 8, waiting: 256, waitingPerHost: 64 },
} as const

export type QueueName = keyof typeof RPC_QUEUES

/** The queue of each protocol, if it is not `short`. */
export const QUEUE_BY_PROTOCOL: Readonly<Partial<Record<Protocol, QueueName>>> = {
  voter: 'voters',
  ballot: 'boards',
  voters: 'boards',
  growth: 'boards',
  submit: 'ballots',
  cast: 'ballots',
  envelopes: 'envelopes',
  watch: 'watch',
  records: 'events',
  'count-end': 'events',
  archive: 'long',
  blocks: 'long',
  'left-out': 'long',
  transactions: 'long',
}
