/** The page that says how a vote's disposal stands, and on which a registrar gives the evidence for one, and signs. */

import { toHex } from '../../../../core/base/bytes.ts'
import type { KeptEvidence } from '../../../office/acts/disposal/evidence.ts'
import { type DisposalGroup, fetchDisposalGroup } from '../../../office/acts/disposal/group.ts'
import { checkDisposal, planDisposal } from '../../../office/acts/disposal/plan.ts'
import { listSignatures, viewDisposalState, viewSignatures } from '../../../office/acts/disposal/view.ts'
import { offerOf } from '../../../office/acts/offer.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { isFailure } from '../../../office/base/error.ts'
import { userText } from '../../../office/base/format/html.ts'
import { verifyKeptFiles } from '../../../office/documents/report/kept-dossier.ts'
import { checkedDossiers, findFreshDossier } from '../../model/disposal.ts'
import { type DeskElection, whyNoRecord } from '../../model/load-election.ts'
import { actPage } from '../elections/election-page.ts'
import { pendingRequestsFor, signedHtml, signingAt } from '../ending/parts.ts'
import { type SubmittedForm, withFields } from '../forms.ts'
import { block, facts, type PageContent, paragraph } from '../frame/components.ts'
import { errorHtml } from '../frame/errors.ts'
import { choices, electionFileForm, field } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { goToPage, messageScreen, submitRow } from '../frame/patterns.ts'
import { signAct } from '../frame/signing.ts'
import { showPart } from '../frame/view.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type FieldErrors,
  hasErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { errorsIn } from '../refusals.ts'
import { drawHoldForm, reasonField, wordReasonError } from './hold.ts'
import { drawOwnFiles } from './own-files.ts'

export const disposalPage: DeskPage = actPage('disposal', answer)

/** A request for this page, with the vote as it is certified now. */
interface Visit {
  readonly request: DeskPageRequest
  readonly election: DeskElection
  readonly group: DisposalGroup
}

async function answer(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts, network, query } = request
  const title = texts.elections.tasks.disposal
  if (!election.slowest) return messageScreen(title, whyNoRecord(request, election))

  try {
    const connection = { client: await network!.client(), trust: network!.trust }
    const visit = { request, election, group: await fetchDisposalGroup(connection, election.uuid) }
    if (!canSign(visit)) return await drawOverview(visit)
    if (form?.names.includes('evidence')) return await signStated(visit, form)
    if (form) return await takeEvidence(visit, form)

    const checked = query.anew === undefined && findFreshDossier(request, election.uuid)
    return await (checked ? sign(visit, { ...checked, evidence: checked.dossier }) : drawOverview(visit))
  } catch (error) {
    if (!isFailure(error)) throw error
    checkedDossiers(network!).delete(election.uuid)
    return {
      title,
      back: [linkTo('disposal', election.uuid), title],
      body: errorHtml(texts, error, election.uuid),
    }
  }
}

/** Whether this desk's registrar can give a signature now. */
function canSign({ election, group }: Visit): boolean {
  const { snapshot } = election
  const hasSigned = pendingRequestsFor('dispose', group.members, election).signed.length > 0
  return !snapshot.isRemoved && !hasSigned && offerOf(() => checkDisposal(group, snapshot)).ok
}

async function drawOverview(
  visit: Visit,
  errors: FieldErrors = {},
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { request, election, group } = visit
  const { texts, network } = request
  const state = await showPart(texts, viewDisposalState(group.reached, await network!.knownOffices()))
  const isDecided = group.reached.some(({ isDisposalScheduled }) => isDisposalScheduled)
  return {
    title: texts.elections.tasks.disposal,
    errors,
    body: [
      !isDecided && paragraph(texts.disposal.none),
      state,
      !isDecided && (await drawRequest(visit, errors, form)),
      !group.reached.every(({ isDisposed }) => isDisposed) && drawHoldForm(request, election, group.reached),
      isDecided && (await drawOwnFiles(request, election, group.reached)),
    ],
  }
}

/** Draws the waiting request and the form for the evidence, or else what is in the way. */
async function drawRequest(visit: Visit, errors: FieldErrors, form?: SubmittedForm): Promise<PageContent> {
  const { request, election, group } = visit
  const { texts, network } = request
  const t = texts.disposal
  const offer = offerOf(() => checkDisposal(group, election.snapshot))
  // The state above has named the hold, and an administrator comes here only to place one.
  if (!offer.ok)
    return (
      !isFailure(offer.error, 'disposal-held', 'unknown-registrar') &&
      errorHtml(texts, offer.error, election.uuid)
    )

  const asked = pendingRequestsFor('dispose', group.members, election)
  if (asked.signed.length > 0) return signedHtml(request, election, asked)
  if (!canSign(visit)) return undefined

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
async function takeEvidence(visit: Visit, form: SubmittedForm): Promise<PageResponse> {
  const { request, election, group } = visit
  const { texts, network, work } = request
  const [keeps, reason] = [form.text('keeps'), form.text('reason')]
  const files = await form.files('dossier')
  const errors = errorsIn({
    keeps: keeps !== 'yes' && keeps !== 'no' && texts.disposal.noAnswer,
    dossier: keeps === 'yes' && files.length === 0 && texts.noFile,
    reason: form.names.includes('reason') && wordReasonError(texts, reason),
  })
  if (hasErrors(errors)) return drawOverview(visit, errors, form)

  const checked = checkedDossiers(network!)
  checked.delete(election.uuid)
  work.forget(linkTo('disposal', election.uuid))
  if (keeps === 'no') return sign(visit, { evidence: 'none', reason })

  await work.begin(linkTo('disposal', election.uuid), async (reporter) => {
    const kept = files.map(({ name, bytes }) => ({ name, content: bytes }))
    const dossier = await verifyKeptFiles(kept, { records: group.records, trust: network!.trust, reporter })
    checked.set(election.uuid, { dossier, reason, time: Date.now() })
  })
  return goToPage('disposal', election.uuid)
}

/** Takes the form of the signing page. It names a dossier only by its hash, so the desk must have verified that. */
function signStated(visit: Visit, form: SubmittedForm): Promise<PageResponse> {
  const { request, election } = visit
  const reason = form.text('reason')
  if (form.text('evidence') === 'none') return sign(visit, { evidence: 'none', reason }, form)

  const dossier = findFreshDossier(request, election.uuid)?.dossier
  if (dossier && toHex(dossier.hash) === form.text('evidence'))
    return sign(visit, { evidence: dossier, reason }, form)
  return drawOverview(
    visit,
    { dossier: request.texts.disposal.verifyAgain },
    withFields(form, { keeps: 'yes' }),
  )
}

function sign(
  { request, election, group }: Visit,
  { evidence, reason }: { readonly evidence: KeptEvidence; readonly reason: string },
  form?: SubmittedForm,
): Promise<PageResponse> {
  const signer = { publicKey: election.snapshot.registrar! }
  const plan = planDisposal(group, signer, { evidence, reason: reason || undefined })
  const fields = { evidence: evidence === 'none' ? evidence : toHex(evidence.hash), reason }
  const back = [
    linkTo('disposal', election.uuid, { anew: 'yes' }),
    request.texts.elections.tasks.disposal,
  ] as const
  return signAct(request, { ...signingAt('disposal', election, plan, fields), back }, form)
}
