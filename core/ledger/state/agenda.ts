/**
 * Defines the *agenda*, which sums up the live elections and the disposals, so that a block need not read
 * elections that it does not touch. It follows from the records, so it is neither stored nor part of the state root.
 *
 * Most live elections are *quiet*: until their next turn (`nextTurnOf`), time changes nothing in them unless
 * the network stalls, and no trustee or validator has work in them. All other live elections are *active*.
 * A new rule that lets time change a frozen or open election must make that election active here.
 */
import { applies } from '../protocol-version.ts'
import { companionOf } from '../record/companion.ts'
import { statusOf } from '../record/status.ts'
import { memoizeVectorFold, type PersistentVector } from '../trees/vector.ts'
import type { ElectionRecord } from '../types.ts'
import type { ElectionBrief } from './brief.ts'
import { nextTurnOf } from './lifecycle.ts'

export interface Agenda {
  /** The indexes of the active elections, ascending. */
  readonly active: readonly number[]
  /** The earliest time at which a quiet election opens, closes or is abandoned. */
  readonly turnAt: number
  /** The latest `opensAt` among the quiet elections that are open. */
  readonly openedAt: number
  /** The minute of the latest ballot in the quiet elections that are open, counted from 1970. */
  readonly ballotMinute: number
  /** The indexes of the ended elections whose disposal is scheduled, and the earliest time at which one is due. */
  readonly scheduled: readonly number[]
  readonly disposalAt: number
  /** The indexes of the elections that are disposed of. */
  readonly disposed: readonly number[]
}

/** The agenda without elections, and that of an ended election without a disposal. */
export const EMPTY_AGENDA: Agenda = {
  active: [],
  turnAt: Infinity,
  openedAt: -Infinity,
  ballotMinute: -Infinity,
  scheduled: [],
  disposalAt: Infinity,
  disposed: [],
}

export function computeEndedAgenda(index: number, { disposalAt, isDisposed }: ElectionBrief): Agenda {
  if (isDisposed) return { ...EMPTY_AGENDA, disposed: [index] }
  return disposalAt === 0 ? EMPTY_AGENDA : { ...EMPTY_AGENDA, scheduled: [index], disposalAt }
}

/** Returns the agenda of one live election. Its ballots change it at most once a minute. */
export function computeElectionAgenda(index: number, record: ElectionRecord): Agenda {
  const { phase, draft, safeguards } = record
  const isActive = !isIdleUntilTurn(record)
  const isOpen = !isActive && phase === 'open'
  return {
    ...EMPTY_AGENDA,
    active: isActive ? [index] : EMPTY_AGENDA.active,
    turnAt: isActive ? EMPTY_AGENDA.turnAt : nextTurnOf(record),
    openedAt: isOpen ? draft.opensAt : EMPTY_AGENDA.openedAt,
    ballotMinute: isOpen ? (safeguards?.minute ?? 0) : EMPTY_AGENDA.ballotMinute,
  }
}

function isIdleUntilTurn(record: ElectionRecord): boolean {
  const { ending, requests, changes, tickets } = record
  const status = statusOf(record)
  if ((status !== 'open' && status !== 'frozen') || ending?.awaits !== undefined) return false
  // The first block of protocol version 4 gives an older election its safeguards, which hold the steps.
  if (!applies('steps', record)) return false

  const expiring = [requests?.waiting, requests?.spent, requests?.strikes, changes?.pending]
  if (expiring.some((list) => list !== undefined && list.length > 0)) return false
  return tickets === undefined && companionOf(record).series?.kind !== 'meeting'
}

/** Sums up the agendas of all elections. It reads only the branches that have changed since an earlier call. */
export const sumAgendas: (agendas: PersistentVector<Agenda>) => Agenda = /* @__PURE__ */ memoizeVectorFold(
  (parts) => ({
    active: parts.flatMap(({ active }) => active),
    turnAt: Math.min(EMPTY_AGENDA.turnAt, ...parts.map(({ turnAt }) => turnAt)),
    openedAt: Math.max(EMPTY_AGENDA.openedAt, ...parts.map(({ openedAt }) => openedAt)),
    ballotMinute: Math.max(EMPTY_AGENDA.ballotMinute, ...parts.map(({ ballotMinute }) => ballotMinute)),
    scheduled: parts.flatMap(({ scheduled }) => scheduled),
    disposalAt: Math.min(EMPTY_AGENDA.disposalAt, ...parts.map(({ disposalAt }) => disposalAt)),
    disposed: parts.flatMap(({ disposed }) => disposed),
  }),
)
