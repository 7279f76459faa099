/**
 * Shows the terms of elections: their ballots, times and powers, and who can decrypt. An administrator reads them
 * before publishing. A registrar reads them as the chain has them, because a draft file may say something else.
 */

import type { Custody } from '../../../../client/api/custody.ts'
import { historyLines } from '../../../../client/changes/lines.ts'
import { originLines } from '../../../../client/changes/provisions.ts'
import type { Client } from '../../../../client/connection/client.ts'
import { custodyLines } from '../../../../client/custody/lines.ts'
import { writeLink } from '../../../../client/links.ts'
import { readOriginals } from '../../../../client/queries/group.ts'
import { readDescription } from '../../../../client/queries/translations.ts'
import { mayExceedBudget } from '../../../../client/rules/budget.ts'
import { compact } from '../../../../core/base/lists.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import { MAX_SPARES } from '../../../../core/election/rules/limits.ts'
import {
  companionOf,
  lacksCompanion,
  publishesBallots,
  shownDraft,
  type WithCompanion,
} from '../../../../core/ledger/record/companion.ts'
import { closingOf, maxCountWaitMs, provisionsOf } from '../../../../core/ledger/record/course.ts'
import { countsEveryBallot } from '../../../../core/ledger/record/secrecy.ts'
import { isRoster } from '../../../../core/ledger/record/series.ts'
import type { ElectionDraft, ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { mayBeElectorate } from '../../base/group-rules.ts'
import { VOTING_FAIR_MS } from '../../base/limits.ts'
import { fetchPublished } from '../../importing/drafts/appearance/published.ts'
import { keepDaysOf } from '../../importing/drafts/provisions.ts'
import { draftNames } from '../../network/queries/records.ts'
import { type Part, type Text, type ViewLocale, wordText, zoneOfElection } from '../view.ts'
import type { ShownBallot } from './ballot.ts'
import { byElectorate } from './plan.ts'

export interface Terms extends ShownBallot {
  readonly custody: Custody
  readonly original?: ElectionRecord | undefined
  /** Whether only a release begins the count. */
  readonly hasNoDeadline?: boolean | undefined
}

export interface PublishedTerms extends Terms {
  readonly election: ElectionRecord
  /** The election that a copy corrects. */
  readonly original: ElectionRecord | undefined
}

type Fact = readonly [label: string, value: string]

/** Reads an election's terms. Fails if voters could not load one of its files. */
export async function fetchTerms(client: Client, election: ElectionRecord): Promise<PublishedTerms> {
  const { logo, booklet } = await fetchPublished(client, election)
  const original = (await readOriginals(client, election)).at(-1)?.record
  const custody = await client.custody(election.draft.uuid)
  return { election, logo, booklet, original, custody, hasNoDeadline: election.reconciliation?.hasNoDeadline }
}

/** Returns a function that writes times in an election's zone. */
export function timeWriter(election: WithCompanion, locale: ViewLocale): (ms: number) => string {
  const zone = zoneOfElection(election, locale.timeZone)
  return (ms) => locale.format.timeWithZone(ms, zone)
}

/** Words each election, and joins the lines. */
function wordEach<T extends Terms>(
  elections: readonly T[],
  locale: ViewLocale,
  word: (terms: T) => readonly (string | false | undefined)[],
): readonly string[] {
  const lines = elections.map((terms) => word(terms).flatMap((line) => line || []))
  return joinByName(draftNames(elections.map(({ election }) => election)), lines, locale)
}

/** Joins the lines of several elections. A line that not all of them share gets the name of its election. */
export function joinByName(
  names: readonly string[] | undefined,
  lines: readonly (readonly string[])[],
  locale: ViewLocale,
): readonly string[] {
  return byElectorate(names, lines, String, (line, name) => `${locale.name(name)}: ${line}`)
}

/** Shows the times, and each power of the registrars in one line. They follow the facts of `first`. */
export function viewPowers(
  elections: readonly Terms[],
  first: readonly (readonly [Text, Text] | false)[] = [],
): Part {
  return ({ terms: t }, locale) => {
    const facts = byElectorate(
      elections.map(({ election }) => election.draft.name),
      elections.map((terms) => listFacts(terms, locale)),
      (fact) => JSON.stringify(fact),
      ([label, value], name): Fact => [`${locale.name(name)}: ${label}`, value],
    )
    const list = wordEach(elections, locale, ({ election, original, hasNoDeadline }) => {
      const { withdrawals, oneBallot, returnCodes, reconcile } = provisionsOf(election)
      // A copy's roll inherits the acceptance.
      const isAccepted = countsEveryBallot(election) || original?.secrecy?.isAcceptedWithRoll
      const countsAll = isAccepted && !exchangeIn(election.draft.questions)
      return [
        publishesBallots(election) && locale.rules.budgets.publicBallots,
        countsAll && locale.changes.provisions.everyBallot,
        hasNoDeadline && !reconcile && locale.changes.awaited.release,
        withdrawals && t.withdrawals,
        oneBallot && t.oneBallot,
        returnCodes && t.returnCodes,
      ]
    })
    const own = compact(first).map(
      ([label, value]): Fact => [wordText(label, locale), wordText(value, locale)],
    )
    return compact([{ facts: [...own, ...facts] }, list.length > 0 && { list }])
  }
}

function listFacts({ election, custody, hasNoDeadline }: Terms, locale: ViewLocale): readonly Fact[] {
  const { terms: t, disposal } = locale.office
  const provisions = provisionsOf(election)
  const days = keepDaysOf(provisions)
  const { duration, names } = locale.format
  const time = timeWriter(election, locale)
  const { opensAt, closesAt, registrarThreshold, registrars } = election.draft
  const { closing, spares, paper, release, reconcile, leastBallots } = provisions
  const { earliest = closesAt, latest = closesAt, reopenMs = 0, leastVoters = 0 } = closing ?? {}
  const isMeeting = isRoster(election)
  const awaitsRoll = !('roll' in election && election.roll) && !provisions.opensByHand
  const end = closingOf(election)

  return compact<Fact>([
    [t.opens, awaitsRoll ? `${time(opensAt)} · ${t.signBefore}` : time(opensAt)],
    [t.closes, `${time(end)} · ${duration(end - opensAt)}`],
    latest > closesAt && [t.latest, time(latest)],
    earliest < closesAt &&
      !isMeeting && [t.earliest, `${time(earliest)} · ${t.leastBallots}: ${leastVoters}`],
    isMeeting && [t.leastVoters, `${leastVoters}`],
    reopenMs > 0 && [t.reopen, duration(reopenMs)],
    spares !== undefined && [t.spares, spares < MAX_SPARES ? `${spares}` : t.yesNo[0]!],
    paper !== undefined && !isMeeting && [t.paper, t.yesNo[paper ? 0 : 1]!],
    leastBallots !== undefined && !isMeeting && [t.leastBallots, `${leastBallots}`],
    release && !reconcile && !hasNoDeadline && [t.release, duration(maxCountWaitMs(election))],
    days !== undefined && [disposal.keep, disposal.keepDays({ days })],
    [
      t.registrars,
      `${t.someOf({ count: registrarThreshold, all: registrars.length })} · ${names(custody.registrars.map(locale.name))}`,
    ],
  ])
}

/** Tells a registrar what the terms of published elections do not show at a glance. */
export function viewDoubts(elections: readonly PublishedTerms[], isOfPoll: boolean): Part {
  return ({ terms: t, publish }, locale) =>
    wordEach(elections, locale, ({ election }) => {
      const { uuid, description } = election.draft
      return [
        companionOf(election).rules && (isOfPoll || mayBeElectorate(uuid)) && t.rulesOfPoll,
        lacksCompanion(election) && t.lacksRules,
        readDescription(description).file &&
          `${t.readTranslations} ${locale.name(`(${writeLink({ page: 'results', id: uuid }, '')})`)}`,
        ...historyLines(election, locale),
        isShort(election.draft) && !provisionsOf(election).opensByHand && publish.times.short,
      ]
    })
}

function isShort({ opensAt, closesAt }: ElectionDraft): boolean {
  return closesAt - opensAt < VOTING_FAIR_MS
}

/** Says who can decrypt, and which rules the facts leave out. A danger is a problem of the plan instead. */
export function viewBackground(elections: readonly Terms[], more?: Part): Part {
  const lines: Part = (_, locale) =>
    wordEach(elections, locale, (terms) => [
      ...custodyLines(terms.custody, locale.custody).facts,
      // The sheet names each of several papers.
      ...(elections.length === 1 ? originLines(terms.election, locale) : []),
      ...listFinerRules(terms.election, locale),
    ])
  return { folded: say.terms.background, parts: [lines, more] }
}

function listFinerRules(
  election: WithCompanion,
  { office: { terms }, changes, format }: ViewLocale,
): readonly (string | false | undefined)[] {
  const t = changes.provisions
  const { draft } = election
  const { opensByHand, closing, returnCodes, release, reconcile, releaseMs, countMs } = provisionsOf(election)
  const rules = companionOf(election).rules?.questions ?? []
  const isCompulsory = draft.questions.some((question, i) => {
    const rule = rules[i]
    return (
      rule && 'seats' in rule && !rule.cannotWin && 'min' in question && !question.blank && question.min > 0
    )
  })
  const isShortened = !isShort(draft) && closing && isShort({ ...draft, closesAt: closing.earliest })

  return [
    opensByHand ? t.opensByHand : isShortened && terms.shortened,
    returnCodes && t.returnCodes,
    reconcile && t.reconcile,
    !release &&
      releaseMs !== undefined &&
      t.longestWait({ duration: format.duration(maxCountWaitMs(election)) }),
    countMs !== undefined && t.longestCount({ duration: format.duration(countMs) }),
    isCompulsory && terms.noAbstention,
    rules.some(mayExceedBudget) && terms.overBudget,
    rules.some((rule) => 'ballot' in rule && rule.ballot.kind === 'points') && terms.pointSums,
    shownDraft(election).questions.some(isNumbers) && !exchangeIn(draft.questions) && terms.rankings,
  ]
}
