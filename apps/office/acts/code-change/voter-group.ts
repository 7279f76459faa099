/** Finds the elections whose voters change together, their registers, and one voter in them. */

import type { Client } from '../../../../client/connection/client.ts'
import { type GroupModel, modelOf } from '../../../../client/group/model.ts'
import { currentRecords, type ElectionGroup } from '../../../../client/queries/group.ts'
import { canElectionBeCopied } from '../../../../core/ledger/changes/copy.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { type ListedPerson, PersonDirectory } from '../../importing/voters/directory.ts'
import { fetchCodeGroup, requirePapers } from '../../network/queries/papers.ts'
import { type PapersRegisters, withGroupRegisters } from '../../register/rolls/series/people.ts'

/** Reads the elections whose voters change together. Fails if further elections have the same codes. */
export async function fetchVoterGroup(client: Client, id: string): Promise<GroupModel> {
  const group = await fetchCodeGroup(client, id)
  const { uuid, codesId, membership } = group.slowest
  if (group.sharedId || codesId === uuid) return group
  throw new Refusal('usage', say.striking.sharedCodes, 'give-group', { id: membership!.id })
}

/** Runs `use` with the registers of a plain election, of a meeting's roster, or of all ballot papers. */
export async function withRegistersOf<T>(
  client: Client,
  group: GroupModel,
  files: readonly string[],
  use: (registers: PapersRegisters) => Promise<T>,
): Promise<T> {
  if (group.sharedId) return withGroupRegisters(client, requirePapers(group), files, use)

  const [register, ...others] = files
  if (register === undefined || others.length > 0) throw new Refusal('usage', say.striking.oneRegister)
  return use({ all: register, papers: group.selected.map((read) => ({ read, register })) })
}

/** Finds a voter by name, number or e-mail address. Fails unless exactly one fits. */
export function findVoter<T extends ListedPerson>(people: readonly T[], name: string): T {
  const match = new PersonDirectory(people).find({ name })
  if (typeof match === 'object') return match
  throw new Refusal('voters-unknown', say.striking.whichVoter({ name, isUnknown: match === undefined }))
}

/**
 * Returns a warning for each ballot paper that has ended and can still get a corrected copy. That copy takes
 * over the replacements and removals that are made before its codes, but no added voters.
 */
export function endedPaperWarnings(group: ElectionGroup): readonly TranslatableMessage[] {
  const ended = modelOf(group).sharedId ? currentRecords(group).filter(canElectionBeCopied) : []
  return ended.map(({ draft }) => say.spares.missed({ paper: draft.name }))
}
