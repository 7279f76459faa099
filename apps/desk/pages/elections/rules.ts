/** The page "Rules and security of this vote", with the background that the signing pages leave out. */

import type { CustodySubject } from '../../../../client/custody/holders.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import { loadTexts as loadChangeTexts } from '../../../locales/compiled/changes.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { describeRules, plannedSubjects, shownQuestionsOf } from '../../../office/acts/standing.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { isolated } from '../../../office/documents/report/locale.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { planDraft } from '../../model/publication.ts'
import { stepLink } from '../draft/steps.ts'
import { heading, list, type PageContent, paragraph, stack } from '../frame/components.ts'
import { previewFormatOf } from '../frame/format.ts'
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

  const drafts = plannedSubjects(plan.value, election.snapshot.administrator)
  return { title, back: [review, texts.draft.steps.review], body: await rulesHtml(request, drafts) }
}

/** Draws the background of elections that are published together. Equal sections appear once. */
async function rulesHtml(
  request: DeskPageRequest,
  elections: readonly CustodySubject[],
): Promise<PageContent> {
  const { texts } = request
  const t = texts.provisions
  const words = { changes: await loadChangeTexts(texts.tag), format: previewFormatOf(texts), name: isolated }
  const sections = new Map<string, Html>()
  for (const election of elections) {
    const rules = describeRules(election, words, elections.length === 1)
    const parts = [
      [
        isolatedParagraphs(rules.origin),
        heading(t.title),
        list([t.cancel, ...rules.provisions, ...rules.lacks.map((change) => t.not[change])]),
      ],
      await custodySection(request, election),
      shownQuestionsOf(election).some(isNumbers) && paragraph(texts.draft.counted.published),
      rules.hasPublicBallots && paragraph(texts.budgets.publicHint),
      rules.mayExceedBudget && paragraph(texts.decision.unlimited),
    ]
    for (const section of parts.map(stack)) sections.set(section.text, section)
  }
  return [...sections.values()]
}

export function rulesLink(texts: Texts, election: string): Html {
  return linkLine('rules', election, texts.publish.rules)
}
