/**
 * Gives equal states the same key. It has all of the model, and all that the ledger's rules read, except:
 *
 * - Which registrar is which. The key has one text for each seat, and sorts these texts.
 * - Milliseconds, heights, hashes, and the history of changes and standstills.
 * - Counters that only prevent replays or enforce limits which eight acts cannot reach.
 * - After the count has begun, the requests that needed an earlier time. A checker makes sure that the ledger
 *   takes no signature under them.
 */
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { unpackStrikeEntry } from '../../../../core/ledger/paper/paper.ts'
import { releaseFigures, resultFigures } from '../../../../core/ledger/requests/figures.ts'
import { requireElectionLists } from '../../../../core/ledger/state/state.ts'
import { copyListValueAt } from '../../../../core/ledger/trees/list-tree.ts'
import type { Act, ElectionRecord } from '../../../../core/ledger/types.ts'
import { rollIndexesOf } from '../../../support/ledger/changes.ts'
import { countingOf, FIRST_NEWCOMER, type ModelSignature, SEATS } from './model.ts'
import { isBeforeCount, type OrderWorld, recordIn } from './network.ts'
import { CODES, ELECTORATES, hourOf, LATER_HOUR } from './poll.ts'

const ANNS_PLACE = rollIndexesOf([CODES.ann])[0]!
const AFTER_COUNT: readonly Act['kind'][] = ['totals', 'declare', 'succeed', 'strike']

export interface StateKey {
  readonly whole: string
  /** The text of each seat. Registrars whose seats have the same text are interchangeable. */
  readonly seats: readonly string[]
}

/** Names a request in one election; undefined if it no longer matters. */
function labelOf(world: OrderWorld, record: ElectionRecord, act: Act, expiresAt: number): string | undefined {
  if (act.kind === 'strike') return act.kind
  if (expiresAt <= world.state.head.time) return undefined
  const canVoid = act.kind === 'cancel' && world.model.isReconciled
  if (!isBeforeCount(world) && !AFTER_COUNT.includes(act.kind) && !canVoid) return undefined
  const figuresOf = act.kind === 'release' ? releaseFigures : resultFigures
  const isStale = 'figures' in act && !equalBytes(act.figures, figuresOf(record))
  // If a request is asked again after a retraction, the new one expires a little earlier.
  const older = record.requests?.waiting.filter(
    (one) => one.act.kind === act.kind && one.expiresAt > expiresAt,
  )
  return `${act.kind}${older?.length ?? 0}${isStale ? ' stale' : ''}`
}

function recordKey({ state }: OrderWorld, record: ElectionRecord): string {
  const { phase, course, ending, paper, requests, changes, tally, safeguards } = record
  const ahead = (time = 0): number => Math.max(0, hourOf(time) - hourOf(state.head.time))
  const waits = [course?.closesAt, course?.heldUntil, course?.reopenUntil, ending?.calmAt].map(ahead)
  return [
    phase,
    phase === 'open' && [waits, ending?.awaits, paper?.withdrawn, changes?.unusedSpares],
    ending?.count && hourOf(state.head.time) - hourOf(ending.count.begunAt) > 0,
    [course?.cancelledAt, ending?.release, ending?.declaration, safeguards?.agreement].map(Boolean),
    [ending?.unfinishedStrikes, paper?.named, paper?.struck, requests?.successions.length].map((n) => n ?? 0),
    requests?.strikes.reduce((sum, { voters }) => sum + voters, 0) ?? 0,
    [record.voted, record.reconciliation?.sealed?.ballots, record.reconciliation?.struckWeight],
    toHex(tally!.subarray(0, 8)),
  ].join()
}

/** Returns the labels of the requests that wait in a record, each with the seats that have signed it. */
function waitingIn(world: OrderWorld, record: ElectionRecord) {
  const older = (record.changes?.pending ?? []).map(({ request, ...signed }) => ({
    act: request.change,
    expiresAt: request.expiresAt,
    ...signed,
  }))
  return [...older, ...(record.requests?.waiting ?? [])].flatMap(({ act, expiresAt, signers, retracted }) => {
    const label = labelOf(world, record, act, expiresAt)
    return label === undefined ? [] : [{ label, signers, retracted }]
  })
}

export function keyOf(world: OrderWorld): StateKey {
  const { poll, state, model, pool } = world
  const records = ELECTORATES.map((electorate) => recordIn(world, electorate))
  const waiting = records.map((record) => waitingIn(world, record))
  const harbour = requireElectionLists(state, poll.uuids.Harbour)!
  const strike = unpackStrikeEntry(copyListValueAt(harbour.strikes, ANNS_PLACE))
  const { paper, safeguards } = harbour.record

  const nameOf = ({
    request: { parts, expiresAt },
    effects,
    isRetraction,
    isStale,
  }: ModelSignature): string[] => {
    const { uuid, act } = parts[0]!
    const label = labelOf(world, requireElectionLists(state, uuid)!.record, act, expiresAt)
    return label === undefined ? [] : [`${label} ${effects} ${isRetraction} ${isStale}`]
  }
  const signedBy = (signer: number): unknown[] => [
    model.standing.flatMap((one) => (one.signer === signer ? nameOf(one) : [])).sort(),
    pool?.map(({ signature }) =>
      signature!.signer === signer ? [signature!.subject, nameOf(signature!)] : '',
    ),
  ]
  const seats = SEATS.map((registrar, seat) => {
    const removal = model.removed.indexOf(registrar)
    const stated = paper?.totals.find((one) => one.registrar === seat)?.number ?? 0
    return JSON.stringify([
      removal,
      waiting.map((all) =>
        all
          .filter(({ signers }) => signers.includes(seat))
          .map(({ label, retracted }) => `${label} ${retracted.includes(seat)}`)
          .sort(),
      ),
      !paper?.struck && (strike.seats >> seat) & 1,
      stated > (safeguards?.agreement?.numbers[seat] ?? 0),
      signedBy(registrar),
      removal >= 0 && signedBy(FIRST_NEWCOMER + removal),
    ])
  })
  const whole = [
    ...records.map((record) => recordKey(world, record)),
    ...waiting.map((all) => all.map(({ label }) => label).sort()),
    strike.waiting?.successions,
    isBeforeCount(world) && [
      Math.min(LATER_HOUR, hourOf(state.head.time)),
      model.waited,
      model.cast.toSorted(),
      model.last.toSorted(),
      toHex(copyListValueAt(harbour.withdrawn, ANNS_PLACE)),
    ],
    [countingOf(model).toSorted(), model.agreed, model.isCancelled, pool !== undefined],
    ...seats.toSorted(),
  ].join('|')
  return { whole, seats }
}
