/**
 * Shows what a registrar signs with a roll. A roll comes from a file, or is made only at the
 * signature, because codes are random and exchanges take long to verify. The registrar then approves its source.
 */

import { votesText } from '../../../../client/format/votes.ts'
import type { Member } from '../../../../client/group/member.ts'
import type { PaperSeries } from '../../../../core/election/rules/provisions.ts'
import { registrarSeatOf } from '../../../../core/ledger/record/registrars.ts'
import { isDraft } from '../../../../core/ledger/record/status.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { nameOf } from '../../network/party-names.ts'
import { recordsIn, uuidsOf } from '../../network/queries/records.ts'
import { requestDeadline } from '../../network/queries/requests.ts'
import { signaturesOf } from '../../network/queries/signatures.ts'
import { letterCounts, rollOfPeople } from '../../register/codes/roll.ts'
import { viewBallots } from '../draft/ballot.ts'
import { custodyProblems } from '../draft/custody.ts'
import { areDifferencesPlain, viewDifferences } from '../draft/differences.ts'
import { type PublishedTerms, viewBackground, viewDoubts, viewPowers } from '../draft/terms.ts'
import type { ActPlan } from '../plan.ts'
import { joinTexts, type Part, type Text, type View, type Viewer } from '../view.ts'
import type { RollComparison } from './roll-list.ts'
import type { CheckedRoll, RollPlan } from './roll-signing.ts'

/** What a roll follows from. A front end can add the digests of its files. */
export type RollSource =
  | ({ readonly kind: 'file'; readonly needsLetters?: boolean } & RollFigures)
  | {
      readonly kind: 'codes'
      readonly count: number
      /** Whether a copy keeps the codes of its original. */
      readonly keepsCodes: boolean
      /** Whether the codes replace this registrar's earlier ones. */
      readonly replaces: boolean
      readonly isResumed: boolean
      readonly needsLetters: boolean
    }
  | { readonly kind: 'enrolment'; readonly enrolled: number; readonly eligible: number }
  | {
      readonly kind: 'exchanges'
      readonly sizes: readonly Readonly<Record<'weight' | 'tickets' | 'ballots', number>>[]
      readonly lacksGroup: boolean
    }

/** The elections whose rolls a registrar signs. */
export interface RollSubject {
  readonly id: string
  readonly series: PaperSeries | undefined
  readonly isOfPoll: boolean
  readonly terms: readonly PublishedTerms[]
  /** Whether the registrar has signed these terms before, or those of the originals of all copies. */
  readonly seen?: 'terms' | 'originals' | undefined
}

export interface SourcePlan
  extends ActPlan<{ readonly source: RollSource; readonly changes: unknown }>,
    RollSubject {
  /** The registrars who have signed the same rolls. */
  readonly signers?: readonly Uint8Array[] | undefined
  /** The exchanges that take the rolls. Default: the elections. */
  readonly takers?: readonly Member[] | undefined
  /** Whether earlier paper ballots count, if there are any. */
  readonly isCarried?: boolean | undefined
}

/** Plans a signature for the rolls that follow from `source`. A change of an election's terms changes the plan. */
export function planSource(
  subject: RollSubject,
  source: RollSource,
  problems: readonly Problem[],
): SourcePlan {
  const records = subject.terms.map(({ election }) => election)
  const dangers = custodyProblems(subject.terms[0]!.custody)
  return {
    ...subject,
    act: 'roll',
    office: 'registrar',
    elections: uuidsOf(records),
    content: { source, changes: records.map(({ changes }) => changes) },
    problems: [
      ...problems,
      ...dangers.filter(({ code }) => !problems.some((problem) => problem.code === code)),
    ],
  }
}

export function subjectOf({ id, series, rolls }: RollPlan): RollSubject {
  return { id, series, isOfPoll: false, terms: rolls.map(({ terms }) => terms) }
}

export interface RollFigures extends Pick<RollComparison, 'unlisted'> {
  readonly voters: number
  /** Undefined if each voter has one vote. */
  readonly votes: string | undefined
  readonly spares: number
  readonly compared: RollComparison['compared'] | 'exchanges'
}

