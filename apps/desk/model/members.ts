/** Reads the members of an election group that a folder of the desk is about. */

import * as z from 'zod'
import type { CertifiedMember } from '../../../client/group/member.ts'
import { type GroupModel, jointOf } from '../../../client/group/model.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { present } from '../../../core/base/present.ts'
import type { WithStatus } from '../../../core/ledger/record/status.ts'
import { hexSchema } from '../../../node/system/files/json-files.ts'
import { say } from '../../office/base/diagnostics/message.ts'
import { Refusal } from '../../office/base/diagnostics/refusal.ts'
import { type GroupPosition, readPosition } from '../../office/network/queries/members.ts'
import { type PaperGroup, requirePapers } from '../../office/network/queries/papers.ts'
import { canHaveResult } from '../../office/network/queries/records.ts'
import { type GroupSelection, paperMembers, singleMember } from '../../office/network/queries/selection.ts'
import type { ElectionFolder } from '../store/election.ts'
import { electionFile, fileSchema, STRINGS_BY_NAME } from '../store/json-file.ts'
import type { CachedRead, NetworkCache } from './network-cache.ts'

/** An election on the network, with its folder at this desk. */
export interface PublishedElection
  extends GroupSelection<CertifiedMember>,
    Pick<GroupPosition, 'voteId' | 'holderId' | 'versions'> {
  /** The whole group to which the election belongs. */
  readonly group?: GroupModel | undefined
  /** The elections that are released and declared with this id: the whole group, or a group of one. */
  readonly joint?: GroupModel | undefined
  readonly folder: ElectionFolder
  readonly reading: Omit<CachedRead<unknown>, 'value'>
  readonly papers?: (GroupModel & PaperGroup) | undefined
}

/** Reads the group of a folder's id. Ballot papers count as published when all of them are drafted. */
export async function resolveElection(
  network: NetworkCache,
  folder: ElectionFolder,
): Promise<PublishedElection> {
  const { value: position, ...reading } = await readPlace(network, folder.uuid)
  if (position === undefined) {
    const { corrects } = await folder.draft.read()
    const original = corrects === undefined ? undefined : (await readPlace(network, corrects)).value
    return { ...unpublished(folder, reading), voteId: original?.voteId ?? folder.uuid }
  }

  const { read, ...known } = position
  const { group } = position
  if (read !== undefined)
    return { ...known, ...singleMember(read), joint: jointOf(group, read), folder, reading }

  const papers = requirePapers(group)
  const { sets } = await rollSetsFile(folder).read()
  return { ...known, ...paperMembers(group, sets), joint: group, papers, folder, reading }
}

/** Reads the place of an election or of complete ballot papers. The reading has no value for other ids. */
export async function readPlace(network: NetworkCache, id: string): Promise<CachedRead<GroupPosition>> {
  const { value: group, ...reading } = await network.wholeGroup(id)
  if (group === undefined) return reading
  const { value, problem } = await network.combine((source) => readPosition(source, group, id))
  return {
    ...reading,
    ...present({ value, problem }),
  }
}

/** Returns an election that the network does not show. */
export function unpublished(
  folder: ElectionFolder,
  reading: PublishedElection['reading'],
): PublishedElection {
  return {
    ...singleMember<CertifiedMember>(),
    voteId: folder.uuid,
    holderId: folder.uuid,
    versions: [],
    folder,
    reading,
  }
}

/** Leaves out the elections that have ended without a result. */
export function liveAmong<T extends WithStatus>(elections: readonly T[]): T[] {
  return elections.filter(canHaveResult)
}

const ROLL_SETS = fileSchema({
  sets: z.record(hexSchema(32), STRINGS_BY_NAME).default({}),
})

const rollSetsFile = electionFile('rolls.json', ROLL_SETS)

/** Records which rolls belong together. Unless it `replaces`, throws if the roll of all voters has other rolls. */
export async function noteRolls(
  folder: ElectionFolder,
  wholeHash: Uint8Array,
  papers: ReadonlyMap<string, Uint8Array>,
  replaces = false,
): Promise<void> {
  const hashes = [...papers].map(([uuid, hash]) => [uuid, toHex(hash)] as const)
  await rollSetsFile(folder).change((before) => {
    const set = (replaces ? undefined : before.sets[toHex(wholeHash)]) ?? Object.fromEntries(hashes)
    if (hashes.some(([uuid, hash]) => set[uuid] !== hash))
      throw new Refusal('register-unfit', say.connection.otherRolls)
    return { ...before, sets: { ...before.sets, [toHex(wholeHash)]: set } }
  })
}
