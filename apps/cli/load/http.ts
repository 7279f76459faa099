/** What an imitated browser sends and receives, in either version of HTTP. */

export interface DeviceResponse {
  /** The HTTP status, or 0 if the connection failed. */
  readonly status: number
  /** Empty for a file, unless the device keeps files. */
  readonly body: Buffer
}

export const FAILED: DeviceResponse = { status: 0, body: Buffer.alloc(0) }

export interface DeviceRequest {
  readonly path: string
  /** Undefined for a GET. */
  readonly body: Uint8Array | undefined
  readonly contentType: string | undefined
  readonly keepsReply: boolean
  readonly resolve: (reply: DeviceResponse) => void
}

/** One version of HTTP on one connection. */
export interface HttpSession {
  /** Whether the session takes a request now. */
  isFree(): boolean
  send(request: DeviceRequest): void
  /** Takes bytes from the node. They are valid only during the call. */
  receive(bytes: Buffer): void
  /** Fails the waiting requests, because the connection has ended. */
  end(): void
}

export const BROWSER_HEADERS: readonly (readonly [name: string, value: string])[] = [
  ['pragma', 'no-cache'],
  ['cache-control', 'no-cache'],
  ['user-agent', 'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) psephos-load/1'],
  ['accept', '*/*'],
  ['origin', 'null'],
  ['sec-fetch-site', 'cross-site'],
  ['sec-fetch-mode', 'cors'],
  ['sec-fetch-dest', 'empty'],
  ['accept-encoding', 'gzip, deflate, br, zstd'],
  ['accept-language', 'en-GB,en;q=0.9'],
]
