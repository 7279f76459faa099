/**
 * Exchanges letters for keys. In an election with an exchange, the code in a voter's letter cannot be used to
 * vote. Instead, the page makes and stores a key, and uses the letter's code to submit that key to the
 * exchange. As a result, even the office that printed the letter cannot learn who votes.
 */
import type { Election, PreparedExchange } from '../../../../client/pages.ts'
import { sortBy, sortDescending, without } from '../../../../core/base/lists.ts'
import { hasEndedWithoutResult, isUpcoming, takesBallots } from '../../../../core/ledger/record/status.ts'
import { codeOf, PageError } from '../../parts/errors.ts'
import { requestPersistence, type VoterKey } from './keys.ts'
import {
  type EnrolmentState,
  type KeyStatus,
  keyOf,
  type LettersState,
  loadClient,
  redrawStart,
} from './state.ts'

/** Asks the network whether letters can be exchanged now, and redraws the start screen. */
export async function refreshLetters(state: EnrolmentState): Promise<void> {
  state.letters = { kind: 'asking' }
  state.letters = await loadClient(state.session)
    .then(async (client) => summariseExchanges(await client.exchanges(state.election.uuid), state.exchange))
    .catch((error: unknown) => ({ kind: 'unknown', error }) as const)
  redrawStart(state)
}

type Exchange = Pick<Election, 'uuid' | 'phase' | 'opensAt' | 'closesAt'>

/**
 * Returns whether letters can be exchanged now, or undefined if the election has no exchange. Each group of
 * voters has its own exchange. The result is `open` if any exchange is open, or else `early` if any exchange
 * has yet to open.
 *
 * `named` is the exchange in the voter's link, and comes first in the result's list of exchanges. The other
 * groups' exchanges are listed too, because anybody can forge a link.
 */
export function summariseExchanges(exchanges: readonly Exchange[], named?: string): LettersState | undefined {
  if (exchanges.length === 0) return undefined

  const byOpening = sortBy(exchanges, ({ opensAt }) => opensAt)
  const firsts = byOpening.filter(({ opensAt }) => opensAt === byOpening[0]!.opensAt)
  // Reserve exchanges open later, and accept the letters of an abandoned exchange.
  const possible = firsts.some(hasEndedWithoutResult) ? byOpening : firsts
  const held = possible.filter((exchange) => !hasEndedWithoutResult(exchange))
  const current =
    held.find((exchange) => kindOf(exchange) === 'open') ??
    held.find((exchange) => kindOf(exchange) === 'early') ??
    held[0]
  if (current === undefined) return { kind: 'void' }

  const uuids = sortDescending(
    firsts.map(({ uuid }) => uuid),
    (item) => Number(item === named),
  )
  return { kind: kindOf(current), opensAt: current.opensAt, closesAt: current.closesAt, exchanges: uuids }
}

function kindOf(exchange: Exchange): 'early' | 'open' | 'over' {
  if (takesBallots(exchange)) return 'open'
  return isUpcoming(exchange) ? 'early' : 'over'
}

/** Finds the exchange that a letter's code belongs to, and makes a key. Does not submit the key yet. */
export async function prepareLetter(state: EnrolmentState, code: string): Promise<PreparedExchange> {
  const { session, letters } = state
  const client = await loadClient(session)
  const failures: unknown[] = []
  for (const election of letters !== undefined && 'exchanges' in letters ? letters.exchanges : [])
    try {
      return await client.prepareExchange({ election, credential: code })
    } catch (error) {
      failures.push(error)
    }

  // Throw the most relevant error. The exchanges of other groups always fail with `unknown-credential` or
  // `not-open`, so prefer any other error.
  throw (
    failures.find((error) => !['unknown-credential', 'not-open'].includes(codeOf(error) ?? '')) ??
    failures.find((error) => codeOf(error) === 'not-open') ??
    failures[0] ??
    new PageError('not-open', 'there is no exchange for letters')
  )
}

/**
 * Returns the opening time of the reserve exchange that replaces an abandoned exchange; undefined if no
 * reserve exchange opens in the future.
 */
export function findReserveOpening(exchanges: readonly Exchange[]): number | undefined {
  const times = (fits: (exchange: Exchange) => boolean): readonly number[] =>
    exchanges.filter(fits).map(({ opensAt }) => opensAt)
  const first = Math.min(...times(hasEndedWithoutResult))
  const passed = Math.max(first, ...times(takesBallots))
  return exchanges.find((exchange) => kindOf(exchange) === 'early' && exchange.opensAt > passed)?.opensAt
}

/**
 * Stores the new key, and then sends it to the exchange. A failed call can be repeated with the same key.
 * `replaces` is the tracker of another exchange of this letter, which the voter has decided to replace.
 */
export async function exchangeLetter(
  state: EnrolmentState,
  prepared: PreparedExchange,
  replaces?: string,
): Promise<void> {
  const { keys, election } = state
  const { exchange, closesAt, credential: code } = prepared
  const wasExchanged = prepared.wasExchanged || replaces !== undefined
  const stored = keyOf(state)
  const earlier = stored?.letter === undefined ? [] : without([stored.code, ...stored.letter.earlier], [code])
  const letter = { exchange, closesAt, wasExchanged, earlier }

  const key: VoterKey = {
    election: election.uuid,
    code,
    hidesWhoVotes: true,
    desks: [],
    receipts: [],
    letter,
    // A key that is obtained with a letter involves no log-in, so its nonce is a placeholder.
    nonce: `letter ${exchange}`,
    entry: JSON.stringify({ tickets: [{ election: exchange }] }),
  }

  if (!keys.keep(key)) throw new PageError('store-failed', 'the browser stores nothing')
  const { receipt } = await prepared.cast(undefined, { replaces }).catch((error: unknown) => {
    // The new key will not be on the roll, but the other exchange may be that of the stored key.
    if (codeOf(error) !== 'other-ballot') throw error
    if (stored === undefined) keys.remove(election.uuid)
    else keys.keep(stored)
    throw error
  })

  keys.keep({ ...key, letter: { ...letter, receipt } })
  requestPersistence()
  state.isVoid = false
}

/** Asks the network whether a key is on the roll, and whether it has been used to vote. */
export async function fetchKeyStatus(
  { session, election }: Pick<EnrolmentState, 'session' | 'election'>,
  { code }: VoterKey,
): Promise<KeyStatus | undefined> {
  const client = await loadClient(session)
  if (election.seriesId === undefined) return client.ballotOf({ election: election.uuid, credential: code })

  const { papers, unready } = await client.papers({ series: election.uuid, credential: code })
  const statuses = papers.map(({ status }) => status).filter(({ isOnRoll }) => isOnRoll)
  // The registrars sign the rolls of ballot papers one by one.
  if (statuses.length === 0 && unready > 0 && isUpcoming(election)) return undefined
  return (
    statuses.find(({ isStruckOff }) => !isStruckOff) ?? statuses[0] ?? { isOnRoll: false, isStruckOff: false }
  )
}
