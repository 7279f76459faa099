/** The elections of a run, their voters, and how these want to vote. */

import { exchangeUuid, groupOf } from '../../../../../core/election/exchange/exchange.ts'
import { type AnyQuestion, isLists, isNumbers } from '../../../../../core/election/question-types.ts'
import type { Provisions } from '../../../../../core/election/rules/provisions.ts'
import type { QuestionRule } from '../../../../../core/election/rules/types.ts'
import { choiceCount } from '../../../../../core/election/setup/questions.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../../../core/election/voters/credentials.ts'
import type { AccompaniedDraft } from '../../../../../core/ledger/record/companion.ts'
import { pollDrafts } from '../../../../../core/ledger/record/verify-poll.ts'
import type { ElectionDraft, PaperTotals } from '../../../../../core/ledger/types.ts'
import { aDraftWith } from '../../../../support/ledger/companions.ts'
import { groupedExchanges } from '../../../../support/ledger/exchanges.ts'
import { aDraft, GENESIS_TIME, keyOf, seededRandom } from '../../../../support/ledger/ledger-builders.ts'
import { heldBy } from '../../../../support/trustees/material.ts'
import type { Dice } from '../../types.ts'
import type {
  AnswerRows,
  ElectionRunPlan,
  SimulatedContest,
  SimulatedElectionKind,
  SimulatedPerson,
} from '../types.ts'
import { ADMINISTRATOR, CEREMONY_MS, FAILURE_MS, SPARES, TRUSTEE_SETS, VOTERS } from './cast.ts'
import { aCopyOf, changingElections, type Planned } from './provisions.ts'

const OPEN_MS = 30_000
/** Long enough for two rests. */
const OPEN_WITH_RESTS_MS = 1_800_000
/** How long trustees and registrars have between an exchange and its election. */
const EXCHANGE_MS = 120_000
/** The number of groups of an exchange that has groups. */
export const GROUPS = 2
const WEIGHTS: readonly bigint[] = [1n, 2n, 5n, 11n]

const YES_OR_NO: AnyQuestion = { question: 'Build it?', answers: ['Yes', 'No'], blank: false, min: 1, max: 1 }
/** A question to which a device can add a cross. */
const ONE_OR_BOTH: AnyQuestion = { ...YES_OR_NO, answers: ['The bridge', 'The ferry'], max: 2 }
const BUDGET: QuestionRule = {
  kind: 'budget',
  amount: 1000,
  currency: 'EUR',
  costs: [600, 400.01],
  tooCostly: 'skip',
  spending: { max: 1000 },
}
const QUESTIONS: Readonly<Partial<Record<SimulatedElectionKind, AnyQuestion>>> = {
  lists: {
    type: 'Lists',
    question: 'Who shall build it?',
    answers: [
      ['Engineers', 'Ada'],
      ['Masons', 'Sofia'],
    ],
  },
  ranked: {
    type: 'NonHomomorphic',
    question: 'Which colour?',
    answers: ['Red', 'Green', 'Blue'],
    extra: '{"type":"PreferentialVoting","blank":true,"method":"Schulze"}',
  },
}

export function contestsOf(
  plan: ElectionRunPlan,
  changes: Partial<ElectionDraft>,
  networkId: Uint8Array,
  dice: Dice,
): readonly SimulatedContest[] {
  const { kind } = plan
  const { threshold, members, mandatory } = TRUSTEE_SETS[plan.trustees]
  const first = { opensAt: GENESIS_TIME + CEREMONY_MS, closesAt: GENESIS_TIME + CEREMONY_MS + OPEN_MS }
  const opensAt = kind === 'exchanged' ? first.closesAt + EXCHANGE_MS : first.opensAt
  const bare = aDraft({
    ...heldBy(threshold, members, mandatory),
    questions: [plan.hasReturnCodes || plan.hasSpendingLimit ? ONE_OR_BOTH : (QUESTIONS[kind] ?? YES_OR_NO)],
    opensAt,
    closesAt: opensAt + (plan.hasRests ? OPEN_WITH_RESTS_MS : OPEN_MS),
    ...changes,
  })
  if (plan.changesPlans) return changingContests(plan, bare, networkId, dice)
  // A network that upgrades may draft its elections under version 3, which has no companions.
  const hasRules = plan.hasSpendingLimit || (!plan.upgrades && plan.seed % 2 === 0)
  const reconcile = plan.isReconciled && ({ reconcile: true } as const)
  const provisions: Provisions =
    hasRules && plan.hasEndings
      ? { countMs: FAILURE_MS, ...(plan.hasPaper && { paper: true, release: true, ...reconcile }) }
      : {}
  const draft = hasRules ? withRules(bare, provisions, plan.hasSpendingLimit ? BUDGET : undefined) : bare
  const people = VOTERS.map((_, number) => personOf(number, plan, draft, dice))
  if (kind === 'poll') {
    const names = { poll: 'The bridge', electorates: ['Athens', 'Piraeus'] }
    const { drafts } = pollDrafts(networkId, keyOf(ADMINISTRATOR), names, [draft, draft])
    return drafts.map((one, i) => ({
      draft: one,
      exchange: undefined,
      otherExchanges: [],
      people: people.slice(2 * i, 2 * i + 2),
      paper: undefined,
      provisions,
      part: 'electorate',
    }))
  }
  const reserve = { opensAt: first.closesAt, closesAt: first.closesAt + OPEN_MS }
  const rounds = plan.hasGroups
    ? { sizes: [{ weight: 1n, groups: GROUPS }], first, reserve }
    : { sizes: [{ weight: 1n, groups: 1 }], first }
  const [exchange, ...otherExchanges] = kind === 'exchanged' ? groupedExchanges(bare, rounds) : []
  const paper = plan.hasPaper ? paperOf(people, hasRules) : undefined
  return [{ draft, exchange, otherExchanges, people, paper, provisions }]
}

