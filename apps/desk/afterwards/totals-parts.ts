/**
 * Draws the totals of the paper ballots after two people have typed them in: the view before the registrar
 * signs, and the view afterwards.
 */

import { choiceNames } from '../../../core/election/index.ts'
import { agreedTotals, type ElectionRecord, type PaperTotals } from '../../../core/ledger/index.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import {
  areSameTotals,
  type Doubt,
  doubtsAbout,
  fateOf,
  lastTotals,
  revealsVotes,
} from '../../office/records/paper-standing.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import { awaitedHtml } from '../elections/tasks-page.ts'
import { versionOf } from '../folder/json-file.ts'
import { actions, largePanel, linkButton, list, panel, paragraph, stack } from '../frame/components.ts'
import { button, electionForm, hidden, passphraseField } from '../frame/fields.ts'
import { linkTo, type Mistakes, type Visit } from '../page.ts'
import { tasksOf } from '../tasks/index.ts'
import { totalsHtml } from './totals-tables.ts'
import { type Row, rowsOf, type Step, type Typed, totalsOf } from './typed.ts'

/** This registrar's progress in typing and signing the paper totals. */
export interface Counting {
  readonly record: ElectionRecord
  readonly registrar: Uint8Array
  readonly typed: Typed
  readonly step: Step
}

/** Returns the label of a row, without the text of its question. */
export function labelOf(blank: string, ballots: string, { draft }: ElectionRecord, row: Row): string {
  const question = draft.questions[row.question ?? -1]
  if (question === undefined || row.choice === undefined) return ballots
  return choiceNames(question, blank)[row.choice]!
}

/** Returns the label of a row, preceded by the text of its question. */
export function placeOf(blank: string, ballots: string, record: ElectionRecord, row: Row): Html {
  const question = record.draft.questions[row.question ?? -1]
  const label = foreign(labelOf(blank, ballots, record, row))
  return question === undefined ? label : html`${foreign(question.question)} ${label}`
}

/** Draws the paper totals, warnings about implausible numbers, and the form for signing. */
export function signing(
  { texts }: Visit,
  { uuid }: ElectionVisit,
  { record, registrar, typed }: Counting,
  mistakes: Mistakes,
): Html {
  const t = texts.paperTotals
  const totals = totalsOf(record.draft.questions, typed.settled)!
  const doubts = doubtsAbout(record, totals).map((doubt) => doubtText(texts, record, totals, doubt))
  const warning = largePanel([paragraph(t.doubtful), list(doubts)])
  return stack([
    paragraph(t.same),
    totalsHtml(texts, record, totals),
    doubts.length > 0 && warning,
    revealsVotes(totals) && panel(t.revealing),
    lastTotals(record, registrar) !== undefined && paragraph(t.replaces),
    othersAgreedHtml(texts, record, totals),
    electionForm('totals', uuid, [
      hidden('seen', versionOf(typed)),
      passphraseField(texts, 'registrar', mistakes),
      actions(button(t.sign({ ballots: totals.ballots }), 'sign')),
    ]),
  ])
}

/** Shows the totals that the registrars have agreed on, if they differ from `totals`. */
function othersAgreedHtml(
  texts: Visit['texts'],
  record: ElectionRecord,
  totals: PaperTotals,
): Html | undefined {
  const agreed = agreedTotals(record)
  if (agreed === undefined || areSameTotals(agreed, totals)) return undefined
  return stack([paragraph(texts.paperTotals.othersAgreed), totalsHtml(texts, record, agreed)])
}

function doubtText(
  { paperTotals }: Visit['texts'],
  record: ElectionRecord,
  totals: PaperTotals,
  doubt: Doubt,
): Html {
  const t = paperTotals
  if (doubt.kind === 'over-roll') return html`${t.overRoll}`
  if (doubt.kind === 'other-number')
    return html`${t.otherNumber({ ballots: totals.ballots, struck: doubt.struck })}`
  return html`${foreign(record.draft.questions[doubt.question]!.question)} ${t.doubts[doubt.kind]}`
}

/**
 * Draws this registrar's totals, and says which other registrars have signed different totals or have yet to
 * sign.
 */
export function standing(visit: Visit, election: ElectionVisit, { record, registrar }: Counting): Html {
  const { texts } = visit
  const t = texts.paperTotals
  const { situation, uuid } = election
  const own = lastTotals(record, registrar)!
  const { totals } = own
  const fate = fateOf(record, own)
  const verdicts = {
    agreed: t.agreed,
    waiting: t.stated,
    challenging: t.challenging,
    overruled: t.overruled,
    'over-roll': t.overRoll,
  }
  const task = tasksOf(situation).find(({ id }) => id === 'totals')
  const others = (record.paper?.totals ?? []).filter(
    (stated) => !areSameTotals(stated.totals, totals) && fateOf(record, stated) !== 'overruled',
  )
  const differences = others.map((stated) => {
    const name = situation.nameOf(record.draft.registrars[stated.registrar]!)
    const places = rowsThatDiffer(record, totals, stated.totals).map((row) =>
      placeOf(t.blank, t.ballots, record, row),
    )
    return stack([t.otherTotals({ registrar: name }), list(places)])
  })
  const result = linkTo('result', { election: uuid })
  const toResult = paragraph(linkButton(result, texts.elections.tasks.result))
  return stack([
    panel(verdicts[fate]),
    totalsHtml(texts, record, totals),
    othersAgreedHtml(texts, record, totals),
    differences.length > 0 && largePanel([paragraph(t.disagree), list(differences)]),
    task && awaitedHtml(visit, election, task),
    task?.state === 'done' && toResult,
  ])
}

function rowsThatDiffer({ draft }: ElectionRecord, one: PaperTotals, other: PaperTotals): readonly Row[] {
  return rowsOf(draft.questions).filter(({ question, choice }) =>
    question === undefined || choice === undefined
      ? one.ballots !== other.ballots
      : one.counts[question]?.[choice] !== other.counts[question]?.[choice],
  )
}
