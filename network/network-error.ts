/** Defines the error with which a request or a dial fails. */

/** The reason with which a node refuses a request while it loads lists. Clients then ask again. */
export const BUSY_LOADING = 'busy: this node is reading ended elections'

/** Begins the refusal of a node that has joined by state sync, and has not fetched what a request needs. */
export const LACKING_HISTORY = 'this node has not fetched its history yet'

/** Ends the refusal of a request for the lists of a disposed election. Clients believe only the certified record. */
export const DISPOSED_OF = 'was disposed of'

export type NetworkErrorCode =
  'unreachable' | 'timeout' | 'too-large' | 'refused' | 'aborted' | 'address-in-use' | 'malformed' | 'stopped'
export class NetworkError extends Error {
  override readonly name = 'NetworkError'
  readonly code: NetworkErrorCode
  /**
   * Set if a peer has `refused` a request because it has too much to do, or does not know the protocol. `away`
   * means that a gateway does not reach the peer.
   */
  readonly why: 'busy' | 'away' | 'unsupported' | undefined
  constructor(code: NetworkErrorCode, message: string, cause?: unknown, why?: NetworkError['why']) {
    super(message, { cause })
    this.code = code
    this.why = why
  }
}

/** Whether a request has failed on its way, without a refusal by the peer. */
export function isConnectionLost(error: unknown): boolean {
  return error instanceof NetworkError && /unreachable|timeout|malformed/.test(error.code)
}
