/** The links that copy an election and delete a draft. */

import type { Member } from '../../../../client/group/member.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { actions, link } from '../frame/components.ts'
import { linkToPage } from '../frame/patterns.ts'
import { linkTo } from '../page.ts'

export function drawCopyLink(texts: Texts, id: string): Html {
  return link(linkTo('new', { from: id }), texts.editor.copy.title)
}

/** Draws the links for an election's page. `member` is undefined until the election is published. */
export function drawDraftLinks(texts: Texts, uuid: string, member?: Member): Html {
  if (member && !member.isVotedOn)
    return actions(link(linkTo('new-meeting', { from: uuid }), texts.editor.copy.title))
  return actions(
    drawCopyLink(texts, uuid),
    !member && linkToPage('delete-draft', uuid, texts.editor.delete.title),
  )
}
