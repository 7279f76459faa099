/** A client's connection, from its first byte on. */

import type { ConnectionControl } from '../../system/http/server-closer.ts'
import type { CallConnection, HttpCall } from './call.ts'

export class WebConnection implements CallConnection {
  readonly host: string
  readonly chunkBytes: number
  readonly calls: Set<HttpCall> = new Set()
  serverName: string | undefined
  /** Changes when the TLS handshake has chosen a protocol. */
  control: ConnectionControl
  /** The writes that wait for a later turn of the event loop. Undefined if this turn had no write. */
  #writes: (() => void)[] | undefined

  constructor(host: string, chunkBytes: number, control: ConnectionControl) {
    this.host = host
    this.chunkBytes = chunkBytes
    this.control = control
  }

  get hasBallotInProgress(): boolean {
    for (const call of this.calls) if (call.hasBallot) return true
    return false
  }

  /** Allows one write in each turn of the event loop, because HTTP/2 joins a turn's writes into one. */
  scheduleWrite(write: () => void): void {
    if (this.#writes !== undefined) return void this.#writes.push(write)
    this.#writes = [write]
    this.#writeNext()
  }

  #writeNext(): void {
    const write = this.#writes?.shift()
    if (write === undefined) {
      this.#writes = undefined
      return
    }

    write()
    setImmediate(() => this.#writeNext())
  }
}
