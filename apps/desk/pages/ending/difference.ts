/** The form in which a registrar accepts uncertain ballots that could change a verdict. */

import type { Member } from '../../../../client/group/member.ts'
import { without } from '../../../../core/base/lists.ts'
import type { DeclaredContest } from '../../../office/acts/declaration/contests.ts'
import {
  areOpened,
  isVoidable,
  lackingBallots,
  listDecisiveSealed,
} from '../../../office/acts/declaration/declaration.ts'
import { listFigures } from '../../../office/acts/declaration/view.ts'
import { html, userText } from '../../../office/base/format/html.ts'
import type { Visit } from '../changes/visit.ts'
import { actions, heading, link, list, paragraph } from '../frame/components.ts'
import { button, electionForm, field, hidden } from '../frame/fields.ts'
import { showPart } from '../frame/view.ts'
import { type DeskScreen, linkTo } from '../page.ts'
import { listBelow } from '../parts.ts'
import { recordName } from '../phrases.ts'
import type { LotForm } from './lot.ts'

/** Shows the uncertain ballots of these contests, and the ways to an end. `typed` is the clerk's reason. */
export async function drawAcceptance(
  { texts, election: { uuid }, now }: Visit,
  { overview, canWait, errors }: Omit<LotForm, 'ties' | 'drawn'>,
  contests: readonly DeclaredContest[],
  typed: string,
): Promise<DeskScreen> {
  const t = texts.ending.difference
  const nameOf = ({ members }: DeclaredContest) => recordName(members[0]!)
  const isSingle = contests.length === 1 && !canWait

  const links = contests
    .filter(isVoidable)
    .map((contest) =>
      link(linkTo('change', contest.election, { act: 'void' }), isSingle ? t.void : nameOf(contest)),
    )
  const voiding = links.length > 0 && (isSingle ? paragraph(links) : [heading(t.void), list(links)])

  const countingLink = (member: Member) =>
    link(linkTo('totals', member.uuid), html`${t.count}: ${userText(member.title)}`)
  const sealed = contests.filter((contest) => listDecisiveSealed(contest, now).length > 0)
  const opening = sealed.flatMap((contest) => {
    const members = listDecisiveSealed(contest, now)
    if (areOpened(members)) return members.map(countingLink)
    const page = linkTo('release', uuid, { open: 'yes', paper: contest.election })
    return link(page, isSingle ? t.open : html`${t.open}: ${nameOf(contest)}`)
  })
  const counting = without(contests, sealed).flatMap(lackingBallots).map(countingLink)

  const canAccept = sealed.length === 0
  const form = electionForm('declare', uuid, [
    hidden('drawn', ''),
    canAccept
      ? field({ name: 'acceptance', label: t.reason, hint: texts.plans.reasonHint, value: typed }, errors)
      : hidden('acceptance', ''),
    actions(canAccept && button(t.accept, 'accept'), canWait && button(texts.ending.later, 'later', 'plain')),
  ])
  const body = [
    overview,
    await showPart(texts, listFigures(contests, !isSingle)),
    listBelow(paragraph(t.missing), counting),
    listBelow(paragraph(t.sealed), opening),
    canAccept && paragraph(t.story),
    (canAccept || canWait) && form,
    voiding,
  ]
  return { title: t.title, errors, body }
}
