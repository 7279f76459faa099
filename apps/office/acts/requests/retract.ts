/** Plans and signs the retraction of a registrar's signature under a roll that is not accepted yet. */

import { type Member, memberFor } from '../../../../client/group/member.ts'
import { isNamedCodeMaker } from '../../../../core/ledger/record/maker.ts'
import { isDraft } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { includesBytes } from '../../base/lists.ts'
import { uuidsOf } from '../../network/queries/records.ts'
import { requireCurrent } from '../../network/require-version.ts'
import type { SigningSession } from '../../network/session.ts'
import { sendAndWait } from '../../network/transactions.ts'
import type { ActPlan, ApprovedPlan } from '../plan.ts'
import type { Act } from '../view.ts'
import { rejectionError } from './faults.ts'
import { type RequestSigner, registrarIndex } from './requests.ts'
import { signImmediateAct } from './send.ts'

/** `content` has the hash of the signed roll in each election. */
export interface RollRetractionPlan extends ActPlan<readonly Uint8Array[]> {
  readonly members: readonly Member[]
}

/** Returns the hash of the waiting roll that has this registrar's signature; undefined if none has. */
export function signedRollOf(member: Member, { publicKey }: RequestSigner): Uint8Array | undefined {
  if (!isDraft(member) || member.roll) return undefined
  return member.pendingRolls.find(({ signers }) => includesBytes(signers, publicKey))?.hash
}

/** Plans the retraction in each election whose roll waits with this registrar's signature. */
export function planRollRetraction(candidates: readonly Member[], signer: RequestSigner): RollRetractionPlan {
  requireCurrent(candidates)
  const members = candidates.filter((member) => signedRollOf(member, signer))
  const { record, roll } = candidates[0]!
  if (members.length === 0) throw rejectionError(record, { code: roll ? 'rollAccepted' : 'noOwnRoll' })

  const dropsOthers = ({ record, pendingRolls }: Member): boolean =>
    isNamedCodeMaker(record, signer.publicKey) && pendingRolls.some(({ signers }) => signers.length > 1)
  return {
    act: 'roll-retraction',
    office: 'registrar',
    elections: uuidsOf(members),
    content: members.map((member) => signedRollOf(member, signer)!),
    problems: members.some(dropsOthers) ? [{ code: 'signatures-lapse', message: say.maker.retracts }] : [],
    members,
  }
}

export const ROLL_RETRACTION: Act<RollRetractionPlan, void> = {
  view: ({ members }) => ({
    title: say.request.retract,
    subject: members,
    parts: (_, { changes }) => changes.kinds.roll,
    canBeUndone: true,
  }),
  sign: signRollRetraction,
  report: (_, { elections }) => ({
    lines: ['Your signature no longer counts.'],
    json: { ok: true, made: false, requests: [], retracted: elections },
  }),
}

/** Takes the signatures back, and waits until that is final. Fails if a roll was accepted first. */
async function signRollRetraction(
  plan: ApprovedPlan<RollRetractionPlan>,
  session: SigningSession,
): Promise<void> {
  const { client, key, timeoutS } = session
  for (const uuid of plan.elections) {
    const read = await client.election(uuid)
    const step = read.record.safeguards!.signatureSteps[registrarIndex(read.record, key)]!
    const retraction = signImmediateAct(session, read, { kind: 'roll', step }, true)

    const isGone = (record: ElectionRecord): boolean => !signedRollOf(memberFor(record), key)
    const { record } = await sendAndWait(session, uuid, [retraction], isGone, timeoutS)
    if (record.roll !== undefined) throw new Refusal('change-made', say.signing.tooLate)
  }
}
