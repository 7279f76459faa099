/** Spaces single e-mails evenly, because a server's limit for a minute also refuses a short burst. */
import { setTimeout as wait } from 'node:timers/promises'
import { ignoreError } from '../../../core/base/unknown.ts'
import { CONNECTION_IDLE_MS, CONNECTION_MAILS_MAX } from './limits.ts'
import { MailConnection, type MailServer } from './server.ts'
import { AccessToken } from './token.ts'

export class MailPacer {
  readonly #server: MailServer
  readonly #password: string
  readonly #token = new AccessToken()
  #connection: MailConnection | undefined
  /** The number of turns that the connection has had. */
  #turns = 0
  /** When the next e-mail may leave, by `performance.now()`. */
  #dueAt = 0

  constructor(server: MailServer, password: string) {
    this.#server = server
    this.#password = password
  }

  /**
   * Waits until the next e-mail is due, and returns a connection for it, or undefined if `signal` has aborted.
   * Fails like {@link MailConnection.open}.
   */
  async nextTurn(signal: AbortSignal): Promise<MailConnection | undefined> {
    const rest = this.#dueAt - performance.now()
    if (rest > CONNECTION_IDLE_MS) this.hangUp()
    if (rest > 0) await wait(rest, undefined, { signal }).catch(ignoreError)
    if (signal.aborted) return undefined

    const isTokenOld = this.#server.oauth !== undefined && this.#token.current === undefined
    if (this.#turns === CONNECTION_MAILS_MAX || isTokenOld || !this.#connection?.isOpen) this.hangUp()
    this.#connection ??= await MailConnection.open(this.#server, this.#password, this.#token)

    this.#turns++
    this.#dueAt = performance.now() + 60_000 / this.#server.pace
    return this.#connection
  }

  /** Ends the connection. The next turn opens a new one, and keeps the pace. */
  hangUp(): void {
    this.#connection?.close()
    this.#connection = undefined
    this.#turns = 0
  }
}
