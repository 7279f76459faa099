/** The links to the files that a registrar gives to the other registrars: the roll and its register. */

import { isSeriesId } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/html.ts'
import { linkButton, paragraph, stack } from '../frame/components.ts'
import { linkTo } from '../page.ts'

/** Offers the two files that the other registrars need. */
export function filesHtml({ codes: t, papers }: Texts, uuid: string): Html {
  const roll = linkTo('roll', { election: uuid })
  if (isSeriesId(uuid))
    return stack([paragraph(papers.handOver), paragraph(linkButton(roll, t.saveRegister, 'secondary'))])
  const register = linkTo('roll', { election: uuid, register: 1 })
  return stack([
    paragraph(t.forOthers),
    paragraph(linkButton(roll, t.saveRoll, 'secondary')),
    paragraph(t.registerStory),
    paragraph(linkButton(register, t.saveRegister, 'secondary')),
  ])
}
