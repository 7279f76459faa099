/** A corrected copy begins without strikes. The clerk decides whether those of its original still hold. */

import { type Member, originalsOf } from '../../../../client/group/member.ts'
import { objectFrom } from '../../../../core/base/collections.ts'
import { without } from '../../../../core/base/lists.ts'
import { canStrikeVotersOff, hasCountBegun } from '../../../../core/ledger/record/status.ts'
import { namedIn } from '../../../office/acts/strike/standing.ts'
import { uuidsOf } from '../../../office/network/queries/records.ts'
import type { CopyDecisions } from '../../../office/register/turnout/copy-decisions.ts'
import { type KnownVoter, type PaperFile, paperFileOf, type UnenrolledVoter } from '../../store/paper.ts'
import { type Desk, folderOf } from '../desk.ts'
import { type PublishedElection, readPlace } from '../members.ts'
import { distinctVoters, ticked, waitingIn } from './ticks.ts'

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

/** Reads the `paper.json` in the folder with this id. */
export function loadPaperFileOf(desk: Pick<Desk, 'folder'>, id: string): Promise<PaperFile> {
  return paperFileOf(folderOf(desk, id)).read()
}

/** Whether an election is a corrected copy that takes strikes, or has closed. */
export function isReadyCopy(member: Member): boolean {
  return member.corrects !== undefined && (canStrikeVotersOff(member) || hasCountBegun(member))
}

/** Returns the uuids of the ready copies. */
export function copiesAmong(members: readonly Member[]): readonly string[] {
  return uuidsOf(members.filter(isReadyCopy))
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
  return papers ? withCopies(voters, confirmCopies(members)) : voters
}

/** Gives each line these decisions. */
export function withCopies<Voter>(voters: readonly Voter[], copies: CopyDecisions): readonly Voter[] {
  return voters.map((voter) => ({ ...voter, copies }))
}

/** Returns the clerk's answers "No". They also hold for earlier ballots that this desk learns of later. */
export function refusedIn({ copies = [], carried = {} }: PaperFile): CopyDecisions {
  return objectFrom(without(copies, Object.keys(carried)), () => 'no')
}

/** Adds the clerk's answers "No" to lines, unless a line has its own answer for a copy. */
export function withRefusals(file: PaperFile, lines: readonly KnownVoter[]): readonly KnownVoter[] {
  const refused = refusedIn(file)
  return lines.map((line) => ({ ...line, copies: { ...refused, ...line.copies } }))
}

/** Records in the ticks for an unclear name that their ballots are as old as the name's list. */
export function dateTicks(
  file: PaperFile,
  name: string,
  voters: readonly KnownVoter[],
): readonly KnownVoter[] {
  const copies = { ...refusedIn(file) }
  for (const [uuid, names] of Object.entries(file.unclearOn ?? {}))
    if (names.includes(name)) copies[uuid] = 'yes'
  return withCopies(voters, copies)
}

/** Returns the voters with a line that says nothing about one of the corrected ballot papers. */
export function undecidedIn(file: PaperFile, members: readonly Member[]): readonly KnownVoter[] {
  const uuids = copiesAmong(members)
  return distinctVoters([...file.sent, ...file.waiting].filter((line) => lacksDecision(line, uuids)))
}

function lacksDecision({ copies }: UnenrolledVoter, uuids: readonly string[]): boolean {
  return uuids.some((uuid) => !copies?.[uuid])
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
  const ownFile = await loadPaperFileOf(desk, id)
  const hasSharedTicks = !members.some(({ uuid }) => uuid === id)

  const named: Record<string, number> = {}
  const earlier: PaperFile[] = []
  let isRepeated = false
  for (const copy of members.filter(isReadyCopy)) {
    const { uuid } = copy
    if (ownFile.copies?.includes(uuid)) continue
    const { value: position } = await readPlace(desk.network!, uuid)
    // The voters of a corrected ballot paper are ticked off for its series.
    if (position === undefined || (position.group.sharedId !== undefined) !== hasSharedTicks) continue
    for (const original of originalsOf(copy, position.versions)) {
      const file = hasSharedTicks ? ownFile : await loadPaperFileOf(desk, original.uuid)
      named[uuid] = Math.max(named[uuid] ?? 0, namedIn(original), file.carried?.[original.uuid] ?? 0)
      earlier.unshift(file)
      if (!file.copies?.includes(original.uuid)) continue
      isRepeated = true
      break
    }
  }

  if (hasSharedTicks) {
    const uuids = Object.keys(named)
    return {
      ticks: undecidedIn(ownFile, members),
      unclear: ownFile.unclear.filter((name) =>
        uuids.some((uuid) => !ownFile.unclearOn?.[uuid]?.includes(name)),
      ),
      unenrolled: (ownFile.unenrolled ?? []).filter((voter) => lacksDecision(voter, uuids)),
      named,
      isRepeated,
    }
  }

  const ticks = earlier.flatMap((file) => [...file.sent, ...waitingIn(file)])
  const unenrolled = earlier.flatMap((file) => file.unenrolled ?? [])
  return { ticks, unclear: earlier.flatMap((file) => file.unclear), unenrolled, named, isRepeated }
}
