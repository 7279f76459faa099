/** Remembers the dossier that a clerk has just verified, and deletes the desk's own copy of a vote's ballots. */

import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import type { Member } from '../../../client/group/member.ts'
import { unique } from '../../../core/base/lists.ts'
import { memoize } from '../../../core/base/memoize.ts'
import type { VerifiedDossier } from '../../office/acts/disposal/evidence.ts'
import { DOSSIER_FRESH_MS } from '../limits.ts'
import { fileIn } from '../store/files.ts'
import { type Desk, folderOf } from './desk.ts'
import type { NetworkCache } from './network-cache.ts'

/** A verified dossier, with the reason that the clerk has typed beside it. */
export interface CheckedDossier {
  readonly dossier: VerifiedDossier
  readonly reason: string
  readonly time: number
}

/** The checks are only in memory, so that no file can stand in for one. The keys are the ids of pages. */
export const checkedDossiers: (network: NetworkCache) => Map<string, CheckedDossier> = memoize(
  () => new Map(),
)

export function findFreshDossier({ network, now }: Desk, id: string): CheckedDossier | undefined {
  const checked = checkedDossiers(network!).get(id)
  return checked && now < checked.time + DOSSIER_FRESH_MS ? checked : undefined
}

/** Returns the paths of the archives, proofs and pictures in the folders with these ids. */
export function findBallotCopies(desk: Desk, ids: readonly string[]): readonly string[] {
  const names = ['election.bel', 'election.proofs', 'files'] as const
  return unique(ids)
    .flatMap((id) => names.map((name) => fileIn(folderOf(desk, id).path, name)))
    .filter((path) => existsSync(path))
}

export async function deleteBallotCopies(desk: Desk, ids: readonly string[]): Promise<void> {
  for (const path of findBallotCopies(desk, ids)) await rm(path, { recursive: true, force: true })
}

/** Whether the disposal of all these elections has taken effect. */
export function areDisposed(members: readonly Member[]): boolean {
  return members.every(({ isDisposed }) => isDisposed)
}
