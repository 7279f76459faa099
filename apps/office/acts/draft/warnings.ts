/**
 * Finds what a draft may have, but is often a mistake. These warnings need no acceptance, because most depend
 * on the clock or on other elections. Also checks budgets against the list of voters.
 */
import { joinSentences } from '../../../../client/format/format.ts'
import { isVacancy } from '../../../../client/governance/vacancy.ts'
import { compact, countWhere, indexesWhere, itemsAt } from '../../../../core/base/lists.ts'
import { hasPublicBallots, shownAnswers } from '../../../../core/election/rules/budget-question.ts'
import type { QuestionRule } from '../../../../core/election/rules/types.ts'
import type { ElectionSummary } from '../../../../core/ledger/proofs/outline.ts'
import type { AccompaniedDraft } from '../../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { isBeforeCount } from '../../../../core/ledger/record/status.ts'
import type { ElectionDraft, Genesis } from '../../../../core/ledger/types.ts'
import { listRuntimeWarnings } from '../../../../node/system/process/runtime-warnings.ts'
import { isKeyGapLong } from '../../base/diagnostics/key-gap.ts'
import { say, someOf } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { refusal } from '../../base/diagnostics/refusal.ts'
import { clockAt, isMidnight, isUtc } from '../../base/format/local-time.ts'
import { hasCodes } from '../../importing/drafts/default-terms.ts'
import type { ExchangePlan } from '../../importing/drafts/exchange-plan.ts'
import { isFields } from '../../importing/drafts/rules.ts'
import { nameKey } from '../../importing/voters/names.ts'
import type { VoterList } from '../../importing/voters/voter-list.ts'
import { asElection, rulesIn } from './preview.ts'

/** A closing before this hour is rarely meant. */
const MORNING_HOUR = 6
/** How long a short polling day lasts. */
const POLLING_DAY_MS = 6 * 3_600_000

/** Returns the other coming or open elections that voters could take for one of the drafts. */
export function findNamesakes(
  drafts: readonly ElectionDraft[],
  json: unknown,
  liveElections: readonly ElectionSummary[] = [],
): readonly ElectionSummary[] {
  const file = isFields(json) ? json : {}
  const names = new Set([file, ...drafts].flatMap(({ name }) => (name ? nameKey(String(name)) : [])))
  // A file that states its uuid cannot make a second election.
  return liveElections.filter(
    (election) => isBeforeCount(election) && names.has(nameKey(election.name)) && election.uuid !== file.uuid,
  )
}

/** Warns that the network has an election with the draft's name, and whether its times are the same too. */
export function namesakeWarnings(namesakes: readonly ElectionSummary[], draft: ElectionDraft): Problem[] {
  const twin = namesakes.find(
    ({ opensAt, closesAt }) => opensAt === draft.opensAt && closesAt === draft.closesAt,
  )
  const namesake = twin ?? namesakes[0]
  if (namesake === undefined) return []

  const problem = twin
    ? { code: 'drafted-twice', message: say.publish.draftedTwice }
    : { code: 'same-name', message: say.publish.sameName }
  return [{ ...problem, advice: `the other election is ${namesake.uuid}` }]
}

export function hasSecondRegistrar({ registrars }: Genesis): boolean {
  return registrars.length - countWhere(registrars, isVacancy) > 1
}

/** Warns of electorates that one registrar would run alone, although the network has a second. */
export function signerWarnings(
  drafts: readonly ElectionDraft[],
  electorates: readonly string[],
  genesis: Genesis,
): Problem[] {
  const names = electorates.filter((_, i) => drafts[i]?.registrarThreshold === 1)
  if (names.length === 0 || !hasSecondRegistrar(genesis)) return []
  return [{ code: 'group-alone', message: (t) => t.draft['group-alone']({ name: someOf(t, names, String) }) }]
}

/** Warns of the questions of a draft whose rules may not work as they are meant. */
export function ruleWarnings(draft: AccompaniedDraft): Problem[] {
  return draft.questions.flatMap((asked, i): Problem[] => {
    const rule = rulesIn(draft)?.questions[i]
    if (rule?.kind === 'budget') return budgetWarnings(shownAnswers(asked, rule).flat(), rule)

    // Voters cannot choose a candidate for each seat. Some laws want that.
    if (rule?.kind !== 'seats' || !('max' in asked) || asked.max >= rule.seats) return []
    const message = say.publish.fewChoices({ question: asked.question, seats: rule.seats, max: asked.max })
    return [{ code: 'few-choices', message }]
  })
}

