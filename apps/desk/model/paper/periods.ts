/**
 * Dates the paper ballots on a polling station's list. A list does not say when its voters voted, so the clerk
 * says that. Each correction that ruled out earlier paper ballots begins a new period.
 */

import { originalsOf } from '../../../../client/group/member.ts'
import { intersect, sortNumbers, unique } from '../../../../core/base/lists.ts'
import type { KnownVoter, PaperFile, UnenrolledVoter } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import type { DeskElection } from '../load-election.ts'
import { isReadyCopy, loadPaperFileOf, refusedIn, withCopies } from './copies.ts'
import { ticked, withUnenrolled } from './ticks.ts'

/** For each corrected copy, the time from which paper ballots count for it; 0 if all of them count. */
export type CopyStartTimes = Readonly<Record<string, number>>

/** Finds for each copy the last correction that ruled out paper ballots. Its time is that of its draft. */
export async function loadStartTimes(
  desk: Desk,
  election: DeskElection,
  ownFile: PaperFile,
): Promise<CopyStartTimes> {
  const starts: Record<string, number> = {}
  for (const member of election.members) {
    const lineage = [member, ...originalsOf(member, election.versions)]
    // A copy that is not ready inherits later from its predecessor, so the predecessor stands in for it.
    const copy = lineage.find((version) => isReadyCopy(version) || ownFile.copies?.includes(version.uuid))
    if (copy === undefined) continue

    starts[copy.uuid] = 0
    for (const { uuid, draftedAt } of lineage) {
      const file = election.papers ? ownFile : await loadPaperFileOf(desk, uuid)
      if (refusedIn(file)[uuid]) starts[copy.uuid] ||= draftedAt
    }
  }
  return starts
}

/**
 * Returns the starts of the periods from which a list can be, ascending. An earlier period is possible only with
 * several ballot papers, because its ballots still count for the other papers.
 */
export function periodsOf({ papers }: DeskElection, starts: CopyStartTimes): readonly number[] {
  const times = sortNumbers(unique([0, ...Object.values(starts)]))
  return papers ? times : times.slice(-1)
}

/** Whether a name is still unclear on a list from another period than that which begins at `since`. */
export function isOpenElsewhere(
  file: PaperFile,
  name: string,
  starts: CopyStartTimes,
  since: number,
): boolean {
  const differs = ([uuid, start]: readonly [string, number]): boolean =>
    start <= since !== (file.unclearOn?.[uuid] ?? []).includes(name)
  return file.unclear.includes(name) && Object.entries(starts).some(differs)
}

/** Ticks off a list's voters, and notes its unclear names. All voted in the period that begins at `since`. */
export function withList(
  { papers }: DeskElection,
  file: PaperFile,
  {
    voters,
    names,
    unenrolled,
  }: {
    readonly voters: readonly KnownVoter[]
    readonly names: readonly string[]
    readonly unenrolled: readonly UnenrolledVoter[]
  },
  starts: CopyStartTimes,
  since: number,
): PaperFile {
  const unclear = unique([...file.unclear, ...names])
  if (!papers) return withUnenrolled({ ...ticked(file, voters), unclear }, unenrolled)

  const copies = { ...refusedIn(file) }
  const open = new Set(file.unclear)
  const unclearOn = { ...file.unclearOn }
  for (const [uuid, start] of Object.entries(starts)) {
    const counts = start <= since
    copies[uuid] = counts ? 'yes' : 'no'
    // A settled name must not pass its answer on to the same name in a list from another period.
    unclearOn[uuid] = unique([...intersect(unclearOn[uuid] ?? [], open), ...(counts ? names : [])])
  }
  return withUnenrolled(
    { ...ticked(file, withCopies(voters, copies)), unclear, unclearOn },
    withCopies(unenrolled, copies),
  )
}
