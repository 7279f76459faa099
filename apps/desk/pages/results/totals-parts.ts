/**
 * Draws the totals of the paper ballots after two people have typed them in: the view before the registrar
 * signs, and the view afterwards.
 */

import { awaitsCount, type ElectionRecord, registrarsOf } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html, userText } from '../../../office/html.ts'
import { textOf } from '../../../office/message.ts'
import { reopeningProblems } from '../../../office/plans/ending/release.ts'
import { planTotals, signTotals, type TotalsPlan } from '../../../office/plans/paper/paper-count.ts'
import { ballotsIn, type CountingSheet } from '../../../office/reading/ballots/paper-figures.ts'
import { fateOf, lastTotals } from '../../../office/reading/chain/paper-standing.ts'
import { rankedOf, type Step, totalsOf } from '../../model/paper/typed.ts'
import { pilesIn } from '../../model/paper/typed-lines.ts'
import type { DeskElection } from '../../model/situation.ts'
import { findTask } from '../../model/tasks/index.ts'
import { familyIn } from '../../model/tasks/task.ts'
import type { Typed } from '../../store/totals.ts'
import { awaitedHtml } from '../elections/task-parts.ts'
import type { Form } from '../forms.ts'
import {
  type Content,
  details,
  largePanel,
  lead,
  linkButton,
  list,
  paragraph,
  stack,
} from '../frame/components.ts'
import { button, electionForm } from '../frame/fields.ts'
import type { LocalTexts } from '../frame/format.ts'
import { type Signing, signingPage } from '../frame/signing.ts'
import { linkTo, type PageRequest, type PageResponse } from '../page.ts'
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
export function broughtHtml({ paperTotals: t }: LocalTexts, { sheet, typed }: Counting): Html {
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

/** Shows the typed totals for signing, or signs them. */
export function signing(
  request: PageRequest,
  election: DeskElection,
  counting: Counting,
  form?: Form,
): Promise<PageResponse> {
  const { texts } = request
  const t = texts.paperTotals
  const { record, sheet, registrar, typed } = counting
  const plan = planTotals(record, registrar, totalsOf(sheet, typed)!, election.situation.now)
  const { totals } = plan.content
  const fields = { election: election.uuid }
  const page: Signing<TotalsPlan> = {
    title: texts.elections.tasks.totals,
    plan: { ...plan, warnings: reopeningProblems(familyIn(election.situation).all, request.now) },
    summary: [
      paragraph(typed.files === undefined ? t.same : t.sameWithFile),
      totalsHtml(texts, sheet, totals),
      rivalsHtml(texts, election, counting, plan),
      rankedOf(sheet).length > 0 && paragraph(t.published),
      plan.replaced && paragraph(t.replaces),
    ],
    more: [
      typed.files && details(texts.details, broughtHtml(texts, counting)),
      // Below the button, so that the clerk does not take these totals for the ones to sign.
      othersAgreedHtml(texts, counting, plan),
      restartForm(texts, election),
    ],
    signatures: plan.signatures,
    canBeUndone: true,
    button: t.sign({ ballots: totals.ballots }),
    path: 'totals',
    fields: { ...fields, does: 'sign' },
    sign: signTotals,
    next: linkTo('totals', fields),
  }
  return signingPage(request, page, form)
}

export function restartForm(texts: Texts, { uuid }: DeskElection): Html {
  return electionForm('totals', uuid, button(texts.paperTotals.restart, 'restart', 'plain'))
}

function othersAgreedHtml(texts: Texts, { sheet }: Counting, { agreed }: TotalsPlan): Content {
  return agreed && [paragraph(texts.paperTotals.othersAgreed), totalsHtml(texts, sheet, agreed)]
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
  const own = lastTotals(record, registrar, situation.now)!
  const { totals } = own
  const fate = fateOf(record, own)
  const plan = planTotals(record, registrar, totals, situation.now)
  const verdicts = {
    agreed: t.agreed,
    waiting: t.stated,
    challenging: t.challenging,
    overruled: t.overruled,
    'over-roll': textOf((all) => all.totals['over-roll'], texts.tag),
  }
  const task = findTask(situation, 'totals')
  const next = awaitsCount(record) ? 'release' : 'result'
  const onward = paragraph(
    linkButton(
      linkTo(next, { election: uuid }),
      texts.elections.tasks[next === 'result' && record.ending ? 'provisional' : next],
    ),
  )
  return stack([
    lead(verdicts[fate]),
    fate !== 'agreed' && plan.rivals.length > 0 && paragraph(textOf((all) => all.totals.differ, texts.tag)),
    totalsHtml(texts, sheet, totals),
    othersAgreedHtml(texts, counting, plan),
    rivalsHtml(texts, election, counting, plan),
    totals.details === undefined && sheet.hasDetails && paragraph(t.withoutRankings),
    task && awaitedHtml(request, election, task),
    task?.state === 'done' && onward,
  ])
}

/** Shows where the totals of other registrars differ from this registrar's. */
function rivalsHtml(
  texts: Texts,
  { situation }: DeskElection,
  counting: Counting,
  plan: TotalsPlan,
): Content {
  return plan.rivals.map((stated) => {
    const name = situation.nameOf(registrarsOf(counting.record)[stated.registrar]!)
    return differencesHtml(texts, counting.sheet, plan.content.totals, stated.totals, name)
  })
}
