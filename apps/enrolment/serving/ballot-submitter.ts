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
import type { HandedTicket } from '../../../client/api/enrolment-messages.ts'
import type { Client } from '../../../client/connection/client.ts'
import { summariseSubmission } from '../../../client/voting/submit.ts'
import { fromHex } from '../../../core/base/bytes.ts'
import { batchesOf } from '../../../core/base/collections.ts'
import { mapAsync } from '../../../core/base/lists.ts'
import { unwrap } from '../../../core/base/result.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { parseAnyBallot } from '../../../core/election/formats/ballot-json.ts'
import { hasEndedWithoutResult, isUpcoming, takesBallots } from '../../../core/ledger/record/status.ts'
import type { Logger } from '../../../node/system/log/logger.ts'
import { replaceFile } from '../../office/base/files/read-write.ts'
import type { EntryStore } from '../entries/entry-store.ts'
import { readLoneBallots } from '../evidence/lone-ballots.ts'
import { BALLOTS_AT_ONCE, BALLOTS_IN_REQUEST, CAST_PAUSE_MS } from '../limits.ts'
import { loadSavedJson } from './facts.ts'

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
  readonly uuid: string
  readonly sent: Set<string>
  readonly onBoard: Set<string>
  readonly notOnRoll: Set<string>
}

/**
 * Submits ballots until all exchanges are over, or until `signal` aborts. Keeps the progress of each exchange
 * in `states`.
 */
export async function submitBallots(
  { exchanges, withNetwork, directory, pauseMs = CAST_PAUSE_MS }: SubmitterOptions,
  states: Record<string, CastState>,
  {
    book,
    logger,
    signal,
  }: { readonly book: EntryStore; readonly logger: Logger; readonly signal: AbortSignal },
): Promise<void> {
  const logFailure = (message: string, error: unknown): void =>
    logger.error(message, { code: (error as { readonly code?: unknown }).code })
  const lone = await readLoneBallots(directory).catch((error: unknown) => {
    logFailure('ballots.json cannot be read; copy it again, and restart the server', error)
    return []
  })
  if (lone.length > 0) logger.info('the server has read ballots.json', { ballots: lone.length })

  const cast = async (client: Client, progress: Progress): Promise<void> => {
    const { uuid, onBoard, notOnRoll } = progress
    const exchange = await client.turnout(uuid)
    if (isUpcoming(exchange)) return

    const isOpen = takesBallots(exchange)
    let ballots = 0
    const waiting: HandedTicket[] = []
    // An abandoned exchange has no board.
    if (!hasEndedWithoutResult(exchange))
      for await (const ticket of readBallots(book, lone, uuid)) {
        ballots++
        if (isMissing(ticket, progress)) waiting.push(ticket)
        if (waiting.length < BALLOTS_AT_ONCE) continue
        await handIn(client, progress, waiting.splice(0), isOpen)
        if (signal.aborted) return
      }
    await handIn(client, progress, waiting, isOpen)

    const isOver = !isOpen || onBoard.size + notOnRoll.size === ballots
    const state = { ballots, onBoard: onBoard.size, notOnRoll: notOnRoll.size, isOver }
    const before = states[uuid]
    states[uuid] = state
    if (before?.onBoard === state.onBoard && before.isOver === isOver) return
    await replaceFile(fileIn(directory), `${JSON.stringify(states)}\n`, 0o600)
    logger.info('ballots of an exchange are on the board', {
      exchange: uuid,
      phase: exchange.phase,
      ...state,
    })
  }

  const all = exchanges.map(
    (uuid): Progress => ({ uuid, sent: new Set(), onBoard: new Set(), notOnRoll: new Set() }),
  )
  const isDue = ({ uuid }: Progress): boolean => !signal.aborted && !states[uuid]?.isOver
  let isDown = false
  while (all.some(isDue)) {
    try {
      await withNetwork(async (client) => {
        for (const progress of all) if (isDue(progress)) await cast(client, progress)
      })
      isDown = false
    } catch (error) {
      if (!isDown && !signal.aborted)
        logFailure('the ballots of the exchange cannot be handed in now; the server tries again', error)
      isDown = true
    }
    await wait(pauseMs, undefined, { signal }).catch(ignoreError)
  }
}

function isMissing({ credential }: HandedTicket, { onBoard, notOnRoll }: Progress): boolean {
  return !onBoard.has(credential) && !notOnRoll.has(credential)
}

/** Checks which ballots have already reached the bulletin board, and submits the remaining ballots. */
async function handIn(
  client: Client,
  progress: Progress,
  tickets: readonly HandedTicket[],
  isOpen: boolean,
): Promise<void> {
  const { uuid, sent, onBoard, notOnRoll } = progress
  const lookUp = async ({ credential }: HandedTicket): Promise<void> => {
    const voter = await client.voter(uuid, fromHex(credential, 32)!)
    if (!voter.isOnRoll) notOnRoll.add(credential)
    else if (voter.tracker !== undefined) onBoard.add(credential)
  }
  await mapAsync(
    tickets.filter(({ credential }) => sent.has(credential) || !isOpen),
    lookUp,
  )
  if (!isOpen) return

  const submit = async (batch: readonly HandedTicket[]): Promise<void> => {
    const submissions = await client.submit(
      batch.map(({ ballot }) => ({ kind: 'ballot', ballot: unwrap(parseAnyBallot(ballot!)) })),
    )
    for (const [i, { credential }] of batch.entries()) {
      const { takenBy, refusals } = summariseSubmission(submissions, i)
      // If all peers were busy, the next attempt just resends the ballot. After any other answer, mark the
      // ballot as sent, so that the next attempt checks the board first.
      if (takenBy.length > 0 || refusals.some(({ code }) => code !== 'busy')) sent.add(credential)
    }
  }
  const missing = tickets.filter((ticket) => isMissing(ticket, progress))
  await mapAsync(batchesOf(missing, BALLOTS_IN_REQUEST), submit)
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
  return ((await loadSavedJson(fileIn(directory))) ?? {}) as CastStates
}
