/** The links that copy an election and delete a draft. */

import { type ElectionRecord, isRoster } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/index.ts'
import { actions, link } from '../frame/components.ts'
import { linkToPage } from '../frame/patterns.ts'
import { linkTo } from '../page.ts'

export function drawCopyLink(texts: Texts, id: string): Html {
  return link(linkTo('new', { from: id }), texts.editor.copy.title)
}

/** Draws the links for an election's page. `record` is undefined until the election is published. */
export function drawDraftLinks(texts: Texts, uuid: string, record?: ElectionRecord): Html {
  if (record && isRoster(record))
    return actions(link(linkTo('new-meeting', { from: uuid }), texts.editor.copy.title))
  return actions(
    drawCopyLink(texts, uuid),
    !record && linkToPage('delete-draft', uuid, texts.editor.delete.title),
  )
}
