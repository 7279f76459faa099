/** Collects the terms of a published election, for the office's views. */

import { mapAsync } from '../../../../core/base/lists.ts'
import { type RollSubject, viewSubject } from '../../../office/acts/roll/view.ts'
import { publishedTermsOf } from '../../../office/acts/standing.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { hasOwnKey } from '../../model/tasks/task.ts'
import { fetchAppearance } from '../appearance/shown.ts'
import { type PageContent, paragraph } from '../frame/components.ts'
import { showPart } from '../frame/view.ts'
import type { DeskPageRequest } from '../page.ts'
import { rulesLink } from './rules.ts'

/** Unless all files could be loaded (`isShownWhole`), no page may offer to sign a roll. */
export async function fetchSubject(
  { network }: DeskPageRequest,
  { uuid, members, snapshot, versions, group, papers }: DeskElection,
): Promise<RollSubject & { readonly isShownWhole: boolean }> {
  const offices = await network!.knownOffices()
  const terms = await mapAsync(members, async (member) => ({
    ...(await fetchAppearance(network!, member)),
    ...publishedTermsOf(member, versions, offices),
  }))
  const knowsOriginals = terms.every(({ original }) => hasOwnKey(snapshot, original?.roll?.signers))
  return {
    id: uuid,
    series: papers?.series,
    isOfPoll: group?.addsUp === true,
    terms,
    seen: knowsOriginals ? 'originals' : undefined,
    isShownWhole: !terms.some(({ isIncomplete }) => isIncomplete),
  }
}

/** Draws the terms on a page that signs nothing. */
export async function drawSubject(request: DeskPageRequest, election: DeskElection): Promise<PageContent> {
  const { texts, network } = request
  const subject = await fetchSubject(request, election)
  const { parts } = viewSubject({ ...subject, seen: undefined }, { genesis: await network!.knownOffices() })
  return [
    !subject.isShownWhole && paragraph(texts.look.unseen),
    await showPart(texts, parts),
    rulesLink(texts, election.uuid),
  ]
}
