/** Draws the ballot papers of a vote that differ from the others, and the one way to correct any paper. */

import type { Member } from '../../../../client/group/member.ts'
import { mapAsync } from '../../../../core/base/lists.ts'
import { hasCountBegun, hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import type { DeskElection } from '../../model/load-election.ts'
import type { PendingCorrection } from '../../model/tasks/correction.ts'
import { copyOffer, correctButton } from '../changes/copy.ts'
import { courseHtml } from '../changes/parts.ts'
import {
  details,
  heading,
  list,
  type PageContent,
  paragraph,
  subheading,
  withDetail,
} from '../frame/components.ts'
import type { DeskPageRequest } from '../page.ts'
import { listBelow } from '../parts.ts'
import { actName, recordName } from '../phrases.ts'
import { statusText } from './poll.ts'

export async function papersHtml(
  request: DeskPageRequest,
  election: DeskElection,
  corrections: readonly PendingCorrection[] = [],
): Promise<PageContent> {
  if (election.papers === undefined) return false

  const { texts } = request
  const leading = election.slowest!
  const drawRow = async (paper: Member): Promise<PageContent> => {
    // A correction that is begun has its task.
    if (findCorrection(paper, corrections)) return false
    const status = statusText(texts, paper)
    const note =
      status === statusText(texts, leading) ? paper.corrects !== undefined && texts.correction.isDone : status
    const name = recordName(paper)
    if (!hasEndedWithoutResult(paper)) return note && paragraph(withDetail(name, note))

    const offer = await copyOffer(request, election, paper)
    return [
      hasEndedWithoutResult(leading)
        ? paragraph(withDetail(name, note || ''))
        : [subheading(name), await courseHtml(request, paper)],
      offer && hasCountBegun(leading) ? details(texts.ending.again, offer) : offer,
    ]
  }

  const rows = (await mapAsync(election.members, drawRow)).filter(Boolean)
  return listBelow(heading(texts.papers.title), rows, 'rows')
}

/** Offers to correct a mistake. Each ballot paper has its own button. */
export function correctionsHtml(
  request: DeskPageRequest,
  election: DeskElection,
  corrections: readonly PendingCorrection[] = [],
): PageContent {
  const papers = election.papers ? election.members : []
  const buttons = papers
    .map((paper) => findCorrection(paper, corrections)?.copy?.snapshot.slowest ?? paper)
    .map((paper) => correctButton(request, election, paper))
    .filter(Boolean)
  if (buttons.length === 0) return correctButton(request, election)
  return details(actName(request.texts, 'correct'), list(buttons, 'rows', { id: 'papers' }), true)
}

function findCorrection(
  { uuid }: Member,
  corrections: readonly PendingCorrection[],
): PendingCorrection | undefined {
  return corrections.find(({ original }) => original.uuid === uuid)
}