/** Returns one warning with a sentence for each doubt about the times, the most serious first. */
export function timeWarnings(
  { json, schedules = [] }: { readonly json?: unknown; readonly schedules?: readonly ExchangePlan[] },
  { opensAt, closesAt }: ElectionDraft,
  timeZone: string,
  now: number,
): Problem[] {
  const enrols = isFields(json) && !hasCodes(json)
  // The plan has problems of their own for an early exchange, and for an end at midnight.
  const hasEarlyExchange = schedules.some(({ first }) => isKeyGapLong(first.opensAt, opensAt))

  const isAtNight =
    new Date(clockAt(closesAt, timeZone)).getUTCHours() < MORNING_HOUR && !isMidnight(closesAt, timeZone)
  const doubts = compact([
    closesAt - opensAt < POLLING_DAY_MS && 'short',
    // Voters can enrol as soon as the draft is published.
    enrols && !hasEarlyExchange && isKeyGapLong(now, opensAt) && 'key-gap',
    isAtNight && 'night',
  ] as const)
  if (doubts.length === 0) return []
  return [{ code: 'times-unusual', message: (t) => joinSentences(doubts.map((key) => t.publish.times[key])) }]
}

/** Warns if this machine may not know the current rules of the draft's time zone. */
export function zoneWarnings(timeZone: string, now: number): Problem[] {
  const old = !isUtc(timeZone) && listRuntimeWarnings(now).find(({ code }) => code === 'old-time-zones')
  return old ? [{ code: old.code, message: say.publish.oldTimeZones, advice: old.advice }] : []
}

/** Warns if a list has fewer voters than the count or an early end needs ballots. */
export function minimumWarnings(draft: AccompaniedDraft, voters: number = Infinity): Problem[] {
  const { leastBallots = 0, closing } = provisionsOf(asElection(draft))
  const isEarly = voters >= leastBallots && closing !== undefined && closing.earliest < draft.closesAt
  const least = isEarly ? closing.leastVoters : leastBallots
  return voters < least
    ? [{ code: 'roll-too-short', message: say.ending.belowMinimum({ voters, least, isEarly }) }]
    : []
}

interface Around {
  readonly hasUnequalWeights?: boolean | undefined
  readonly list?: VoterList | undefined
}

/** Refuses weights with public ballots, which the ledger would refuse only after a signature. */
export function findBudgetFault(
  drafts: readonly AccompaniedDraft[],
  { hasUnequalWeights, list }: Around,
): ReturnType<typeof refusal<'draft-invalid'>> | undefined {
  const rules = drafts.flatMap((draft) => rulesIn(draft)?.questions ?? [])
  const isWeighted = hasUnequalWeights || list?.voters.some(({ weight }) => weight !== 1n)
  return isWeighted && rules.some(hasPublicBallots)
    ? refusal('draft-invalid', say.draft['public-weights'])
    : undefined
}

/** Warns of projects that cost more than a ballot may spend on them, or than their category has. */
function budgetWarnings(
  answers: readonly string[],
  rule: Extract<QuestionRule, { kind: 'budget' }>,
): Problem[] {
  const { categories = [], costs, poolLeftover } = rule
  const limitsOf = (k: number) => [rule, ...categories.filter(({ projects }) => projects.includes(k))]
  const warn = (
    code: 'out-of-reach' | 'over-category',
    isTooCostly: (cost: number, project: number) => boolean,
    name = '',
  ): Problem[] => {
    const names = itemsAt(answers, indexesWhere(costs, isTooCostly))
    if (names.length === 0) return []
    return [{ code, message: (t) => t.draft[code]({ name, names: someOf(t, names, String) }) }]
  }
  return [
    ...warn('out-of-reach', (cost, k) => limitsOf(k).some(({ spending }) => cost > (spending?.max ?? cost))),
    // The money that other categories leave can still fund such a project.
    ...(poolLeftover ? [] : categories).flatMap(({ name, projects, amount = Infinity }) =>
      warn('over-category', (cost, k) => projects.includes(k) && cost > amount, name),
    ),
  ]
}
