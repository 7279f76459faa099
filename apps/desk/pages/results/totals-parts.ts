/** Draws the signed totals of the paper ballots, and the parts that the form and the signing page share. */

import { countDistinct, sortDescending } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { listAgreed, listRivals, listStated } from '../../../office/acts/paper/view.ts'
import { type Part, wordParts } from '../../../office/acts/view.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { type Html, html, userText } from '../../../office/base/format/html.ts'
import { PAPER_DIFFERENCES_MAX } from '../../../office/base/limits.ts'
import { countPiledBallots } from '../../../office/counting/paper/paper-figures.ts'
import { describeFaulty } from '../../../office/counting/paper/paper-projects.ts'
import { faultyIn, pilesIn } from '../../../office/counting/paper/typed-lines.ts'
import type { DeskElection } from '../../model/load-election.ts'
import type { TotalsProgress } from '../../model/paper/counting.ts'
import { rankedOf } from '../../model/paper/double-entry.ts'
import { findTask } from '../../model/tasks/index.ts'
import { awaitedHtml } from '../elections/task-parts.ts'
import {
  details,
  heading,
  IN_ENGLISH,
  lead,
  list,
  type PageContent,
  paragraph,
  stack,
  strong,
} from '../frame/components.ts'
import { drawMessage } from '../frame/errors.ts'
import { button, electionForm, hidden } from '../frame/fields.ts'
import type { LocalTexts } from '../frame/format.ts'
import { drawParts, loadViewLocale } from '../frame/view.ts'
import type { DeskPageRequest } from '../page.ts'
import { translateAll } from '../phrases.ts'

/** Names a ballot paper, if the vote has several. */
export function paperHeading({ member, prefix }: TotalsProgress): PageContent {
  return prefix !== '' && heading(userText(member.title))
}

/** Says how each ballot file was read. */
export function broughtHtml({ paperTotals: t }: LocalTexts, { sheet, typed }: TotalsProgress): Html {
  const notes = rankedOf(sheet).map(({ key, question }) => {
    const file = typed.files?.[key]
    if (file === undefined) return undefined
    const count = countPiledBallots(pilesIn(question, typed.piles?.[key] ?? ''))
    return stack([
      paragraph(html`${strong(userText(question.question))} ${t.fileRead({ file: file.name, count })}`),
      file.faults
        ? drawFaults(file.faults)
        : file.spoiled > 0 && paragraph(t.spoiled({ count: file.spoiled })),
      list(file.account, 'bullets', IN_ENGLISH),
    ])
  })
  return stack(notes)
}

/** Names the typed ballots that break the rule of a budget. */
export function faultyHtml(texts: Texts, { sheet, typed }: TotalsProgress): PageContent {
  return rankedOf(sheet).map(({ key, question }) => {
    const faults = describeFaulty(faultyIn(question, typed.drafts?.first?.[key]), PAPER_DIFFERENCES_MAX)
    return !typed.files?.[key] && drawFaults(translateAll(texts, faults))
  })
}

function drawFaults([story, ...faults]: readonly string[]): PageContent {
  return story && [paragraph(story), list(faults, 'bullets')]
}

/** Draws the button that opens the totals of one paper again. */
export function restartForm(
  { paperTotals: t }: Texts,
  { uuid }: DeskElection,
  { member, prefix, isOnce }: TotalsProgress,
): Html {
  const text = [isOnce ? t.correct : t.restart, prefix && html` (${userText(member.title)})`]
  return electionForm('totals', uuid, [hidden('paper', prefix), button(text, 'restart', 'plain')])
}

/**
 * Draws this registrar's totals, and says which other registrars have signed different totals or have yet to
 * sign.
 */
export async function totalsStatusHtml(
  request: DeskPageRequest,
  election: DeskElection,
  papers: readonly TotalsProgress[],
): Promise<Html> {
  const { texts } = request
  const t = texts.paperTotals
  const parts = papers.map((paper) => {
    const plan = paper.review()
    return { ...paper, plan, isDisputed: paper.fate !== 'agreed' && plan.rivals.length > 0 }
  })

  const isUniform = countDistinct(papers, ({ fate }) => fate) === 1
  const verdictOf = ({ fate }: TotalsProgress): string =>
    fate === 'agreed' ? t.agreed : fate === 'waiting' ? t.stated : t.challenging
  const task = findTask(election.snapshot, 'totals')
  const genesis = await request.network!.knownOffices()
  const locale = await loadViewLocale(texts)
  const draw = (part: Part): PageContent => drawParts(wordParts(part, locale))

  return stack([
    isUniform && lead(verdictOf(papers[0]!)),
    task && awaitedHtml(request, election, task),
    sortDescending(parts, ({ isDisputed }) => Number(isDisputed)).map(({ plan, isDisputed, ...paper }) => {
      const figures = draw(listStated(plan))
      return [
        paperHeading(paper),
        !isUniform && paragraph(verdictOf(paper)),
        isDisputed && drawMessage(texts, say.totals.differ),
        paper.fate === 'agreed' ? details(texts.ending.figures, figures) : figures,
        draw([listAgreed(plan), listRivals(plan, { genesis })]),
        !plan.content.totals.details && paper.sheet.hasDetails && paragraph(t.withoutRankings),
        restartForm(texts, election, paper),
      ]
    }),
  ])
}
