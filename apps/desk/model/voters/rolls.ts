/**
 * Plans and signs the rolls that this desk makes itself. They come into being only when the clerk signs, because
 * codes are random and exchanges take long to verify. So the clerk approves the source from which they follow.
 */

import { custodyProblems } from '../../../office/acts/draft/custody.ts'
import { type ApprovedSession, coveredBy, requireSignable } from '../../../office/acts/plan.ts'
import { planRolls, type RollInput, signRolls } from '../../../office/acts/roll/roll-signing.ts'
import { say, warn } from '../../../office/base/diagnostics/message.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import { includesBytes } from '../../../office/base/lists.ts'
import { keyPath } from '../../store/keys.ts'
import type { Desk } from '../desk.ts'

/**
 * Checks and signs the rolls that were made from an approved source. Their problems become warnings.
 * Making them takes time, so it fails if the network has by now another roll than the `known` ones. `seen` has the
 * codes of further problems that the clerk's page has covered.
 */
export async function signOwnRolls(
  { folder }: Desk,
  session: ApprovedSession,
  id: string,
  file: string,
  input: RollInput,
  known?: readonly Uint8Array[],
  seen: readonly string[] = [],
): Promise<void> {
  const { client, key, reporter } = session
  const signing = { registrar: key.publicKey, signer: { key: keyPath(folder, 'registrar'), signingKey: key } }
  const plan = await planRolls(client, id, file, { ...input, ...signing }, reporter)
  for (const { record, roll } of plan.rolls)
    if (known && record.rolls.some(({ hash }) => !includesBytes([roll.hash, ...known], hash)))
      throw new Refusal('plan-changed', say.roll.errors.publishedMeanwhile)

  // The clerk's page may have known only an estimate of the roll.
  if (session.approved.disclosure?.reason === undefined) requireSignable(plan)
  const shown = [
    ...seen,
    'weights',
    ...(plan.disclosure?.codes ?? []),
    'short-exchange',
    'signatures-lapse',
    'last-roll',
    ...custodyProblems(plan.custody).map(({ code }) => code),
  ]
  for (const { code, message } of plan.problems) if (!shown.includes(code)) warn(reporter, message)
  await signRolls(coveredBy(session.approved, plan), session)
}