/** Returns the size of a roll, and how far it was compared. */
export function describeRoll(
  { roll, compared, unlisted }: RollComparison,
  rolls: readonly Pick<CheckedRoll, 'isExchanged'>[] = [],
): RollFigures {
  const { voters, totalWeight } = rollOfPeople(roll)
  const isExchanged =
    compared === 'nothing' && rolls.length > 0 && rolls.every((checked) => checked.isExchanged)
  return {
    voters,
    votes: roll.isWeighted ? votesText(totalWeight, roll.weightScale) : undefined,
    spares: letterCounts(roll).spareLetters,
    compared: isExchanged ? 'exchanges' : compared,
    unlisted,
  }
}

export function viewRoll(plan: SourcePlan, viewer: Viewer): View {
  const { content, terms, isCarried, signers = [], takers } = plan
  const records = takers ? recordsIn(takers) : terms.map(({ election }) => election)
  const { election } = terms[0]!
  const own = viewSource(content.source)
  const shown = viewSubject(plan, viewer, own.details)
  const waiting = records.filter((record) => isDraft(record) && !record.roll)
  const seats = signers.map((key) => registrarSeatOf(election, key))
  return {
    ...own,
    parts: [isCarried !== undefined && say.roll.carries({ isCarried }), own.parts, shown.parts],
    details: shown.details,
    signatures: signaturesOf(election, seats, requestDeadline('roll', waiting)),
  }
}

export function viewSource(source: RollSource): View & { readonly title: TranslatableMessage } {
  const t = say.roll
  const letters = 'needsLetters' in source && source.needsLetters && t.letters({ areKept: false })
  switch (source.kind) {
    case 'file': {
      const isChecked = source.compared === 'people' || source.compared === 'exchanges'
      return {
        title: t.title,
        action: t.action({ count: source.voters }),
        button: t.title,
        parts: [viewComparison(source), letters],
        details: source.compared === 'people' && t.limit,
        ways: isChecked ? [] : ['compare-people'],
      }
    }
    case 'codes': {
      const { count, keepsCodes, replaces, isResumed } = source
      const begin = keepsCodes ? t.codes.keep : t.codes.make({ count })
      return {
        title: t.codes.title,
        action: isResumed ? t.codes.goOn : begin,
        parts: [t.codes.story[replaces ? 'replaced' : keepsCodes ? 'kept' : 'none'], letters],
      }
    }
    case 'enrolment':
      return { title: t.title, action: t.publish, parts: t.enrolled(source) }
    case 'exchanges':
      return {
        title: t.exchangedTitle,
        action: source.lacksGroup ? t.signWithout : t.publish,
        parts: { list: source.sizes.map((size) => t.exchangeSizes(size)) },
      }
  }
}

/** Explains at length what a comparison cannot show, for a front end that can fold it. */
export const COMPARISON_LIMITS: Part = {
  folded: say.roll.limits,
  parts: [say.roll.limitsStory, ({ roll }) => ({ list: roll.limitsList })],
}

/** Says how many voters a roll has, and what its comparison with the registrar's own list shows. */
export function viewComparison({ voters: count, votes, spares, compared, unlisted }: RollFigures): Part {
  const t = say.roll
  const sizes: readonly (Text | false)[] = [
    t.compared[compared]({ count }),
    votes !== undefined && t.votes({ votes }),
    spares > 0 && t.spares({ count: spares }),
  ]
  return [joinTexts(sizes), unlisted.map((mark) => t.unlisted[mark])]
}

/** Shows published elections. Terms that the registrar has seen, also as those of a copy's original, are folded. */
export function viewSubject(
  { id, series, isOfPoll, terms, seen }: RollSubject,
  { genesis }: Pick<Viewer, 'genesis'>,
  more?: Part,
): Pick<View, 'parts' | 'details'> {
  const copies = terms.filter(({ original }) => original !== undefined)
  const compared = [copies.map(({ original }) => original!), copies.map(({ election }) => election)] as const
  const whole = [
    viewBallots(terms, series),
    viewPowers(terms, [
      [say.terms.administrator, nameOf(genesis, 'administrator', terms[0]!.election.administrator)],
      [say.terms.id, id],
    ]),
    viewDoubts(terms, isOfPoll),
  ]
  const background = viewBackground(terms, [say.terms.compare, more])

  const isFolded = seen === 'terms' || (seen === 'originals' && areDifferencesPlain(...compared))
  return {
    parts: [copies.length > 0 && viewDifferences(...compared), !isFolded && whole],
    details: isFolded ? { folded: say.terms.title, parts: [whole, background] } : background,
  }
}
