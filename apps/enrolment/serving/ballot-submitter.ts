/**
 * Submits the ballots with which voters exchange their tickets for credentials. Each enrolment server has the
 * ballots of all voters, so no voter has to come back when the exchange opens.
 *
 * The submitter keeps retrying, even after a restart, until the exchange closes or a certified answer shows
 * every ballot on the board. The servers of other registrars do the same, and the network accepts each ballot
 * only once. The submitter also sends the ballots that this server's registrar has copied from other servers'
 * evidence (`lone-ballots.ts`).
 */
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { type Client, type HandedTicket, summariseSubmission } from '../../../client/index.ts'
import { fromHex, fromJson, unwrap } from '../../../core/base/index.ts'
import { parseAnyBallot } from '../../../core/election/internal.ts'
import { hasEndedWithoutResult, isUpcoming, takesBallots } from '../../../core/ledger/index.ts'
import type { Logger } from '../../../node/system/index.ts'
import { readInput, replaceFile } from '../../office/base/index.ts'
import type { EntryStore } from '../entries/entry-store.ts'
import { readLoneBallots } from '../evidence/lone-ballots.ts'
import { BALLOTS_AT_ONCE, BALLOTS_IN_REQUEST, CAST_PAUSE_MS, FACTS_BYTES_MAX } from '../limits.ts'

/** The progress of submitting the ballots of one exchange. */
export interface CastState {
  /** The number of ballots that this enrolment server has. */
  readonly ballots: number
  /** The number of this server's ballots that are on the bulletin board. */
  readonly onBoard: number
  /** The number of people whose ticket is not on the roll of the exchange. */
  readonly notOnRoll: number
  readonly isOver: boolean
}

/** The progress of each exchange, by its id (UUID). */
export type CastStates = Readonly<Record<string, CastState>>

export interface SubmitterOptions {
  /** The ids (UUID) of the exchanges. */
  readonly exchanges: readonly string[]
  /** Calls `use` with a client of the network. */
  readonly withNetwork: (use: (client: Client) => Promise<void>) => Promise<void>
  /** The directory in which the progress is saved. */
  readonly directory: string
  readonly pauseMs?: number
}

/** The tickets of an exchange, grouped by the state of their ballots. */
interface Progress {
  readonly sent: Set<string>
  readonly onBoard: Set<string>
  readonly notOnRoll: Set<string>
}

export class BallotSubmitter {
  readonly #options: SubmitterOptions
  readonly #store: EntryStore
  readonly #logger: Logger
  readonly #stop = new AbortController()
  readonly #done: Promise<void>
  readonly #states: Record<string, CastState> = {}
  readonly #progress = new Map<string, Progress>()
  #lone: readonly HandedTicket[] = []
  #isDown = false

  constructor(options: SubmitterOptions, store: EntryStore, logger: Logger) {
    this.#options = options
    this.#store = store
    this.#logger = logger
    this.#done = this.#run()
  }

  /** The progress of each exchange, by its id (UUID). */
  get states(): CastStates {
    return this.#states
  }

