/** A corrected copy begins without strikes. The clerk decides whether those of its original still hold. */

import { type Member, originalsOf } from '../../../../client/group/member.ts'
import { objectFrom } from '../../../../core/base/collections.ts'
import { canStrikeVotersOff, hasCountBegun } from '../../../../core/ledger/record/status.ts'
import { namedIn } from '../../../office/acts/strike/standing.ts'
import { uuidsOf } from '../../../office/network/queries/records.ts'
import { type KnownVoter, type PaperFile, paperFileOf, type UnenrolledVoter } from '../../store/paper.ts'
import { type Desk, folderOf } from '../desk.ts'
import { type PublishedElection, readPlace } from '../members.ts'
import { ticked, waitingIn } from './ticks.ts'

/** The paper voters from before a correction, on whom the clerk has not decided. */
export interface UncopiedVoters {
  readonly ticks: readonly KnownVoter[]
  readonly unclear: readonly string[]
  readonly unenrolled: readonly UnenrolledVoter[]
  /** For each copy, the number of voters that any registrar has named in its original. */
  readonly named: Readonly<Record<string, number>>
  /** Whether an earlier copy had paper voters to decide on. A list of its own paper voters may then still come. */
  readonly isRepeated: boolean
}

/** Returns the uuids of the corrected copies that take strikes, or have closed. */
export function copiesAmong(members: readonly Member[]): readonly string[] {
  return uuidsOf(members.filter((one) => one.corrects && (canStrikeVotersOff(one) || hasCountBegun(one))))
}

/** Returns the decisions of a ballot that is for each corrected paper among these. */
export function confirmCopies(members: readonly Member[]): Record<string, 'yes'> {
  return objectFrom(copiesAmong(members), () => 'yes')
}

/** Records in new ticks that their ballots are for the current ballot papers. */
export function votingNow<Voter extends UnenrolledVoter>(
  { members, papers }: PublishedElection,
  voters: readonly Voter[],
): readonly Voter[] {
  const copies = confirmCopies(members)
  return papers ? voters.map((voter) => ({ ...voter, copies })) : voters
}

/** Returns the clerk's answers "No". They also hold for earlier ballots that this desk learns of later. */
export function refusedIn({ copies = [], carried }: PaperFile): readonly (readonly [string, 'no'])[] {
  return copies.filter((uuid) => carried?.[uuid] === undefined).map((uuid) => [uuid, 'no'])
}

/** Records in the ticks for an unclear name that their ballots are as old as the name's list. */
export function dateTicks(
  file: PaperFile,
  name: string,
  voters: readonly KnownVoter[],
): readonly KnownVoter[] {
  const known = Object.entries(file.unclearOn ?? {}).filter(([, names]) => names.includes(name))
  const copies = Object.fromEntries([...refusedIn(file), ...known.map(([uuid]) => [uuid, 'yes'] as const)])
  return voters.map((voter) => ({ ...voter, copies }))
}

/** Returns the voters with a line that says nothing about one of the corrected ballot papers. */
export function undecidedIn(file: PaperFile, members: readonly Member[]): readonly KnownVoter[] {
  const uuids = copiesAmong(members)
  const isOpen = ({ copies }: KnownVoter): boolean => uuids.some((uuid) => !copies?.[uuid])
  return waitingIn({ waiting: [...file.sent, ...file.waiting].filter(isOpen) })
}

/** A corrected ballot paper, followed by its originals, newest first. */
type Lineage = readonly [Member, ...Member[]]

/** Writes the clerk's answer into the undecided lines. "Yes" passes on what holds for a copy's predecessor. */
export function withClerkDecision(
  file: PaperFile,
  lineages: readonly Lineage[],
  stillCount: boolean,
): PaperFile {
  const decide = (line: KnownVoter, isYes: boolean, isSigned = false): KnownVoter => {
    const copies = { ...line.copies }
    for (const [copy, ...originals] of lineages) {
      const inherited = originals.map(({ uuid }) => copies[uuid]).find(Boolean) ?? 'yes'
      const isEarlier = line.copies !== undefined || (isSigned && namedIn(copy) === 0)
      copies[copy.uuid] ??= isYes ? inherited : isEarlier ? 'no' : 'unsure'
    }
    return { ...line, copies }
  }

  // A signed line gains a copy only when the registrar signs it again.
  const sent = file.sent.map((line) => decide(line, false, true))
  const waiting = file.waiting.map((line) => decide(line, stillCount))
  return ticked({ ...file, sent, waiting }, stillCount ? file.sent.map((line) => decide(line, true)) : [])
}

export async function findUncopiedVoters(
  desk: Pick<Desk, 'folder' | 'network'>,
  id: string,
  members: readonly Member[],
): Promise<UncopiedVoters> {
  const read = (uuid: string): Promise<PaperFile> => paperFileOf(folderOf(desk, uuid)).read()
  const ownFile = await read(id)
  const hasSharedTicks = !members.some(({ uuid }) => uuid === id)
  const copies = copiesAmong(members).filter((uuid) => !ownFile.copies?.includes(uuid))

  const named: Record<string, number> = {}
  const earlier: PaperFile[] = []
  let isRepeated = false
  for (const copy of members.filter(({ uuid }) => copies.includes(uuid))) {
    const { uuid } = copy
    const { value: position } = await readPlace(desk.network!, uuid)
    // The voters of a corrected ballot paper are ticked off for its series.
    if (position === undefined || (position.group.sharedId !== undefined) !== hasSharedTicks) continue
    for (const original of originalsOf(copy, position.versions)) {
      const file = hasSharedTicks ? ownFile : await read(original.uuid)
      named[uuid] = Math.max(named[uuid] ?? 0, namedIn(original), file.carried?.[original.uuid] ?? 0)
      earlier.unshift(file)
      if (!file.copies?.includes(original.uuid)) continue
      isRepeated = true
      break
    }
  }

  if (hasSharedTicks) {
    const isEarlier = (name: string) =>
      Object.keys(named).some((copyId) => !ownFile.unclearOn?.[copyId]?.includes(name))
    return {
      ticks: undecidedIn(ownFile, members),
      unclear: ownFile.unclear.filter(isEarlier),
      unenrolled: (ownFile.unenrolled ?? []).filter((voter) =>
        Object.keys(named).some((id) => !voter.copies?.[id]),
      ),
      named,
      isRepeated,
    }
  }

  const ticks = earlier.flatMap((file) => [...file.sent, ...waitingIn(file)])
  const unenrolled = earlier.flatMap((file) => file.unenrolled ?? [])
  return { ticks, unclear: earlier.flatMap((file) => file.unclear), unenrolled, named, isRepeated }
}
