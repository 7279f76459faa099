/**
 * The page on which registrars, or else the administrator, give the seat of a removed key to its successor.
 */

import { toHex } from '../../../../core/base/bytes.ts'
import type { SuccessionAct } from '../../../../core/ledger/types.ts'
import { findOffer } from '../../../office/acts/offers.ts'
import { wordAct } from '../../../office/acts/requests/overview.ts'
import { planSuccession, readDecisions } from '../../../office/acts/succession.ts'
import { html, userText } from '../../../office/base/format/html.ts'
import { nameOf } from '../../../office/network/party-names.ts'
import { loadChangeLocale } from '../changes/parts.ts'
import { groupActPage, nameTask, signRequest, type Visit } from '../changes/visit.ts'
import { paragraph } from '../frame/components.ts'
import { errorText } from '../frame/errors.ts'
import { choices, electionForm } from '../frame/fields.ts'
import { buttonLine, submitRow } from '../frame/patterns.ts'
import { type DeskPage, linkTo, type PageResponse } from '../page.ts'
import { linkParagraph } from '../parts.ts'
import { pendingRequestsFor, signedHtml } from './parts.ts'

export const successorPage: DeskPage = groupActPage('successor', nameTask('successor'), answerSuccession)

const keyOf = ({ office, leaving, joining }: Omit<SuccessionAct, 'kind'>): string =>
  [office, toHex(leaving), toHex(joining)].join()

async function answerSuccession(visit: Visit): Promise<PageResponse> {
  const { texts, network, election, group, form, query, title, now } = visit
  const { uuid, snapshot } = election
  const t = texts.successor
  // Unlike the list of tasks, this page also offers the seats that only a disposal needs.
  const read = await readDecisions(await network!.connection())
  const decisions = { ...read, height: Infinity }
  const genesis = await network!.knownOffices()
  const offer = findOffer('successor', group, { ...snapshot, decisions, genesis })
  if (!offer.ok)
    return {
      title,
      body: [paragraph(errorText(texts, offer.error)), buttonLine('election', uuid, texts.continue)],
    }

  const { members, office, choices: seats } = offer.value
  const asked = pendingRequestsFor('succeed', office === 'registrar' ? members : [], election)
  const hasSigned = asked.signed.length > 0
  const act = asked.open[0]?.[0]?.request.change
  const isFirstVisit = !form && query.own === undefined
  const wanted = isFirstVisit ? act?.kind === 'succeed' && keyOf(act) : form?.text('seat')
  const seat = seats.find(
    (one) => keyOf(one) === wanted || (isFirstVisit && !hasSigned && seats.length === 1),
  )
  const more = seats.length > 1 && linkParagraph(linkTo('successor', uuid, { own: 'yes' }), t.other)
  if (seat) {
    const plan = planSuccession(members, seat, decisions, { publicKey: snapshot[office]! }, { now })
    return signRequest(visit, plan, { seat: keyOf(seat) }, { more })
  }
  if (isFirstVisit && hasSigned) return { title, body: [await signedHtml(visit, election, asked), more] }

  const words = await loadChangeLocale(texts, group.slowest)
  const errors = form ? { seat: t.who } : {}
  const options = seats.map((one) => ({
    value: keyOf(one),
    text: userText(one.name),
    hint: html`${wordAct(group.slowest, one, words)}: ${userText(nameOf(genesis, one.office, one.leaving))}`,
  }))
  const fields = [choices({ name: 'seat', legend: t.who, options }, errors), submitRow(texts.continue)]
  return { title, errors, body: electionForm('successor', uuid, fields) }
}