  async stop(): Promise<void> {
    this.#stop.abort()
    await this.#done
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop
    const { exchanges, withNetwork, directory, pauseMs = CAST_PAUSE_MS } = this.#options
    this.#lone = await readLoneBallots(directory).catch((error: unknown) => {
      this.#logger.error('ballots.json cannot be read; copy it again, and restart the server', {
        code: (error as { readonly code?: unknown }).code,
      })
      return []
    })
    if (this.#lone.length > 0)
      this.#logger.info('the server has read ballots.json', { ballots: this.#lone.length })

    while (!signal.aborted && exchanges.some((uuid) => this.#states[uuid]?.isOver !== true)) {
      try {
        await withNetwork(async (client) => {
          for (const uuid of exchanges)
            if (!signal.aborted && this.#states[uuid]?.isOver !== true) await this.#cast(client, uuid)
        })
        this.#isDown = false
      } catch (error) {
        if (!this.#isDown && !signal.aborted)
          this.#logger.error('the ballots of the exchange cannot be handed in now; the server tries again', {
            code: (error as { readonly code?: unknown }).code,
          })
        this.#isDown = true
      }
      await wait(pauseMs, undefined, { signal }).catch(() => {})
    }
  }

  async #cast(client: Client, uuid: string): Promise<void> {
    const exchange = await client.turnout(uuid)
    const { phase } = exchange
    if (isUpcoming(exchange)) return

    const progress = this.#progress.get(uuid) ?? { sent: new Set(), onBoard: new Set(), notOnRoll: new Set() }
    this.#progress.set(uuid, progress)
    const { onBoard, notOnRoll } = progress

    let ballots = 0
    let waiting: HandedTicket[] = []
    // An abandoned exchange has no board.
    if (!hasEndedWithoutResult(exchange))
      for await (const ticket of readBallots(this.#store, this.#lone, uuid)) {
        ballots++
        if (onBoard.has(ticket.credential) || notOnRoll.has(ticket.credential)) continue
        waiting.push(ticket)
        if (waiting.length < BALLOTS_AT_ONCE) continue
        await this.#handIn(client, uuid, waiting, takesBallots(exchange))
        waiting = []
        if (this.#stop.signal.aborted) return
      }
    await this.#handIn(client, uuid, waiting, takesBallots(exchange))

    const state = {
      ballots,
      onBoard: onBoard.size,
      notOnRoll: notOnRoll.size,
      isOver: !takesBallots(exchange) || onBoard.size + notOnRoll.size === ballots,
    }

    const before = this.#states[uuid]
    this.#states[uuid] = state
    if (before?.onBoard === state.onBoard && before.isOver === state.isOver) return
    await replaceFile(fileIn(this.#options.directory), `${JSON.stringify(this.#states)}\n`, 0o600)
    this.#logger.info('ballots of an exchange are on the board', { exchange: uuid, phase, ...state })
  }

  /** Checks which ballots have already reached the bulletin board, and submits the remaining ballots. */
  async #handIn(
    client: Client,
    uuid: string,
    tickets: readonly HandedTicket[],
    isOpen: boolean,
  ): Promise<void> {
    const { sent, onBoard, notOnRoll } = this.#progress.get(uuid)!
    const lookUp = async ({ credential }: HandedTicket): Promise<void> => {
      const voter = await client.voter(uuid, fromHex(credential, 32)!)
      if (!voter.isOnRoll) notOnRoll.add(credential)
      else if (voter.tracker !== undefined) onBoard.add(credential)
    }
    await Promise.all(tickets.filter(({ credential }) => sent.has(credential) || !isOpen).map(lookUp))
    if (!isOpen) return

    const missing = tickets.filter(({ credential }) => !onBoard.has(credential) && !notOnRoll.has(credential))
    const requests: Promise<void>[] = []
    while (missing.length > 0)
      requests.push(this.#submit(client, uuid, missing.splice(0, BALLOTS_IN_REQUEST)))
    await Promise.all(requests)
  }

  async #submit(client: Client, uuid: string, tickets: readonly HandedTicket[]): Promise<void> {
    const { sent } = this.#progress.get(uuid)!
    const submissions = await client.submit(
      tickets.map(({ ballot }) => ({ kind: 'ballot', ballot: unwrap(parseAnyBallot(ballot!)) })),
    )
    for (const [i, { credential }] of tickets.entries()) {
      const { takenBy, refusals } = summariseSubmission(submissions, i)
      // If all peers were busy, the next attempt just resends the ballot. After any other answer, mark the
      // ballot as sent, so that the next attempt checks the board first.
      if (takenBy.length > 0 || refusals.some(({ code }) => code !== 'busy')) sent.add(credential)
    }
  }
}

/** Yields each ticket of an exchange once, even if two people have handed in the same ticket. */
async function* readBallots(
  store: EntryStore,
  lone: readonly HandedTicket[],
  uuid: string,
): AsyncGenerator<HandedTicket> {
  const seen = new Set<string>()
  function* selectNew(tickets: readonly HandedTicket[]): Generator<HandedTicket> {
    for (const ticket of tickets) {
      if (ticket.election !== uuid || ticket.ballot === undefined || seen.has(ticket.credential)) continue
      seen.add(ticket.credential)
      yield ticket
    }
  }

  for await (const [, { entry }] of store.entries()) yield* selectNew(entry.tickets)
  yield* selectNew(lone)
}

const fileIn = (directory: string): string => join(directory, 'exchanges.json')

/** Reads the saved progress of the exchanges. The result is empty until they open. */
export async function readCastStates(directory: string): Promise<CastStates> {
  const bytes = await readInput(fileIn(directory), FACTS_BYTES_MAX).catch(() => undefined)
  return bytes === undefined ? {} : ((fromJson(bytes) ?? {}) as CastStates)
}
