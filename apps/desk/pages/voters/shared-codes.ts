/** A corrected copy keeps its original's voting codes, so several elections' folders can hold the same codes. */

import type { Html } from '../../../office/html.ts'
import { originOf } from '../../model/voters/codes.ts'
import { ElectionFolder, electionsIn } from '../../store/election.ts'
import { PLACES } from '../../store/places.ts'
import { largePanel, link, list, paragraph } from '../frame/components.ts'
import { linkTo, type PageRequest } from '../page.ts'

/** Warns of the other elections that still hold this election's codes, with links to delete them there. */
export async function sharedCodesHtml(
  { texts, folder: desk }: PageRequest,
  own: ElectionFolder,
): Promise<Html | undefined> {
  const origin = await originOf(own)
  const links: Html[] = []
  for (const uuid of await electionsIn(desk)) {
    const other = new ElectionFolder(desk, uuid)
    // Another election's damaged journal must not keep the clerk from deleting these codes.
    if (uuid === own.uuid || (await originOf(other).catch(() => uuid)) !== origin) continue
    if ((await PLACES.codes.find(other.path)).length > 0)
      links.push(link(linkTo('destroy', { election: uuid, what: 'codes' }), uuid))
  }
  return links.length === 0 ? undefined : largePanel([paragraph(texts.letters.shared), list(links)])
}
