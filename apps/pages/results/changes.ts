/** Says where an election comes from, and who has changed its plans. */
import { agreedActs, agreedHeading } from '../../../client/changes/agreed-acts.ts'
import { outageLines } from '../../../client/changes/lines.ts'
import { originLines, provisionLines } from '../../../client/changes/provisions.ts'
import type { Member } from '../../../client/group/member.ts'
import type { CertifiedGenesis } from '../../../client/types.ts'
import { exchangeIn } from '../../../core/election/exchange/exchange.ts'
import { standingHoldsOf } from '../../../core/ledger/record/disposal.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { type ElementChild, element, li, paragraph, quietSpan } from '../parts/element.ts'
import { describeHold } from './disposal.ts'
import { bullets, linkTo, type ObserverLocale, section } from './parts.ts'

/** Links to an election's series, its original and its copy, and from an exchange to its election. */
export function drawOrigin(
  { texts, plans }: ObserverLocale,
  { record, membership, corrects, successor, questions }: Member,
): readonly ElementChild[] {
  const exchange = exchangeIn(questions)
  return [
    membership && paragraph(linkTo(membership.id, originLines(record, plans)[0])),
    corrects && paragraph(linkTo(corrects, texts.corrected, 'details')),
    successor && paragraph(linkTo(successor, texts.toCopy)),
    exchange && paragraph(linkTo(exchange.election, texts.toElection)),
  ]
}

/**
 * Lists the provisions, the registrars' acts and the outages. Requests that lack signatures are left out, so that one
 * registrar cannot put a notice on the page.
 */
export function drawChanges(
  locale: ObserverLocale,
  record: ElectionRecord,
  genesis: CertifiedGenesis,
): readonly ElementChild[] {
  const { texts, plans, format } = locale
  const holds = standingHoldsOf(record).map((hold) => describeHold(locale, hold, genesis))
  const { headings } = plans.changes
  const history = agreedActs(record, genesis, plans).map(({ text, signers }) => {
    const names = signers.map(plans.name)
    const signed = texts.signedBy({ names: format.all(names) })
    return li(text, names.length > 0 && quietSpan(signed))
  })

  return [
    section(headings.provisions, bullets(provisionLines(record, plans))),
    section(
      agreedHeading(record, history.length, plans),
      history.length > 0 && element('ol', { class: 'rows' }, history),
    ),
    section(plans.changes.kinds.dispose, bullets(holds)),
    section(headings.outages, bullets(outageLines(record, plans))),
  ]
}
