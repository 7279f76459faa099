/**
 * Tells people by e-mail that somebody enrolled in their name, so that a person who did not enrol can
 * complain in time. E-mail is used because the voters' page does not control it. If the connection
 * breaks before the mail server confirms an e-mail, that e-mail is not sent again.
 */
import { setTimeout as wait } from 'node:timers/promises'
import { ignoreError } from '../../../core/base/unknown.ts'
import type { Logger } from '../../../node/system/log/logger.ts'
import { isFailure, OfficeError } from '../../office/base/error.ts'
import { extractAddress } from '../../office/importing/voters/addresses/mail-addresses.ts'
import { REFUSED_IN_A_ROW_MAX } from '../../office/mail/limits.ts'
import { MailPacer } from '../../office/mail/pacer.ts'
import type { DeliveryResult, MailConnection, MailServer } from '../../office/mail/server.ts'
import type { MailText } from '../../office/mail/text.ts'
import type { EntryStore } from '../entries/entry-store.ts'
import { MAIL_LATER_MS, MAIL_TRIES_MAX } from '../limits.ts'

export interface MailerOptions {
  readonly server: MailServer
  readonly password: string
  /** How long to wait before trying a failing mail server again. */
  readonly pauseMs: number
  /** Writes the e-mail to the person with this name, with a warning if the entry replaced another one. */
  readonly mailTo: (name: string, hasReplaced?: boolean) => MailText
}

/** Finds the person to whom an entry belongs. Returns undefined if the entry has been replaced. */
export type AddresseeLookup = (
  id: string,
) => Promise<{ readonly name: string; readonly email?: string; readonly hasReplaced?: boolean } | undefined>

/** Keeps only the messages that never quote a voter's address. */
function loggable(error: unknown): Record<string, string> {
  if (!isFailure(error)) return { code: 'unknown' }
  const { code, message } = error
  return /^mail-(?:token|key|all|sign-in)-/.test(code) ? { code, reason: message } : { code }
}

export class ConfirmationMailer {
  readonly #messages: MailerOptions
  readonly #store: EntryStore
  readonly #addressee: AddresseeLookup
  readonly #logger: Logger
  readonly #stop = new AbortController()
  readonly #pacer: MailPacer
  readonly #waiting: string[] = []
  /** How many times the mail server has deferred each e-mail. */
  readonly #tries = new Map<string, number>()
  /** The addresses that the mail server has refused or deferred since it last took an e-mail. */
  readonly #refused = new Set<string>()
  #wake: () => void = () => {}
  #done: Promise<void> | undefined
  #isDown = false

  constructor(messages: MailerOptions, store: EntryStore, addressee: AddresseeLookup, logger: Logger) {
    this.#messages = messages
    this.#store = store
    this.#addressee = addressee
    this.#logger = logger
    this.#pacer = new MailPacer(messages.server, messages.password)
  }

  /** False from a failure of the mail server until it takes an e-mail again. */
  get isUp(): boolean {
    return !this.#isDown
  }

  /** Starts sending e-mails, including those that were still waiting when the server last stopped. */
  async start(): Promise<void> {
    for (const [id, notice] of await this.#store.notices()) if (notice === 'waiting') this.#waiting.push(id)
    this.#done = this.#run()
  }

  add(id: string): void {
    this.#waiting.push(id)
    this.#wake()
  }

  /** Finishes sending the current e-mail, and then stops. The remaining e-mails wait for the next start. */
  async stop(): Promise<void> {
    this.#stop.abort()
    this.#wake()
    await this.#done
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop
    while (!signal.aborted) {
      if (this.#waiting.length === 0) {
        await new Promise<void>((resolve) => {
          this.#wake = resolve
          if (signal.aborted) resolve()
        })
        continue
      }

      try {
        await this.#sendAll()
      } catch (error) {
        if (!this.#isDown) this.#logger.error('e-mails cannot be sent; they wait', loggable(error))
        this.#isDown = true
        // Try another e-mail next, so that a fault with one address cannot hold up the others.
        this.#waiting.push(...this.#waiting.splice(0, 1))
        await wait(this.#messages.pauseMs, undefined, { signal }).catch(ignoreError)
      }
    }
  }

  #noteUp(): void {
    if (this.#isDown) this.#logger.info('the mail server takes e-mails again')
    this.#isDown = false
  }

  /** Sends the waiting e-mails, until one of them fails. */
  async #sendAll(): Promise<void> {
    try {
      for (let sent = 0; this.#waiting.length > 0; sent++) {
        const connection = await this.#pacer.nextTurn(this.#stop.signal)
        if (connection === undefined) return

        const [id] = this.#waiting as [string]
        const outcome = await this.#send(connection, id)
        if (outcome !== 'lost') this.#waiting.shift()
        if (outcome === 'unknown' || (outcome === 'lost' && sent === 0))
          throw new OfficeError('mail-broken-off', 'the mail server closed the connection')
        if (outcome !== 'handed') return
        this.#noteUp()
      }
    } finally {
      this.#pacer.hangUp()
    }
  }

  /** Sends an e-mail, and saves the outcome. */
  async #send(connection: MailConnection, id: string): Promise<DeliveryResult['what'] | undefined> {
    const person = await this.#addressee(id)
    if (person === undefined) return undefined
    const address = extractAddress(person.email ?? '')
    if (address === undefined) {
      await this.#store.note(id, 'refused')
      return undefined
    }

    const mail = this.#messages.mailTo(person.name, person.hasReplaced)
    const { what: outcome } = await connection.send(address, mail, this.#stop.signal)
    if (outcome === 'lost') return outcome
    if (outcome === 'handed') this.#refused.clear()
    else if (outcome !== 'unknown') this.#noteRefusal(address)

    const tries = (this.#tries.get(id) ?? 0) + 1
    if (outcome === 'later' && tries < MAIL_TRIES_MAX) {
      this.#tries.set(id, tries)
      setTimeout(() => this.add(id), MAIL_LATER_MS).unref()
      return outcome
    }

    this.#tries.delete(id)
    // After an unknown outcome, a second e-mail could be a duplicate, so the person gets a letter instead.
    await this.#store.note(id, outcome === 'handed' ? 'sent' : 'refused')
    return outcome
  }

  /** Throws if so many addresses fail in a row that the cause must be the server. The e-mail then waits. */
  #noteRefusal(address: string): void {
    this.#refused.add(address)
    if (this.#refused.size < REFUSED_IN_A_ROW_MAX) return
    throw new OfficeError(
      'mail-all-refused',
      `the mail server has refused ${REFUSED_IN_A_ROW_MAX} addresses in a row; ` +
        "check confirmation.user and confirmation.from, and the mail server's log",
    )
  }
}
