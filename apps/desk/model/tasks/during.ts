/** The tasks while people vote. */
import {
  closingOf,
  companionOf,
  hasCountBegun,
  isDraft,
  isVoid,
  statusOf,
  undecidedStrikes,
} from '../../../../core/ledger/index.ts'
import { hasDigits, isReturnKeyDue } from './digits.ts'
import { blocked, done, isRegistrar, type Rule, type Situation, todo } from './task.ts'

const voting: Rule = (situation) => {
  const { election, now } = situation
  if (election === undefined) return blocked('voting', 'not-published')
  const { draft, course } = election.record
  if (hasCountBegun(election.record)) return done('voting')
  if (isDraft(election.record))
    return blocked('voting', isReturnKeyDue(situation) ? 'no-return-key' : 'not-ready')
  if (statusOf(election.record) === 'on-hold') return { id: 'voting', state: 'awaited', obstacle: 'held' }
  if (course?.awaitsOpening) return { id: 'voting', state: 'awaited' }
  const until =
    statusOf(election.record) === 'frozen' && now < draft.opensAt ? draft.opensAt : closingOf(election.record)
  return { id: 'voting', state: 'awaited', awaited: { names: [], needed: 0, until } }
}

/**
 * Whether a ballot may still count although this registrar has struck off its voter. A strike needs other
 * registrars, and it misses a ballot paper that has closed or is corrected later.
 */
export function mayLackStrikes({ election, papers = [] }: Situation): boolean {
  const live = papers.map(({ record }) => record).filter((one) => !isVoid(one))
  return (
    undecidedStrikes(election!.record) > 0 ||
    new Set(live.map(closingOf)).size > 1 ||
    live.some((record) => companionOf(record).corrects !== undefined)
  )
}

/**
 * The task of striking off the people who vote on paper. It is optional until one of two things happens:
 * - This desk ticks a voter off.
 * - Another registrar strikes a voter off, and the strike-off still needs this registrar's signature.
 */
const paper: Rule = (situation) => {
  const { election, files } = situation
  const record = election?.record
  if (record === undefined || isDraft(record) || !isRegistrar(situation)) return undefined
  const { waiting, sent, isChecked } = files.paper ?? { waiting: 0, sent: 0, isChecked: false }
  const named = (record.paper?.named ?? 0) + (record.tickets?.named ?? 0)
  const undecided = undecidedStrikes(record)
  if (hasCountBegun(record)) {
    if (waiting + sent === 0) return undefined
    return isChecked || (waiting === 0 && !mayLackStrikes(situation)) ? done('paper') : todo('paper')
  }
  const isAwaited = undecided > 0 && sent < named
  return { ...todo('paper'), isOptional: waiting === 0 && !isAwaited }
}

/** The task of helping voters with wrong check numbers. Voters can also call after the closing. */
const calls: Rule = (situation) =>
  hasDigits(situation) && situation.election!.record.board !== undefined
    ? { ...todo('calls'), isOptional: true }
    : undefined

export const DURING: readonly Rule[] = [voting, calls, paper]
