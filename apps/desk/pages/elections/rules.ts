/** The page "Rules and security of this vote", with the background that the signing pages leave out. */

import { originLines, provisionLines } from '../../../../client/changes/provisions.ts'
import type { CustodySubject } from '../../../../client/custody/holders.ts'
import { mayExceedBudget } from '../../../../client/rules/budget.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import {
  companionOf,
  publishesBallots,
  shownDraft,
  type WithCompanion,
} from '../../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { plannedRecords } from '../../../office/acts/draft/view.ts'
import type { Html } from '../../../office/base/format/html.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { planDraft } from '../../model/publication.ts'
import { loadChangeLocale } from '../changes/parts.ts'
import { stepLink } from '../draft/steps.ts'
import { heading, list, type PageContent, paragraph, stack } from '../frame/components.ts'
import { isolatedParagraphs, linkLine } from '../frame/patterns.ts'
import type { DeskPage, DeskPageRequest, PageResponse } from '../page.ts'
import { custodySection } from './custody.ts'
import { electionPage } from './election-page.ts'

export const rulesPage: DeskPage = electionPage({ path: 'rules', show })

async function show(request: DeskPageRequest, election: DeskElection): Promise<PageResponse> {
  const { texts } = request
  const title = texts.publish.rules
  if (election.members.length > 0)
    return {
      title,
      body: [await rulesHtml(request, election.members), paragraph(texts.elections.compareTerms)],
    }

  const review = stepLink(election.uuid, 'review')
  const { plan } = await planDraft(request, election)
  if (!plan.ok) return { goTo: review }

  const { administrator } = election.snapshot
  const drafts = plannedRecords(plan.value).map((record) => ({ record: { ...record, administrator } }))
  return { title, back: [review, texts.draft.steps.review], body: await rulesHtml(request, drafts) }
}

/** Draws the background of elections that are published together. Equal sections appear once. */
async function rulesHtml(
  request: DeskPageRequest,
  elections: readonly CustodySubject[],
): Promise<PageContent> {
  const { texts } = request
  const sections = new Map<string, Html>()
  for (const election of elections) {
    const { record } = election
    const parts = [
      await provisionsHtml(texts, record),
      await custodySection(request, election),
      shownDraft(record).questions.some(isNumbers) && paragraph(texts.draft.counted.published),
      publishesBallots(record) && paragraph(texts.budgets.publicHint),
      companionOf(record).rules?.questions.some(mayExceedBudget) && paragraph(texts.decision.unlimited),
    ]
    for (const section of parts.map(stack)) sections.set(section.text, section)
  }
  return [...sections.values()]
}

/** Says what will and will not be possible in an election. */
async function provisionsHtml(texts: Texts, election: WithCompanion): Promise<Html> {
  const t = texts.provisions
  const words = await loadChangeLocale(texts, election)
  const { closing, spares, withdrawals } = provisionsOf(election)
  // The first ballot paper stands for all of them here, so its number would mislead.
  const origin = companionOf(election).series?.kind === 'papers' ? [] : originLines(election, words)

  return stack([
    isolatedParagraphs(origin),
    heading(t.title),
    list([
      t.cancel,
      ...provisionLines(election, words),
      (closing?.latest ?? 0) <= election.draft.closesAt && t.not.latest,
      spares === undefined && t.not.spares,
      withdrawals === undefined && t.not.withdrawals,
    ]),
  ])
}

export function rulesLink(texts: Texts, election: string): Html {
  return linkLine('rules', election, texts.publish.rules)
}
