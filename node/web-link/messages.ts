/**
 * Defines the messages between the node and its web server. A message is JSON, and some have a body of bytes
 * (`frames.ts`). The server trusts the node. The node checks each message (`../web-host/schema.ts`).
 */
import type { Protocol } from '../../network/types.ts'
import type { HomeNotes } from '../home/notes.ts'
import type { PagesSettings } from '../home/pages-settings.ts'
import type { ClosedPort } from '../system/http/closed-port.ts'

/** Raise it when a message changes: after an upgrade on disk, a running node starts the new release's server. */
export const LINK_VERSION = 1

/** The client name under which `api/` asks its node. */
export const API_CLIENT = 'this node'
/** The client name under which the server asks for a response that all clients will share. */
export const EVERYBODY = 'everybody'

/** The kinds and outcomes of requests, for metrics. */
export const REQUEST_KINDS = ['file', 'question', 'api'] as const
export const REQUEST_OUTCOMES = ['done', 'busy', 'invalid', 'failed'] as const

/** The fields that the server's log lines may have. */
export const LOG_FIELDS = ['reason', 'advice', 'setting', 'port', 'expires', 'renews', 'nextAttempt'] as const

/** The names that the server may have looked up. */
export const HOST_NAME: RegExp = /^[\w.-]{1,254}$/

/** The entries of the ACME store. */
export const ACME_ENTRIES = ['account.key', 'certificate.pem', 'order.json', 'failures.json'] as const
export type AcmeEntry = (typeof ACME_ENTRIES)[number]

/** What to do after a failed attempt to get a certificate. The operator sees no other advice of the server. */
export const ACME_ADVICE = {
  challenge: 'check that every address of NAME leads to this machine, and that port 80 is open to everybody',
  temporary: 'wait: the authority has a fault, and the node tries again',
  settings:
    'check pages.acme, and that this machine can reach the authority; an own one needs pages.acme.trust',
  pause: 'wait; a restart does not help',
  clock: 'set the clock of this machine by NTP',
  trust: 'correct pages.acme.trust',
  report: 'report this to the authority',
  file: "check that the node's user can use this file",
  stopped: 'wait for the next one',
} as const

/** A certificate with its chain, and its private key, both in PEM. */
export interface TlsCertificate {
  readonly cert: Buffer
  readonly key: Buffer
}

/** A certificate and its lifetime, in milliseconds since 1970. */
export interface DatedCertificate extends TlsCertificate {
  readonly beginsAt: number
  readonly expiresAt: number
}

/** A query, a request for the next piece of its response, or a cancellation. `ask` has the request as its body. */
export type BridgeRequest =
  | {
      readonly kind: 'ask'
      readonly id: number
      readonly protocol: Protocol
      /** A pseudonym of the client's host, `API_CLIENT` or `EVERYBODY`. */
      readonly from: string
    }
  | { readonly kind: 'more' | 'cancel'; readonly id: number }

/** Chunks of a response. The body has them all. */
export interface BridgeResponse {
  readonly kind: 'piece'
  readonly id: number
  readonly lengths: readonly number[]
  /**
   * How the response ends. Missing if more chunks follow. `refused` has a message for the client. `failed` is
   * an internal error of the node, and the client gets no details.
   */
  readonly end?: 'done' | 'failed' | { readonly refused: string } | undefined
}

/** All that the server can ask of the node's machine. It sends one such request at a time. */
export type BrokerRequest =
  /** The hashes of the home's translations, with a space between them. */
  | { readonly kind: 'translations' }
  | { readonly kind: 'translation'; readonly hash: string }
  /** `save` has the content as its body. Without one, it removes the entry. */
  | { readonly kind: 'load' | 'save'; readonly entry: AcmeEntry }
  /** The root certificates for the connection to the ACME authority, in PEM. */
  | { readonly kind: 'roots' }
  /** The addresses of a host of that authority, or of the host in `pages.listen`, as JSON. */
  | { readonly kind: 'lookup'; readonly host: string }

/** Resolves to no bytes if the thing is missing. Rejects with a reason for the operator. */
export type Broker = (request: BrokerRequest, body?: Uint8Array) => Promise<Uint8Array>

/** The server's state, which is also its sign of life. Counts are since the last report. */
export interface WebReport {
  readonly kind: 'report'
  /** The port of the pages. */
  readonly port: number
  readonly requests: readonly (readonly [
    kind: (typeof REQUEST_KINDS)[number],
    outcome: (typeof REQUEST_OUTCOMES)[number],
    count: number,
  ])[]
  /** Number of queries that are waiting for the node. */
  readonly waiting: number
  readonly connections: number
  /** The number of connections that were closed for lack of room. */
  readonly refused: number
  readonly closedPorts: readonly ClosedPort[]
  /** Processor time in microseconds. */
  readonly cpu: { readonly user: number; readonly system: number }
  /** The state of the certificate, with the failed attempts since the last success. Undefined without ACME. */
  readonly acme?: (HomeNotes['certificate'] & { readonly failures: number }) | undefined
}

/** The body is the genesis file. */
export interface WebStart {
  readonly kind: 'start'
  readonly version: number
  readonly settings: PagesSettings
  /** The directory of the built pages. */
  readonly pages: string
  /** The share of the usual number of connections for which the process has files. */
  readonly socketShare: number
}

/** Messages from the node. It sends `validators`, and any `certificate`, before `start`. */
export type ToServer =
  | WebStart
  | BridgeResponse
  /** The other nodes that the pages ask. The body is the checkpoint, if the validators have changed. */
  | { readonly kind: 'validators'; readonly hosts: readonly string[] }
  /** The operator's own certificate and its key, in PEM. */
  | { readonly kind: 'certificate'; readonly cert: string; readonly key: string }
  /** A further block is final. */
  | { readonly kind: 'block' }
  /** The response to a `BrokerRequest`, in the body. */
  | { readonly kind: 'brokered'; readonly error?: { readonly message: string; readonly code: unknown } }
  | { readonly kind: 'ping' }
  | { readonly kind: 'stop'; readonly graceMs: number }

/** Messages from the server. It sends one report when it is ready, and one for each `ping`. */
export type ToNode =
  | BridgeRequest
  | BrokerRequest
  | WebReport
  | {
      readonly kind: 'log'
      readonly level: 'error' | 'warn' | 'info'
      readonly message: string
      readonly fields: Readonly<Partial<Record<(typeof LOG_FIELDS)[number], string | number>>>
    }
