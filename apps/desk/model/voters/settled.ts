/**
 * Decides which voting codes and which list of voters count. That follows from the accepted roll, and for a
 * corrected copy from its original. Reading derives both; before a form is handled, they are written down.
 */

import { originalsOf } from '../../../../client/group/member.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { isDraft } from '../../../../core/ledger/record/status.ts'
import type { ElectionFolder, ElectionProgress } from '../../store/election.ts'
import { isSameKey } from '../../store/keys.ts'
import { lettersForCopy } from '../../store/letters.ts'
import { type Desk, folderOf } from '../desk.ts'
import type { PublishedElection } from '../members.ts'
import { acceptedCodes, settleCodes } from './code-sets.ts'
import { copyVoters, inheritedVoters } from './copy-voters.ts'

interface Settled {
  readonly folder: ElectionFolder
  readonly progress: ElectionProgress
  readonly originalMaker?: Uint8Array | undefined
}

/**
 * Returns an election's folder and progress as the record implies them. Changes files only if it `writes`.
 */
export async function settledFiles(
  desk: Desk,
  election: PublishedElection,
  writes: boolean,
): Promise<Settled> {
  const { folder: stored, acceptedRoll, single, versions } = election
  const settled = await settleForRoll(stored, acceptedRoll, writes)
  const [original] = single && isDraft(single) ? originalsOf(single, versions) : []
  if (original === undefined) return settled

  const originalMaker = single!.registrars.find((key) => isSameKey(key, original.roll?.registrar))
  const paper = original.codesId === original.uuid ? undefined : original.membership
  const earlier = await settleForRoll(
    folderOf(desk, original.codesId),
    original.roll && toHex(original.roll.hash),
    writes,
  )

  if (writes) await copyVoters(earlier.folder, stored, paper)
  const progress = writes ? await stored.progress.read() : settled.progress
  const inherited = progress.voters
    ? undefined
    : await inheritedVoters(earlier.folder, earlier.progress, paper)
  return {
    ...settled,
    originalMaker,
    progress: { ...lettersForCopy(earlier.progress), ...inherited, ...progress },
  }
}

async function settleForRoll(
  folder: ElectionFolder,
  hash: string | undefined,
  writes: boolean,
): Promise<Settled> {
  if (hash === undefined) return { folder, progress: await folder.progress.read() }
  if (writes) await settleCodes(folder, hash)
  return acceptedCodes(folder, hash)
}
