/** Lists what each party keeps and destroys after an election. The desk cannot see who has done it. */

import { maxOf } from '../../../../core/base/collections.ts'
import { shell } from '../../../../core/base/shell.ts'
import { formatMonth, timeToMonthNumber } from '../../../../node/keys/trustee-months.ts'
import type { Html } from '../../../office/base/format/html.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { hasDigits } from '../../model/tasks/return-codes.ts'
import { paragraph, stack, subheading, table, verbatim } from '../frame/components.ts'
import type { DeskPageRequest } from '../page.ts'

const PARTIES = ['registrars', 'printer', 'administrator', 'trustees', 'network', 'voters'] as const

export function partiesHtml({ texts }: DeskPageRequest, election: DeskElection): Html {
  const t = texts.afterwards.putAway.parties
  const rows = PARTIES.filter((id) => id !== 'printer' || hasDigits(election)).map((id) => {
    const { name, keeps, destroys } = t[id]
    return [name, keeps, destroys]
  })
  const closing = maxOf(election.members, ({ planned }) => planned.closesAt)
  const month = formatMonth(timeToMonthNumber(closing) + 1)
  const command = shell`psephos trustee forget --home DIR --before ${month} --out FILE`
  return stack([
    subheading(t.title),
    table({ caption: t.title, columns: [t.who, t.keeps, t.destroys], rows }),
    paragraph(t.askTrustees({ month })),
    paragraph(verbatim(command)),
  ])
}
