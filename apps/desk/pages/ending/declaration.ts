/** The page from which the clerk prints the declaration, and the file itself. */

import { fetchDeclarationPage as declarationFile } from '../../../office/documents/report/declaration.ts'
import { declaredAt, noteForWholeVote } from '../../model/ending.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { downloadName } from '../../model/public-files.ts'
import { loadRecountStanding, wholeVoteOf } from '../../model/recount.ts'
import { isToDo } from '../../model/tasks/index.ts'
import { jointMembers } from '../../model/tasks/task.ts'
import { electionPage, unknownElection } from '../elections/election-page.ts'
import { lead, NEW_TAB } from '../frame/components.ts'
import { printable } from '../frame/downloads.ts'
import { electionForm } from '../frame/fields.ts'
import { goToPage, messageScreen, submitRow } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { buttonParagraph } from '../parts.ts'
import { beginRecount } from '../results/result.ts'

export const declarationPage: DeskPage = electionPage({ path: 'declaration', show, submit })

export const declarationFilePage: DeskPage = electionPage({
  path: 'declaration-file',
  show: async (request, election) => {
    if (declaredAt(jointMembers(election)) === 0) return unknownElection(request)
    const vote = wholeVoteOf(request, election)
    const page = await declarationFile(vote.id, await request.network!.connection(), request.texts.tag)
    return { ...printable(page), saveAs: downloadName(vote, '-declaration.html') }
  },
})

function show({ texts }: DeskPageRequest, { uuid, snapshot }: DeskElection): PageResponse {
  const t = texts.ending
  const title = texts.elections.tasks.declaration
  if (declaredAt(jointMembers(snapshot)) === 0)
    return messageScreen(title, texts.elections.obstacles['not-declared'])
  const file = linkTo('declaration-file', uuid)
  return {
    title,
    body: [
      lead(t.isDeclared),
      buttonParagraph(file, t.print.open, 'primary', NEW_TAB),
      electionForm('declaration', uuid, submitRow(t.print.done, undefined, 'secondary')),
    ],
  }
}

/** Marks the declaration as printed, for all electorates of a poll, brings the report up to date, and leads to it. */
async function submit(request: DeskPageRequest, election: DeskElection): Promise<PageResponse> {
  const { uuid, snapshot } = election
  const printed = { printedDeclaration: declaredAt(jointMembers(snapshot)), isPrintedByBallots: true }
  await noteForWholeVote(request, election, printed)
  if (!isToDo(snapshot, 'put-away')) return goToPage('election', uuid)
  const { isUpToDate } = await loadRecountStanding(wholeVoteOf(request, election))
  return isUpToDate ? goToPage('put-away', uuid) : beginRecount(request, election, 'put-away')
}
