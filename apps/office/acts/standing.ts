/** Says how a published election stands: whom it waits for, its turnout, and its state in words. */

import { storedCause } from '../../../client/causes/stored-cause.ts'
import { storedCauseText } from '../../../client/causes/text.ts'
import { waitLines } from '../../../client/changes/count.ts'
import { courseLines, withdrawalLines } from '../../../client/changes/lines.ts'
import { originLines, provisionLines } from '../../../client/changes/provisions.ts'
import { hasTurnout, stateText } from '../../../client/changes/status.ts'
import type { ChangeLocale } from '../../../client/changes/texts.ts'
import { type CertifiedOffices, type CustodySubject, custodyOf } from '../../../client/custody/holders.ts'
import {
  type CertifiedMember,
  type Member,
  type MemberWithCeremony,
  originalsOf,
} from '../../../client/group/member.ts'
import type { GroupModel } from '../../../client/group/model.ts'
import {
  summariseTurnout,
  type TurnoutSummary,
  turnoutFigures,
} from '../../../client/queries/record-figures.ts'
import { reconciliationOf } from '../../../client/result/reconciliation.ts'
import { mayExceedBudget } from '../../../client/rules/budget.ts'
import { measureQuorum, type QuorumProgress } from '../../../client/verdict/eligible.ts'
import { compact } from '../../../core/base/lists.ts'
import type { AnyQuestion } from '../../../core/election/question-types.ts'
import { canElectionBeCopied } from '../../../core/ledger/changes/copy.ts'
import { awaitsValidators } from '../../../core/ledger/mixing/review.ts'
import { agreedTotals } from '../../../core/ledger/paper/paper-totals.ts'
import { companionOf, publishesBallots, shownDraft } from '../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import { isBeforeCount } from '../../../core/ledger/record/status.ts'
import { missingDecryptions } from '../../../core/ledger/record/trustees.ts'
import { missingForTickets } from '../../../core/ledger/trustee/awaited-tickets.ts'
import { mayNeedOperators } from '../../../core/ledger/trustee/held-count.ts'
import { missingNames } from '../../../core/ledger/trustee/waiting-text.ts'
import { recordsIn } from '../network/queries/records.ts'
import type { SignatureRequest } from '../network/queries/requests.ts'
import type { PublicationPlan } from './draft/plan.ts'
import type { PublishedTerms } from './draft/terms.ts'
import { plannedRecords } from './draft/view.ts'
import { isChangeable } from './requests/subjects.ts'
import { zoneOfElection } from './view.ts'
/** The people that an election waits for, of whom `needed` must act. */
export interface AwaitedPeople {
  readonly names: readonly string[]
  readonly needed: number
  /** How many of them are mandatory. They come first in `names`, must all act, and are included in `needed`. */
  readonly mandatory?: number
  /** Whether these trustees wait for their operators if the weights would show a vote. */
  readonly mayNeedOperators?: true
}

/** Returns the trustees that a closed election or exchange is still waiting for. */
export function awaitedForResult(election: MemberWithCeremony): AwaitedPeople {
  const { record, ceremony, trustees } = election
  if (awaitsValidators(record)) return { names: [], needed: 0 }
  const isSorting = election.status === 'sorting'
  // The trustees shuffle ranked ballots in turn.
  if (!isSorting && (record.mixing?.turn ?? 0) !== 0) return { names: missingNames(election), needed: 1 }

  const { mandatory, members, needed } = isSorting
    ? missingForTickets(election)
    : missingDecryptions(record, ceremony)
  const names = [...mandatory, ...members].map((index) => trustees[index]?.name ?? '')
  const awaited = { names, needed: mandatory.length + needed, mandatory: mandatory.length }
  return !isSorting && mayNeedOperators(record) ? { ...awaited, mayNeedOperators: true } : awaited
}

/** Returns the time until which an outage over the closing calls for a decision; 0 if none does. */
export function reopeningUntil({ record: { changes, ending }, closesAt, terms }: Member): number {
  const hasLostTime = changes?.standstills.some(({ from, to }) => from < closesAt && closesAt <= to)
  if (!ending || !hasLostTime || ending.totals || ending.release) return 0
  return Math.min(ending.calmAt ?? 0, terms.closing?.latest ?? 0)
}

/** Whether the agreed totals have exactly one paper ballot for each strike, and no strike is unfinished. */
export function isReconciled({ record, undecidedStrikes }: Member): boolean {
  return undecidedStrikes === 0 && agreedTotals(record)?.ballots === reconciliationOf(record).struckOff
}

