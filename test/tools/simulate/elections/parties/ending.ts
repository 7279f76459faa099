/**
 * The registrars bring elections of protocol version 5 to their end. They agree on the paper totals, release
 * a count that waits, and declare all results in one request. Careless ones also try to declare before the
 * totals, and to change the totals afterwards. In version 6 they accept sealed ballots, or void the result.
 */

import { agreedTotals, lacksRequiredPaperTotals } from '../../../../../core/ledger/paper/paper-totals.ts'
import { canResultBeVoided, hasUncertainBallots } from '../../../../../core/ledger/paper/uncertain.ts'
import { votersOnPaper } from '../../../../../core/ledger/record/course.ts'
import { requestId } from '../../../../../core/ledger/record/requests-ssz.ts'
import { awaitsCount, hasEnded, statusOf } from '../../../../../core/ledger/record/status.ts'
import { findRegistrarActError } from '../../../../../core/ledger/requests/acts.ts'
import { releaseFigures, resultFigures } from '../../../../../core/ledger/requests/figures.ts'
import type { Act, ElectionRecord, Lot, RequestPart } from '../../../../../core/ledger/types.ts'
import type { Dice } from '../../types.ts'
import type { PartyStep, SimulatedContest } from '../types.ts'
import { totalsOf } from '../world/contests.ts'
import type { ElectionWorld } from '../world/world.ts'
import { heldContests } from './administrator.ts'
import { registrarsInTurn } from './registrars.ts'
import { requestFor, signedRequest } from './requests.ts'

type Parts = readonly RequestPart[]

interface Held {
  readonly contest: SimulatedContest
  readonly record: ElectionRecord
}

/** A registrar signs again after so many blocks without its signature. */
const RESEND_BLOCKS = 3
/** How many blocks the registrars take for an act if plans change. The last lets a deadline pass. */
const DELAYS: readonly number[] = [0, 2, 5, 14]

export function startEnding(world: ElectionWorld, dice: Dice): PartyStep | undefined {
  const { hasEndings, changesPlans } = world.plan
  if (!hasEndings) return undefined
  const delay = (): number => (changesPlans ? dice.pick(DELAYS) : dice.between(0, 1))
  const delays: Partial<Record<Act['kind'], number>> = {
    totals: delay(),
    release: delay(),
    declare: 1,
    cancel: 1,
  }
  const lots = dice.chance(0.3) ? [{ question: 0, order: [1, 0] }] : []
  const isCareless = dice.chance(0.3)
  const wouldVoid = dice.fork('voiding').chance(0.4)
  const inTurn = registrarsInTurn(dice)
  /** The height from which the registrars want each act, by its kind and first election. */
  const since = new Map<string, number>()
  const sentAt = new Map<string, number>()
  const sign = async (name: string, parts: Parts, isOnce: boolean): Promise<void> => {
    const request = requestFor(world, name, parts)
    const key = `${name} ${requestId(request).join()}`
    const last = sentAt.get(key)
    if (last !== undefined && (isOnce || world.height < last + RESEND_BLOCKS)) return
    sentAt.set(key, world.height)
    await world.send(name, signedRequest(world, name, request))
  }
  const signWhenDue = async (parts: Parts, isOver: boolean): Promise<void> => {
    const { uuid, act } = parts[0]!
    const from = since.get(`${act.kind} ${uuid}`) ?? world.height
    since.set(`${act.kind} ${uuid}`, from)
    const waited = world.height - from - (isOver && act.kind === 'totals' ? 0 : delays[act.kind]!)
    // The last registrar signs only if it is still needed.
    for (const name of inTurn.slice(0, waited < 0 ? 0 : waited + 2)) await sign(name, parts, false)
    if (isOver && waited < RESEND_BLOCKS) world.stayAwake()
  }

  return async () => {
    const contests = heldContests(world)
    const held = contests.flatMap((contest) => {
      const record = world.record(contest.draft.uuid)
      return record === undefined ? [] : [{ contest, record }]
    })
    const isOver = held.length === contests.length && held.every(({ record }) => hasEnded(record))
    const totals = held
      .filter(({ contest }) => !isCareless || isOver || contest.provisions.reconcile)
      .map(trueTotals)
      .filter((parts) => isPossible(world, parts))
    const results = isOver ? declarationOf(held, lots) : []
    if (isCareless && totals.length > 0 && results.length > 0)
      for (const name of inTurn.slice(0, 2)) await sign(name, results, true)
    const voiding = wouldVoid && isOver ? voidingOf(held) : []
    const last = voiding.length > 0 ? voiding : results
    const declaration = totals.length === 0 ? last : []
    for (const parts of [...totals, releaseOf(world, held), declaration].filter((one) => one.length > 0))
      await signWhenDue(parts, isOver)
    for (const one of isCareless ? held.filter(({ record }) => record.ending?.declaration) : [])
      for (const name of inTurn.slice(0, 2)) await sign(name, otherTotals(one), true)
  }
}

function isPossible(world: ElectionWorld, parts: Parts): boolean {
  const now = world.clock.now()
  return (
    parts.length > 0 && parts.every(({ uuid, act }) => !findRegistrarActError(world.record(uuid)!, act, now))
  )
}

/** Counts the voters who are struck off, also by tickets that are not opened yet. */
export function struckIn(record: ElectionRecord): number {
  return votersOnPaper(record) + (record.tickets?.waiting ?? 0)
}

/**
 * Returns the totals that an election needs. If plans change, each voter who is struck off has a paper
 * ballot.
 */
function trueTotals({ contest: { draft, paper }, record }: Held): Parts {
  if (!lacksRequiredPaperTotals(record) && agreedTotals(record) === undefined) return []
  const totals = paper ?? totalsOf(draft, struckIn(record))
  return [{ uuid: draft.uuid, act: { kind: 'totals', totals } }]
}

function otherTotals({ contest: { draft, paper }, record }: Held): Parts {
  const ballots = agreedTotals(record)?.ballots ?? 0
  const counts = paper?.counts.map((row) => row.map(() => 0n))
  const totals = paper && counts ? { ...paper, counts } : totalsOf(draft, ballots === 0 ? 1 : ballots - 1)
  return [{ uuid: draft.uuid, act: { kind: 'totals', totals } }]
}

/** Returns the release of the closed elections in which all known voters on paper are struck off. */
function releaseOf(world: ElectionWorld, held: readonly Held[]): Parts {
  return held
    .filter(({ contest, record }) => awaitsCount(record) && struckIn(record) >= (contest.paper?.ballots ?? 0))
    .map(({ record }) => ({
      uuid: record.draft.uuid,
      act: { kind: 'release', figures: releaseFigures(record) } as const,
    }))
    .filter((part) => isPossible(world, [part]))
}

function voidingOf(held: readonly Held[]): Parts {
  const records = held.map(({ record }) => record).filter(canResultBeVoided)
  if (!records.some(hasUncertainBallots)) return []
  return records.map(({ draft }) => ({ uuid: draft.uuid, act: { kind: 'cancel' } }))
}

function declarationOf(held: readonly Held[], lots: readonly Lot[]): Parts {
  const isSealed = held.some(({ record }) => record.reconciliation?.sealed)
  return held
    .filter(({ record }) => statusOf(record) === 'tallied')
    .map(({ record }) => ({
      uuid: record.draft.uuid,
      act: {
        kind: 'declare',
        figures: resultFigures(record),
        lots,
        ...(isSealed && { acceptsDifference: true }),
      },
    }))
}
