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
import { fetchDecisions, readGroupAt } from '../../model/ending.ts'
import { type DeskElection, whyNoRecord } from '../../model/load-election.ts'
import { loadChangeLocale } from '../changes/parts.ts'
import { actPage } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { paragraph } from '../frame/components.ts'
import { errorText } from '../frame/errors.ts'
import { choices, electionForm } from '../frame/fields.ts'
import { buttonLine, messageScreen, submitRow } from '../frame/patterns.ts'
import { signAct } from '../frame/signing.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { linkParagraph } from '../parts.ts'
import { pendingRequestsFor, signedHtml, signingAt } from './parts.ts'

export const successorPage: DeskPage = actPage('successor', answerSuccession)

const keyOf = ({ office, leaving, joining }: Omit<SuccessionAct, 'kind'>): string =>
  [office, toHex(leaving), toHex(joining)].join()

async function answerSuccession(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts, network, query, now } = request
  const { uuid, slowest, snapshot } = election
  const t = texts.successor
  const title = texts.elections.tasks.successor
  const known = slowest && (await fetchDecisions(network!))
  if (!slowest || !known) return messageScreen(title, whyNoRecord(request, election))

  // Unlike the list of tasks, this page also offers the seats that only a disposal needs.
  const { hasDisposals = false } = await readDecisions({
    client: await network!.client(),
    trust: network!.trust,
  })
  const decisions = { ...known, hasDisposals }
  const genesis = await network!.knownOffices()
  const scope = findOffer('successor', await readGroupAt(request, election), {
    ...snapshot,
    decisions,
    genesis,
  })
  if (!scope.ok)
    return {
      title,
      body: [paragraph(errorText(texts, scope.error)), buttonLine('election', uuid, texts.continue)],
    }

  const { members, office, choices: offers } = scope.value
  const asked = pendingRequestsFor('succeed', office === 'registrar' ? members : [], election)
  const act = asked.open[0]?.[0]?.request.change
  const isChoosing = query.own !== undefined
  const wanted = form ? form.text('seat') : !isChoosing && act?.kind === 'succeed' && keyOf(act)
  const isPlain = !form && !isChoosing && offers.length === 1 && asked.signed.length === 0
  const offer = isPlain ? offers[0] : offers.find((one) => keyOf(one) === wanted)
  const otherWay = offers.length > 1 && linkParagraph(linkTo('successor', uuid, { own: 'yes' }), t.other)
  if (!offer && !form && !isChoosing && asked.signed.length > 0)
    return { title, body: [await signedHtml(request, election, asked), otherWay] }

  const words = await loadChangeLocale(texts, slowest)
  if (offer === undefined) {
    const errors = form ? { seat: t.who } : {}
    const options = offers.map((one) => ({
      value: keyOf(one),
      text: userText(one.name),
      hint: html`${wordAct(slowest, one, words)}: ${userText(nameOf(genesis, one.office, one.leaving))}`,
    }))
    const fields = [choices({ name: 'seat', legend: t.who, options }, errors), submitRow(texts.continue)]
    return { title, errors, body: electionForm('successor', uuid, fields) }
  }

  const plan = planSuccession(members, offer, decisions, { publicKey: snapshot[office]! }, { now })
  return signAct(
    request,
    { ...signingAt('successor', election, plan, { seat: keyOf(offer) }), more: otherWay },
    form,
  )
}