/** Whether an election has too few ballots, although half its voting period is over. */
export function lacksBallotsLate({ shortage, opensAt, closesAt }: Member, now: number): boolean {
  return shortage !== undefined && now >= (opensAt + closesAt) / 2
}

/** Returns an election's turnout. Until voting has begun, only its number of voters means something. */
export function turnoutOfMember({ record }: Member): TurnoutSummary & { readonly hasBegun: boolean } {
  return { ...summariseTurnout(record), hasBegun: hasTurnout(record) }
}

/** Measures an election's quorum while more voters can still count. It is for all members whose votes add up. */
export function findQuorum(group: GroupModel | undefined, member: Member): QuorumProgress | undefined {
  if (!hasTurnout(member.record) || !isBeforeCount(member)) return undefined
  return measureQuorum(recordsIn(group?.addsUp ? group.members : [member]).map(turnoutFigures))
}

/** Words the status, and why the count waits. `papers` are the elections whose counts begin with this one. */
export function describeStanding(
  { record }: Member,
  words: ChangeLocale,
  papers?: readonly Member[],
): { readonly state: string; readonly wait: readonly string[] } {
  const lines = waitLines(record, words, papers && recordsIn(papers))
  return {
    state: stateText(record, words),
    wait: lines.filter((line) => line !== words.changes.course.closed),
  }
}

/** Words a change of plans that is made, for voters. */
export function wordNotice({ record, asked }: SignatureRequest, words: ChangeLocale): readonly string[] {
  return (asked?.change.kind === 'withdraw' ? withdrawalLines : courseLines)(record, words)
}

/** Returns the code of the cause for which an election has ended without a result, and its sentence. */
export function describeEnd(
  { record }: Member,
  words: Parameters<typeof storedCauseText>[1],
): { readonly code: string | undefined; readonly reason: string } {
  const stored = storedCause(record)
  return { code: stored.cause?.code, reason: storedCauseText(stored, words) }
}

/** The rules of a published or planned election. `lacks` has the changes that registrars can never make. */
export interface RulesOfVote {
  readonly origin: readonly string[]
  readonly provisions: readonly string[]
  readonly lacks: readonly ('latest' | 'spares' | 'withdrawals')[]
  readonly hasPublicBallots: boolean
  readonly mayExceedBudget: boolean
}

/** Words an election's rules, with times in its own zone. */
export function describeRules(
  { record }: CustodySubject,
  locale: Omit<ChangeLocale, 'timeZone'>,
  isAlone: boolean,
): RulesOfVote {
  const words = { ...locale, timeZone: zoneOfElection(record) }
  const { closing, spares, withdrawals } = provisionsOf(record)
  const { rules, series } = companionOf(record)
  return {
    // The first ballot paper stands for all of them here, so its number would mislead.
    origin: series && !isAlone ? [] : originLines(record, words),
    provisions: provisionLines(record, words),
    lacks: compact([
      (closing?.latest ?? 0) <= record.draft.closesAt && 'latest',
      spares === undefined && 'spares',
      withdrawals === undefined && 'withdrawals',
    ] as const),
    hasPublicBallots: publishesBallots(record),
    mayExceedBudget: rules?.questions.some(mayExceedBudget) === true,
  }
}

/** Returns the questions of a published or planned election as voters see them. */
export function shownQuestionsOf({ record }: CustodySubject): readonly AnyQuestion[] {
  return shownDraft(record).questions
}

/** Returns the elections that an administrator's plan would publish. */
export function plannedSubjects(
  plan: PublicationPlan,
  administrator: Uint8Array | undefined,
): readonly CustodySubject[] {
  return plannedRecords(plan).map((record) => ({ record: { ...record, administrator } }))
}

/** Returns the terms of a published election, apart from its files. `versions` may have its original. */
export function publishedTermsOf(
  member: CertifiedMember,
  versions: readonly Member[],
  offices: CertifiedOffices,
): Pick<PublishedTerms, 'election' | 'custody' | 'original'> {
  return {
    election: member.record,
    custody: custodyOf(member, offices),
    original: originalsOf(member, versions)[0]?.record,
  }
}

/** Whether a copy could take an election's place, now or after a cancellation. */
export function isCorrectable(member: Member, now: number): boolean {
  if (member.isDisposalScheduled) return false
  return isChangeable(member, now) || (canElectionBeCopied(member.record) && member.successor === undefined)
}
