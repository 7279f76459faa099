/** The page that says how a vote's disposal stands, and on which a registrar gives the evidence for one, and signs. */

import { toHex } from '../../../../core/base/bytes.ts'
import { compact } from '../../../../core/base/lists.ts'
import type { KeptEvidence } from '../../../office/acts/disposal/evidence.ts'
import { type DisposalGroup, fetchDisposalGroup } from '../../../office/acts/disposal/group.ts'
import { checkDisposal, planDisposal } from '../../../office/acts/disposal/plan.ts'
import { listSignatures, viewDisposalState, viewSignatures } from '../../../office/acts/disposal/view.ts'
import { type Offer, offerOf } from '../../../office/acts/offer.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { isFailure } from '../../../office/base/error.ts'
import { userText } from '../../../office/base/format/html.ts'
import { verifyKeptFiles } from '../../../office/documents/report/kept-dossier.ts'
import { areDisposed, checkedDossiers, findFreshDossier } from '../../model/disposal.ts'
import { wordReasonError } from '../changes/parts.ts'
import { groupActPage, nameTask, signRequest, type Visit } from '../changes/visit.ts'
import { type PendingRequests, pendingRequestsFor, signedHtml } from '../ending/parts.ts'
import { type SubmittedForm, withFields } from '../forms.ts'
import { block, facts, type PageContent, paragraph } from '../frame/components.ts'
import { errorHtml } from '../frame/errors.ts'
import { choices, electionFileForm, field } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { submitRow } from '../frame/patterns.ts'
import { showPart } from '../frame/view.ts'
import { type DeskPage, type FieldErrors, hasErrors, linkTo, type PageResponse } from '../page.ts'
import { errorsIn } from '../refusals.ts'
import { drawHoldForm, reasonField } from './hold.ts'
import { drawOwnFiles } from './own-files.ts'

export const disposalPage: DeskPage = groupActPage('disposal', nameTask('disposal'), answer)

/** A visit with all elections that a disposal reaches. */
interface DisposalVisit extends Visit {
  readonly vote: DisposalGroup
  readonly offer: Offer
  readonly asked: PendingRequests
}

async function answer(plain: Visit): Promise<PageResponse> {
  const { texts, network, election, form, query, title } = plain
  const { uuid, snapshot } = election
  try {
    const vote = await fetchDisposalGroup(await network!.connection(), uuid)
    const offer = offerOf(() => checkDisposal(vote, snapshot))
    const asked = pendingRequestsFor('dispose', vote.members, election)
    const visit = { ...plain, vote, offer, asked }
    if (!offer.ok || asked.signed.length > 0 || snapshot.isRemoved) return await drawOverview(visit)
    if (form) return await (form.names.includes('evidence') ? signStated : takeEvidence)(visit, form)

    const checked = query.anew === undefined && findFreshDossier(visit, uuid)
    return await (checked ? sign(visit, checked.dossier, checked.reason) : drawOverview(visit))
  } catch (error) {
    if (!isFailure(error)) throw error
    checkedDossiers(network!).delete(uuid)
    return { title, back: [linkTo('disposal', uuid), title], body: errorHtml(texts, error, uuid) }
  }
}

async function drawOverview(visit: DisposalVisit, errors: FieldErrors = {}): Promise<PageResponse> {
  const { texts, network, election, vote, title } = visit
  const state = await showPart(texts, viewDisposalState(vote.reached, await network!.knownOffices()))
  const isDecided = vote.reached.some(({ isDisposalScheduled }) => isDisposalScheduled)
  return {
    title,
    errors,
    body: [
      !isDecided && paragraph(texts.disposal.none),
      state,
      !isDecided && (await drawRequest(visit, errors)),
      !areDisposed(vote.reached) && drawHoldForm(visit, vote.reached),
      isDecided && (await drawOwnFiles(visit, election, vote.reached)),
    ],
  }
}

