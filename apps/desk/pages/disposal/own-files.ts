/** Says what the desk's own folder still has of a vote that is disposed of, and deletes its copy of the ballots. */

import type { Member } from '../../../../client/group/member.ts'
import { flatMapAsync } from '../../../../core/base/lists.ts'
import { fetchHeldMembers } from '../../../office/acts/disposal/hold.ts'
import { uuidsOf } from '../../../office/network/queries/records.ts'
import { areDisposed, deleteBallotCopies, findBallotCopies } from '../../model/disposal.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { findFoldersToClear } from '../../model/safekeeping/deletion.ts'
import { findFileGroups } from '../../store/afterwards.ts'
import { FILE_GROUP_IDS } from '../../store/file-groups.ts'
import { actPage } from '../elections/election-page.ts'
import {
  details,
  heading,
  link,
  list,
  type PageContent,
  paragraph,
  verbatim,
  withDetailBelow,
} from '../frame/components.ts'
import { electionForm } from '../frame/fields.ts'
import { goToPage, linkToPage, submitRow } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, linkTo } from '../page.ts'
import { drawFinality } from '../parts.ts'
import { partiesHtml } from '../results/parties.ts'

/** Until the disposal takes effect, a hold can still make the copy matter. */
export const copiesPage: DeskPage = actPage('disposal-copies', async (request, election, form) => {
  const { texts, network } = request
  const { uuid } = election
  const t = texts.disposal
  const members = election.slowest ? await fetchHeldMembers(await network!.client(), uuid) : []
  const ids = listFolderIds(election, members)
  const paths = members.length > 0 && areDisposed(members) ? findBallotCopies(request, ids) : []
  if (form && paths.length > 0) await deleteBallotCopies(request, ids)
  if (form || paths.length === 0) return goToPage('disposal', uuid)

  return {
    title: t.copies,
    back: [linkTo('disposal', uuid), texts.elections.tasks.disposal],
    body: [
      list(paths.map(verbatim)),
      paragraph(t.noRecount),
      paragraph(t.copiesLoss),
      drawFinality(texts),
      electionForm('disposal-copies', uuid, submitRow(t.deleteCopies)),
    ],
  }
})

function listFolderIds({ uuid, voteId }: DeskElection, members: readonly Member[]): readonly string[] {
  return [uuid, voteId, ...uuidsOf(members)]
}

export async function drawOwnFiles(
  request: DeskPageRequest,
  election: DeskElection,
  members: readonly Member[],
): Promise<PageContent> {
  const { texts } = request
  const { uuid, folder } = election
  const { places, putAway } = texts.afterwards
  const t = texts.disposal
  const left = await flatMapAsync(await findFoldersToClear(request, election), findFileGroups)
  const groups = FILE_GROUP_IDS.filter((id) => left.includes(id))
  const hasCopies = findBallotCopies(request, listFolderIds(election, members)).length > 0

  return [
    heading(t.own),
    paragraph(withDetailBelow(t.ownStory, verbatim(folder.path))),
    groups.length === 0 && paragraph(putAway.nothingLeft),
    list(
      [
        ...groups.map((id) => link(linkTo('destroy', uuid, { what: id }), places[id].name)),
        hasCopies && (areDisposed(members) ? linkToPage('disposal-copies', uuid, t.copies) : t.copies),
      ],
      'rows',
    ),
    details(putAway.elsewhere, [list(putAway.elsewhereList), partiesHtml(request, election)]),
  ]
}
