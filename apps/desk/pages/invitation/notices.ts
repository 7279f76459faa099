/** The notices of a desk whose network has only one validator, or a vacant office. */

import { hasVacancy } from '../../../../client/governance/vacancy.ts'
import { loadTexts as custodyTexts } from '../../../locales/compiled/custody.ts'
import { lineHtml } from '../../../office/documents/report/custody.ts'
import { paragraph, withLink } from '../frame/components.ts'
import type { DeskPageRequest, ScreenNotice } from '../page.ts'

/** Asks the network only if the last known members need a notice, so that other desks never wait for it. */
export async function findNetworkNotices(
  { texts, network }: DeskPageRequest,
  path: string,
): Promise<readonly ScreenNotice[]> {
  if (!network || (network.members.validators.length !== 1 && !hasVacancy(network.members))) return []
  const members = (await network.offices()).value?.next
  if (members === undefined) return []

  const t = texts.invitation
  const { loneNetwork } = await custodyTexts(texts.tag)
  const [first, ...others] = members.validators
  const lone = paragraph(lineHtml(loneNetwork({ name: `\u2068${first!.name}\u2069` })))
  return [
    { rank: 'know', when: others.length === 0 && ['elections', 'network'].includes(path), content: lone },
    {
      rank: 'act',
      when: hasVacancy(members) && path !== 'reply',
      content: paragraph(withLink(t.vacant, 'reply', t.reply)),
    },
  ]
}