/** Draws the waiting request and the form for the evidence, or else what is in the way. */
async function drawRequest(visit: DisposalVisit, errors: FieldErrors): Promise<PageContent> {
  const { texts, network, election, offer, asked, form } = visit
  const t = texts.disposal
  // The state above has named the hold, and an administrator comes here only to place one.
  if (!offer.ok)
    return (
      !isFailure(offer.error, 'disposal-held', 'unknown-registrar') &&
      errorHtml(texts, offer.error, election.uuid)
    )

  if (asked.signed.length > 0) return signedHtml(visit, election, asked)
  if (election.snapshot.isRemoved) return undefined

  const [waiting] = asked.open
  const options = [
    { value: 'yes', text: t.verify },
    { value: 'no', text: t.keepsNone },
  ]
  const file = {
    name: 'dossier',
    label: t.file,
    hint: t.fileHint,
    type: 'file',
    more: { multiple: true },
  } as const
  return [
    waiting && [
      facts([[translate(say.request.reason, texts.tag), userText(waiting[0]!.request.reason)]]),
      await showPart(texts, viewSignatures(listSignatures(waiting), await network!.knownOffices())),
    ],
    electionFileForm('disposal', election.uuid, [
      block({ class: 'option' }, [
        choices({ name: 'keeps', legend: t.evidence, value: form?.text('keeps') ?? '', options }, errors),
        block({ class: 'if-ticked' }, field(file, errors)),
      ]),
      !waiting && reasonField(texts, 'reason', errors, form),
      submitRow(texts.continue),
    ]),
  ]
}

/** Shows the plan without a dossier, or begins to verify the uploaded one. */
async function takeEvidence(visit: DisposalVisit, form: SubmittedForm): Promise<PageResponse> {
  const { texts, network, work, election, vote } = visit
  const [keeps, reason] = [form.text('keeps'), form.text('reason')]
  const files = await form.files('dossier')
  const errors = errorsIn({
    keeps: keeps !== 'yes' && keeps !== 'no' && texts.disposal.noAnswer,
    dossier: keeps === 'yes' && files.length === 0 && texts.noFile,
    reason: form.names.includes('reason') && wordReasonError(texts, reason),
  })
  if (hasErrors(errors)) return drawOverview(visit, errors)

  const checked = checkedDossiers(network!)
  const pageUrl = linkTo('disposal', election.uuid)
  checked.delete(election.uuid)
  work.forget(pageUrl)
  if (keeps === 'no') return sign(visit, 'none', reason)

  await work.begin(pageUrl, async (reporter) => {
    const kept = files.map(({ name, bytes }) => ({ name, content: bytes }))
    const dossier = await verifyKeptFiles(kept, { records: vote.records, trust: network!.trust, reporter })
    checked.set(election.uuid, { dossier, reason, time: Date.now() })
  })
  return { goTo: pageUrl }
}

/** Takes the form of the signing page. It names a dossier only by its hash, so the desk must have verified that. */
function signStated(visit: DisposalVisit, form: SubmittedForm): Promise<PageResponse> {
  const { texts, election } = visit
  const known = compact<KeptEvidence>(['none', findFreshDossier(visit, election.uuid)?.dossier])
  const evidence = known.find((one) => nameEvidence(one) === form.text('evidence'))
  if (evidence) return sign(visit, evidence, form.text('reason'))
  return drawOverview(
    { ...visit, form: withFields(form, { keeps: 'yes' }) },
    { dossier: texts.disposal.verifyAgain },
  )
}

function nameEvidence(evidence: KeptEvidence): string {
  return evidence === 'none' ? evidence : toHex(evidence.hash)
}

function sign(visit: DisposalVisit, evidence: KeptEvidence, reason: string): Promise<PageResponse> {
  const { vote, election, signer, title } = visit
  const plan = planDisposal(vote, signer, { evidence, reason: reason || undefined })
  const back = [linkTo('disposal', election.uuid, { anew: 'yes' }), title] as const
  return signRequest(visit, plan, { evidence: nameEvidence(evidence), reason }, { back })
}
