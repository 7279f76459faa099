/** The notices on every page of a desk whose network has only one validator, or a vacant office. */
import type { Genesis } from '../../../../core/ledger/index.ts'
import { loadTexts as custodyTexts } from '../../../locales/compiled/custody.ts'
import { hasVacancy } from '../../../office/founding/vacancy.ts'
import type { Html } from '../../../office/html.ts'
import { lineHtml } from '../../../office/report/custody.ts'
import { panel, remark, stack, withLink } from '../frame/components.ts'
import type { PageRequest } from '../page.ts'

const needsNotice = (members: Genesis): boolean => members.validators.length === 1 || hasVacancy(members)

/** Asks the network only if the last known members need a notice, so that other desks never wait for it. */
export async function networkNotices(
  { texts, network }: PageRequest,
  path: string,
): Promise<Html | undefined> {
  if (network === undefined || !needsNotice(network.members)) return undefined
  const members = (await network.offices()).value?.next
  if (members === undefined) return undefined
  const t = texts.invitation
  const { loneNetwork } = await custodyTexts(texts.tag)
  const [first, ...others] = members.validators
  return stack([
    others.length === 0 && remark(lineHtml(loneNetwork({ name: `\u2068${first!.name}\u2069` }))),
    hasVacancy(members) && path !== 'reply' && panel(withLink(t.vacant, 'reply', t.reply)),
  ])
}