function changingContests(
  plan: ElectionRunPlan,
  bare: ElectionDraft,
  networkId: Uint8Array,
  dice: Dice,
): readonly SimulatedContest[] {
  const contestOf = (planned: Planned): SimulatedContest => {
    const codesOf = (names: readonly string[]): readonly SimulatedPerson[] =>
      names.map((name, i) => ({
        ...aPerson(name, planned.draft.uuid),
        weight: plan.kind === 'weighted' ? WEIGHTS[i % 2]! : 1n,
      }))
    const [people, spares] = [codesOf(VOTERS), codesOf(planned.provisions.spares ? SPARES : [])]
    return { ...planned, exchange: undefined, otherExchanges: [], people, paper: undefined, spares }
  }
  const contests = changingElections(bare, plan, networkId, dice).map(contestOf)
  const original = contests[0]!
  return plan.hasCopy ? [...contests, { ...contestOf(aCopyOf(original, bare)), original }] : contests
}

/** Adds a companion with a quorum and a time zone to a draft. */
export function withRules(
  draft: ElectionDraft,
  provisions: Provisions = {},
  rule: QuestionRule = { kind: 'none' },
): AccompaniedDraft {
  const questions = draft.questions.map(() => rule)
  const rules = { questions, quorum: { counts: 'people', needs: 2 } } as const
  const hasProvisions = Object.keys(provisions).length > 0
  return aDraftWith({ rules, timeZone: 'UTC', ...(hasProvisions && { provisions }) }, draft)
}

/** Returns the exchanges of a contest, in the order of their numbers. */
export function exchangesIn({ exchange, otherExchanges }: SimulatedContest): readonly ElectionDraft[] {
  return exchange === undefined ? [] : [exchange, ...otherExchanges]
}

function personOf(number: number, plan: ElectionRunPlan, draft: ElectionDraft, dice: Dice): SimulatedPerson {
  const { kind, hasPaper, hasGroups } = plan
  // The first two always vote electronically, so that every election has ballots to hide each other.
  const ballots = number < 2 ? dice.pick([1, 1, 2]) : dice.pick([0, 1, 1, 2])
  const isOnPaper = hasPaper && (number === 3 || (number === 2 && dice.chance(0.3)))
  return {
    ...aPerson(VOTERS[number]!, draft.uuid, 0, hasGroups ? GROUPS : 1),
    weight: kind === 'weighted' ? WEIGHTS[number]! : 1n,
    choices: Array.from({ length: ballots }, () => answersTo(draft, dice)),
    onPaper: isOnPaper ? answersTo(draft, dice) : undefined,
  }
}

/**
 * Returns a person who casts no ballot. The secrets follow from the name. The ticket is for the exchange with
 * this number, and belongs to its group.
 */
export function aPerson(name: string, uuid: string, exchange = 0, groups = 1): SimulatedPerson {
  const random = seededRandom(`code of ${name}`)
  let code: string
  let ticket: bigint
  do {
    code = createCredential(random)
    ticket = credentialSecret(exchangeUuid(uuid, exchange), code)
  } while (groups > 1 && groupOf(publicCredential(ticket), groups) !== exchange % groups)
  const secret = credentialSecret(uuid, code)
  return {
    name,
    weight: 1n,
    code,
    secret,
    credential: publicCredential(secret),
    ticket,
    choices: [],
    onPaper: undefined,
  }
}

/** Returns one of two valid ways to fill in a ballot. */
export function answersTo({ questions }: ElectionDraft, dice: Dice): AnswerRows {
  return questions.map((question) => {
    const isFirst = dice.chance(0.5)
    if (isNumbers(question)) return isFirst ? [1, 2, 3] : [3, 1, 2]
    if (isLists(question)) return isFirst ? [1, 1, 0, 0] : [0, 0, 1, 1]
    return question.answers.map((_, i) => Number(i === (isFirst ? 0 : 1)))
  })
}

/** Returns the totals of so many paper ballots, which all have the first answer or list. */
export function totalsOf({ questions }: ElectionDraft, ballots: number): PaperTotals {
  const rowOf = (question: AnyQuestion): readonly bigint[] =>
    Array.from({ length: choiceCount(question) }, (_, i) =>
      i === 0 && !isNumbers(question) ? BigInt(ballots) : 0n,
    )
  return { ballots, counts: questions.map(rowOf) }
}

function paperOf(people: readonly SimulatedPerson[], hasDetails: boolean): PaperTotals {
  const rows = people.flatMap(({ onPaper }) => onPaper ?? [])
  const counts = rows[0]!.map((_, i) => BigInt(rows.filter((row) => row[i] === 1).length))
  const details = { weight: BigInt(rows.length), invalid: [0n], numbers: [[]] }
  return { ballots: rows.length, counts: [counts], ...(hasDetails && { details }) }
}
