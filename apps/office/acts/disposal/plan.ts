/** Plans the request to dispose of a vote's ballots, rolls and files. `signChange` signs the plan. */

import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { disposalFigures } from '../../../../core/ledger/requests/figures.ts'
import { listVacantSeatsAt } from '../../../../core/ledger/state/offices.ts'
import type { DisposalAct, ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { uuidsOf } from '../../network/queries/records.ts'
import { idOf, type RequestedChange } from '../../network/queries/request-status.ts'
import type { SigningSession } from '../../network/session.ts'
import type { Asker, Scope } from '../offer.ts'
import { requireSeat } from '../requests/faults.ts'
import { type ChangePlan, changePlan } from '../requests/plan.ts'
import { planRequests, type RequestSigner } from '../requests/requests.ts'
import { checkEvidence, type KeptEvidence, type VerifiedDossier } from './evidence.ts'
import { type DisposalGroup, fetchDisposalGroup } from './group.ts'
import { listSignatures, viewDisposal } from './view.ts'

export type DisposalPlan = ChangePlan<DisposalAct>

export interface DisposalInput {
  /** Without it, the plan is refused. */
  readonly evidence: KeptEvidence | undefined
  /** Default: that of a waiting request. */
  readonly reason?: string | undefined
}

/** Plans a signature with the signer's own evidence. The plan has no requests if the disposal is decided already. */
export function planDisposal(
  group: DisposalGroup,
  signer: RequestSigner,
  { evidence, reason }: DisposalInput,
): DisposalPlan {
  if (group.isDecided) return changePlan([])
  checkDisposal(group, { registrar: signer.publicKey })
  if (evidence === undefined)
    throw new Refusal('evidence-missing', say.disposal.refused.evidence, 'give-evidence', { id: group.id })

  const problems = checkEvidence(group.records, evidence)
  const stated = evidence === 'none' ? evidence : evidence.hash
  const requests = planDisposalRequests(group, signer, reason).map((part) => ({
    ...part,
    request: { ...part.request, change: { ...part.request.change, evidence: stated } },
  }))
  const own = listSignatures(requests).find(({ registrar }) => equalBytes(registrar, signer.publicKey))
  if (own && nameEvidence(own.evidence) !== nameEvidence(stated)) {
    const values = { id: group.id, request: idOf(requests[0]!) }
    throw new Refusal('already-signed', say.disposal.refused.otherEvidence, 'retract-first', values)
  }

  const plan = changePlan(requests)
  return {
    ...plan,
    // A request's id covers neither the evidence nor the elections that go with its members.
    content: [plan.content, stated, uuidsOf(group.records)],
    problems,
    acts: undefined,
    view: (viewer) => viewDisposal(group.records, requests, stated, viewer),
  }
}

/** Returns the hash of a dossier in hexadecimal, or `none`. */
function nameEvidence(evidence: Uint8Array | 'none'): string {
  return evidence === 'none' ? evidence : toHex(evidence)
}

/** Returns the elections whose disposal the asker can sign now. */
export function checkDisposal(
  { members, refusal, decisions }: DisposalGroup,
  { registrar }: Pick<Asker, 'registrar'>,
): Scope {
  if (refusal) throw refusal

  const short = members.find(
    ({ record, registrars, registrarThreshold }) =>
      registrars.length - listVacantSeatsAt(decisions, record, Infinity).length < registrarThreshold,
  )
  if (short)
    throw new Refusal('seats-vacant', say.disposal.refused.seats({ name: [short.title] }), 'fill-seats')
  requireSeat(members, registrar)
  return { members }
}

function planDisposalRequests(
  { members }: DisposalGroup,
  signer: RequestSigner,
  reason: string | undefined,
): readonly RequestedChange<DisposalAct>[] {
  const wishes = members.map(({ record }) => ({
    record,
    change: { kind: 'dispose', figures: disposalFigures(record) } as const,
  }))
  return planRequests(wishes, reason, signer)
}

export interface NamedDisposal {
  /** Verifies the signer's files against these records. */
  readonly evidence: ((records: readonly ElectionRecord[]) => Promise<VerifiedDossier>) | 'none' | undefined
  readonly reason?: string | undefined
}

/** Plans the disposal of the vote with this id. All other refusals come before the audit, which can take hours. */
export async function planNamedDisposal(
  session: SigningSession,
  id: string,
  { evidence, reason }: NamedDisposal,
): Promise<DisposalPlan> {
  const group = await fetchDisposalGroup(session, id)
  if (typeof evidence !== 'function' || group.refusal)
    return planDisposal(group, session.key, { evidence: evidence === 'none' ? evidence : undefined, reason })

  checkDisposal(group, { registrar: session.key.publicKey })
  planDisposalRequests(group, session.key, reason)
  const verified = await evidence(group.records)
  return planDisposal(await fetchDisposalGroup(session, id), session.key, { evidence: verified, reason })
}
