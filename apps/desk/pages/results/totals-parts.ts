/**
 * Draws the totals of the paper ballots after two people have typed them in: the view before the registrar
 * signs, and the view afterwards.
 */

import {
  agreedTotals,
  areSameTotals,
  type ElectionRecord,
  type PaperTotals,
} from '../../../../core/ledger/index.ts'
import { type Html, html, userText } from '../../../office/html.ts'
import { ballotsIn, type CountingSheet } from '../../../office/records/paper-figures.ts'
import {
  type Doubt,
  doubtsAbout,
  fateOf,
  lastTotals,
  revealsVotes,
  rivalTotals,
} from '../../../office/records/paper-standing.ts'
import { progressOf, rankedOf, type Step, totalsOf } from '../../model/paper/typed.ts'
import { pilesIn } from '../../model/paper/typed-lines.ts'
import type { DeskElection } from '../../model/situation.ts'
import { tasksOf } from '../../model/tasks/index.ts'
import type { Typed } from '../../store/totals.ts'
import { awaitedHtml } from '../elections/tasks-page.ts'
import { actions, largePanel, linkButton, list, panel, paragraph, stack } from '../frame/components.ts'
import { button, electionForm, passphraseField } from '../frame/fields.ts'
import { seenField } from '../frame/seen.ts'
import { type FieldErrors, linkTo, type PageRequest } from '../page.ts'
import { differencesHtml, totalsHtml } from './totals-tables.ts'

/** This registrar's progress in typing and signing the paper totals. */
export interface Counting {
  readonly record: ElectionRecord
  readonly sheet: CountingSheet
  readonly registrar: Uint8Array
  readonly typed: Typed
  readonly step: Step
}

/** Says how each ballot file was read. */
export function broughtHtml({ paperTotals: t }: PageRequest['texts'], { sheet, typed }: Counting): Html {
  const panels = rankedOf(sheet).map(({ key, question }) => {
    const file = typed.files?.[key]
    if (file === undefined) return undefined
    const count = ballotsIn(pilesIn(question, typed.piles?.[key] ?? ''))
    return largePanel([
      paragraph(
        html`<strong>${userText(question.question)}</strong> ${t.fileRead({ file: file.name, count })}`,
      ),
      file.spoiled > 0 && paragraph(t.spoiled({ count: file.spoiled })),
      list(file.account, 'bullets', { lang: 'en', dir: 'ltr' }),
    ])
  })
  return stack(panels)
}

/** Draws the paper totals, warnings about implausible numbers, and the form for signing. */
export function signing(
  { texts }: PageRequest,
  election: DeskElection,
  counting: Counting,
  errors: FieldErrors,
): Html {
  const t = texts.paperTotals
  const { record, sheet, registrar, typed } = counting
  const totals = totalsOf(sheet, typed)!
  const doubts = doubtsAbout(record, totals).map((doubt) => doubtText(texts, record, totals, doubt))
  const warning = largePanel([paragraph(t.doubtful), list(doubts)])
  return stack([
    broughtHtml(texts, counting),
    paragraph(typed.files === undefined ? t.same : t.sameWithFile),
    totalsHtml(texts, sheet, totals),
    doubts.length > 0 && warning,
    rivalsHtml(texts, election, counting, totals),
    rankedOf(sheet).length > 0 && paragraph(t.published),
    revealsVotes(totals) && panel(t.revealing),
    lastTotals(record, registrar) !== undefined && paragraph(t.replaces),
    electionForm('totals', election.uuid, [
      seenField(progressOf(typed)),
      passphraseField(texts, 'registrar', errors, 'never'),
      actions(button(t.sign({ ballots: totals.ballots }), 'sign')),
    ]),
    // Below the form, so that the clerk does not take these totals for the ones to sign.
    othersAgreedHtml(texts, counting, totals),
  ])
}

/** Shows the totals that the registrars have agreed on, if they differ from `totals`. */
function othersAgreedHtml(
  texts: PageRequest['texts'],
  { record, sheet }: Counting,
  totals: PaperTotals,
): Html | undefined {
  const agreed = agreedTotals(record)
  if (agreed === undefined || areSameTotals(agreed, totals)) return undefined
  return stack([paragraph(texts.paperTotals.othersAgreed), totalsHtml(texts, sheet, agreed)])
}

function doubtText(
  { paperTotals: t }: PageRequest['texts'],
  record: ElectionRecord,
  totals: PaperTotals,
  doubt: Doubt,
): Html {
  if (doubt.kind === 'over-roll') return html`${t.overRoll}`
  if (doubt.kind === 'other-number')
    return html`${t.otherNumber({ ballots: totals.ballots, struck: doubt.struck })}`
  if (!('question' in doubt)) return html`${t.doubts[doubt.kind]}`
  return html`${userText(record.draft.questions[doubt.question]!.question)} ${t.doubts[doubt.kind]}`
}

/**
 * Draws this registrar's totals, and says which other registrars have signed different totals or have yet to
 * sign.
 */
export function standing(request: PageRequest, election: DeskElection, counting: Counting): Html {
  const { record, sheet, registrar } = counting
  const { texts } = request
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
  const result = linkTo('result', { election: uuid })
  const toResult = paragraph(linkButton(result, texts.elections.tasks.result))
  return stack([
    panel(verdicts[fate]),
    totalsHtml(texts, sheet, totals),
    othersAgreedHtml(texts, counting, totals),
    rivalsHtml(texts, election, counting, totals),
    totals.details === undefined && sheet.hasDetails && panel(t.withoutRankings),
    task && awaitedHtml(request, election, task),
    task?.state === 'done' && toResult,
  ])
}

/** Shows where the totals of other registrars differ from `totals`. */
function rivalsHtml(
  texts: PageRequest['texts'],
  { situation }: DeskElection,
  { record, sheet, registrar }: Counting,
  totals: PaperTotals,
): Html | undefined {
  const differences = rivalTotals(record, registrar, totals).map((stated) => {
    const name = situation.nameOf(record.draft.registrars[stated.registrar]!)
    return differencesHtml(texts, sheet, totals, stated.totals, name)
  })
  return differences.length === 0
    ? undefined
    : largePanel([paragraph(texts.paperTotals.disagree), differences])
}
