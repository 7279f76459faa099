/** Restores a vote's files at a desk, from the clerk's backup or from any registrar's file of the roll. */

import { wasRegistrarOf } from '../../../../client/group/member.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import { claimsOf, openHandover } from '../../../office/acts/handover.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import type { SigningKey } from '../../../office/network/session.ts'
import { type Desk, folderOf } from '../desk.ts'
import { type PublishedElection, resolveElection } from '../members.ts'
import { recoverTicks } from '../paper/recovered.ts'
import { BACKUP_STEP, restoreBackup } from './backup.ts'
import { takeRegisters } from './registers.ts'

export interface RestoreOptions {
  /** Whether the clerk takes registers whose names the network cannot confirm. */
  readonly isTrusted?: boolean
  /** The key that has saved the backup, if the clerk has replaced it since. */
  readonly oldKey?: SigningKey | undefined
}

/** Fails with `register-unconfirmed` if the file needs the clerk's trust. It can be repeated. */
export async function restoreVote(
  desk: Desk,
  election: PublishedElection,
  file: Uint8Array,
  key: SigningKey,
  { isTrusted = false, oldKey }: RestoreOptions = {},
): Promise<void> {
  const { election: named, step, sender } = claimsOf(file)
  const isBackup = step === BACKUP_STEP
  const vote = isUuid(named) && (await resolveElection(desk.network!, folderOf(desk, named)))
  if (!vote || vote.voteId !== election.voteId || vote.members.length === 0)
    throw new Refusal('handover-misplaced', say.handoverError.misplaced)

  // The sender may have left since.
  const seated = vote.members.flatMap(({ draftedRegistrars, registrars }) => [
    ...draftedRegistrars,
    ...registrars,
  ])
  const { networkId } = desk.network!.trust
  const wasSeated = oldKey && vote.members.some((member) => wasRegistrarOf(member, oldKey.publicKey))
  const opener = wasSeated ? oldKey : key
  const expected = isBackup ? { step, registrars: [opener.publicKey] } : { step: 'roll', registrars: seated }
  const parts = openHandover(file, { networkId, election: named, ...expected }, opener)

  const registrar = key.publicKey
  await desk.keyring.holding(key, async () => {
    if (isBackup) await restoreBackup(desk, election, parts, opener, key)
    else
      await takeRegisters(desk, election, {
        named,
        parts,
        registrar,
        isTrusted: isTrusted || equalBytes(sender, registrar),
      })
    await recoverTicks(desk, election.voteId)
  })
}
