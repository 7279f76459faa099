/**
 * Computes the state of an election's e-mails from the entries in the e-mail log (`mail-log.ts`). The
 * desk cannot know whether an e-mail was delivered. It only knows that the e-mail was handed to the office's
 * mail server.
 */

import * as z from 'zod'
import { addTo } from '../../../core/base/collections.ts'
import { countWhere } from '../../../core/base/lists.ts'
import { MAILINGS, type Mailing } from './text.ts'

const mailing = z.enum(MAILINGS)
const at = z.number()
const voter = z.string()
const mail = { at, mailing, voter }

/**
 * A line of the log. `voter` is a public credential in hexadecimal, `run` identifies one pass over
 * the waiting e-mails, and `at` is in milliseconds since 1970.
 */
export const MAIL_ENTRY = z.discriminatedUnion('what', [
  // An e-mail is about to be sent.
  z.object({ what: z.literal('sending'), ...mail, run: z.string() }),
  z.object({ what: z.enum(['handed', 'returned']), ...mail }),
  // `refused`: the mail server refused the e-mail permanently. `waiting`: the attempt failed temporarily, or
  // the clerk wants to send the e-mail again.
  // An entry with `seen` counts only while the e-mail has that stamp, so two runs cannot both repeat it.
  z.object({
    what: z.enum(['refused', 'waiting']),
    ...mail,
    reason: z.string().optional(),
    seen: z.string().optional(),
  }),
  // A mailing to `voters` people starts or resumes.
  z.object({ what: z.literal('begun'), at, mailing, voters: z.number() }),
  // The mailing is sent once more. `round` counts the repetitions.
  z.object({ what: z.literal('anew'), at, mailing, round: z.number() }),
  z.object({ what: z.literal('address'), at, voter, address: z.string() }),
  // The clerk has reached the voter by telephone or letter.
  z.object({ what: z.literal('reached'), at, voter }),
])

export type MailEntry = Readonly<z.infer<typeof MAIL_ENTRY>>

/**
 * The state of one e-mail to one voter. If the state is still `sending` after the desk has stopped, the
 * e-mail may or may not have been sent.
 */
export interface MailState {
  readonly what: 'waiting' | 'sending' | 'handed' | 'refused' | 'returned'
  readonly run?: string
  readonly reason?: string | undefined
}

const WAITING: MailState = { what: 'waiting' }

/** Describes the failure of a voter's last e-mail, which was refused or bounced. */
export interface DeliveryFailure {
  readonly mailing: Mailing
  readonly state: MailState
  /** Whether the clerk has reached the voter in another way. */
  readonly isReached: boolean
}

export class MailRecord {
  readonly #states = new Map<Mailing, Map<string, MailState>>()
  readonly #begun = new Map<Mailing, number>()
  readonly #rounds = new Map<Mailing, number>()
  /** The voters whose last e-mail failed, by their public credentials. */
  readonly failures = new Map<string, DeliveryFailure>()
  /** Addresses that the clerk has corrected, by voter. */
  readonly addresses = new Map<string, string>()
  readonly #handedAt = new Map<Mailing, number>()
  /** The voters whose code was sent to an earlier address. */
  readonly #moved = new Set<string>()
  readonly #tries = new Map<string, number>()

  /** Returns the state of a mailing for a voter. */
  stateOf(mailing: Mailing, voter: string): MailState {
    return this.#states.get(mailing)?.get(voter) ?? WAITING
  }

  /** Whether the log has any e-mail of a mailing, or its beginning. */
  hasEntries(mailing: Mailing): boolean {
    return this.#begun.has(mailing) || this.#states.has(mailing)
  }

  /** Returns how many times the desk has tried to send a voter the e-mail of a mailing. */
  triesOf(mailing: Mailing, voter: string): number {
    return this.#tries.get(`${mailing} ${voter}`) ?? 0
  }

  /** Returns a text that changes with each attempt to send an e-mail, and with its outcome. */
  stampOf(mailing: Mailing, voter: string): string {
    return `${this.stateOf(mailing, voter).what} ${this.triesOf(mailing, voter)}`
  }

  /** Whether an earlier address of a voter may have the code. `isMoving` adds the present address to those. */
  hasCodeElsewhere(voter: string, isMoving: boolean): boolean {
    return (
      this.#moved.has(voter) ||
      (isMoving && ['handed', 'sending'].includes(this.stateOf('codes', voter).what))
    )
  }

  /** Returns when the mail server took the mailing's latest e-mail; 0 if it has taken none. */
  handedAt(mailing: Mailing): number {
    return this.#handedAt.get(mailing) ?? 0
  }

  /** Returns how many times the mailing has been repeated. */
  roundOf(mailing: Mailing): number {
    return this.#rounds.get(mailing) ?? 0
  }

  /**
   * Returns how many e-mails of a mailing were sent or have failed, and the total number of recipients. Both
   * numbers are 0 until the mailing begins.
   */
  progressOf(mailing: Mailing): { readonly settled: number; readonly voters: number } {
    const states = [...(this.#states.get(mailing)?.values() ?? [])]
    const settled = countWhere(states, ({ what }) => what !== 'waiting' && what !== 'sending')
    return { settled, voters: this.#begun.get(mailing) ?? 0 }
  }

  /** Whether the mailing has begun, and each of its e-mails was handed to the mail server or has failed. */
  isDone(mailing: Mailing): boolean {
    const { settled, voters } = this.progressOf(mailing)
    return voters > 0 && settled >= voters && settled === this.#states.get(mailing)?.size
  }

  /** The number of voters whom the clerk must reach by telephone or letter. */
  get unreached(): number {
    return countWhere([...this.failures.values()], ({ isReached }) => !isReached)
  }

  /** Updates the state with the next entry of the log. */
  add(entry: MailEntry): void {
    switch (entry.what) {
      case 'begun':
        this.#begun.set(entry.mailing, entry.voters)
        return
      case 'anew':
        // Ignore a duplicate entry, because two browser windows can request the same repetition of a mailing.
        if (entry.round !== this.roundOf(entry.mailing) + 1) return
        this.#rounds.set(entry.mailing, entry.round)
        this.#begun.delete(entry.mailing)
        this.#states.delete(entry.mailing)
        return
      case 'address':
        if (this.hasCodeElsewhere(entry.voter, true)) this.#moved.add(entry.voter)
        this.addresses.set(entry.voter, entry.address)
        return
      case 'reached': {
        const failure = this.failures.get(entry.voter)
        if (failure !== undefined) this.failures.set(entry.voter, { ...failure, isReached: true })
        return
      }
      default:
        this.#setState(entry)
    }
  }

  #setState({ mailing, voter, at, ...state }: Extract<MailEntry, { mailing: Mailing; voter: string }>): void {
    if ('seen' in state && state.seen !== this.stampOf(mailing, voter)) return
    if (state.what === 'handed') this.#handedAt.set(mailing, at)
    // If the e-mail has already been claimed, for example by another desk, ignore this claim. Only the first
    // claimant sends the e-mail.
    if (state.what === 'sending' && this.stateOf(mailing, voter).what !== 'waiting') return
    if (state.what === 'sending') addTo(this.#tries, `${mailing} ${voter}`)

    this.#states.getOrInsert(mailing, new Map()).set(voter, state)
    if (state.what === 'refused' || state.what === 'returned')
      this.failures.set(voter, { mailing, state, isReached: false })
    else if (state.what !== 'sending') this.failures.delete(voter)
  }
}
