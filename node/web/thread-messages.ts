/**
 * Defines the messages between the node and the web server's thread, other than queries and their responses.
 */

import type { PagesSettings } from '../home/pages-settings.ts'
import type { ClosedPort } from './closed-port.ts'
import type { BridgeRequest, BridgeResponse } from './thread-bridge.ts'

/** The options with which the web server's thread is started. */
export interface WebThreadOptions {
  /** The node's home directory. Relative paths in the settings are resolved against it. */
  readonly directory: string
  readonly settings: PagesSettings
  readonly networkId: Uint8Array
  /** The bytes of the genesis file. */
  readonly genesis: Uint8Array
  /** The bytes of the checkpoint, if the validators have changed. */
  readonly checkpoint?: Uint8Array | undefined
  /** The directory of the built pages. Default: the pages of this release. */
  readonly pages?: string | undefined
  /** The share of the usual number of connections for which the process has files. Default: 1. */
  readonly socketShare?: number | undefined
}

/** The data with which the thread is started. */
export interface WebThreadData extends WebThreadOptions {
  /** Shared memory. The thread sets its only element to 1 when it has no connection any more. */
  readonly closed: Int32Array
}

/** The measurements that the web server's thread reports for the metrics. */
export interface WebMeasurements {
  /** The number of requests since the last report, under keys of the form "KIND OUTCOME". */
  readonly requests: readonly (readonly [string, number])[]
  /** Number of queries that are waiting for the node. */
  readonly waiting: number
  readonly connections: number
  /** The number of connections that were closed for lack of room since the last report. */
  readonly refused: number
  readonly closedPorts: readonly ClosedPort[]
  /** When the certificate expires, in milliseconds since 1970. */
  readonly expiresAt: number | undefined
  /** Number of failed attempts to get a certificate since the last success. Undefined without ACME. */
  readonly certificateFailures: number | undefined
}

/** The levels at which the web server's thread may log. */
export type ThreadLogLevel = 'error' | 'warn' | 'info'
export type ThreadLog = (
  level: ThreadLogLevel,
  message: string,
  fields: Readonly<Record<string, unknown>>,
) => void

/** The parts of a site that follow the validators. */
export interface SiteValidators extends Pick<WebThreadOptions, 'checkpoint'> {
  /** The other nodes that the pages ask. */
  readonly hosts: readonly string[]
}

/** Messages from the node to the thread. `block` says that a further block is final. */
export type ToThread =
  | BridgeResponse
  | { readonly kind: 'block'; readonly isBusy: boolean }
  | { readonly kind: 'stop'; readonly graceMs: number }
  | ({ readonly kind: 'validators' } & SiteValidators)

/** Messages from the thread to the node. */
export type ToNode =
  | BridgeRequest
  | { readonly kind: 'ready'; readonly port: number }
  | { readonly kind: 'failed'; readonly reason: string }
  | {
      readonly kind: 'log'
      readonly level: ThreadLogLevel
      readonly message: string
      readonly fields: Readonly<Record<string, unknown>>
    }
  | { readonly kind: 'measurements'; readonly measurements: WebMeasurements }
