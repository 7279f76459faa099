/** The model of an election group, derived once from its certified records. A single election is a group of one. */

import { contestsIn, type ElectionGroup, type GroupMember } from '../queries/group.ts'
import { type CertifiedMember, memberOf } from './member.ts'
/** A place in a group, with the facts of the election that holds it. */
export interface ModelMember extends GroupMember, CertifiedMember {
  readonly read: CertifiedMember
  readonly corrected: readonly CertifiedMember[]
}

export interface GroupModel extends ElectionGroup {
  readonly members: readonly ModelMember[]
  readonly selected: readonly CertifiedMember[]
  /** The sets of members whose votes add up to one verdict. A roster decides nothing, and is in none. */
  readonly contests: readonly (readonly ModelMember[])[]
  /** All members with their originals. A corrected election comes before its copy. */
  readonly lineage: readonly CertifiedMember[]
}

const models = new WeakMap<ElectionGroup, GroupModel>()

/** Returns the model of a group. */
export function modelOf(group: ElectionGroup): GroupModel {
  const model = models.get(group) ?? deriveModel(group)
  models.set(group, model).set(model, model)
  return model
}

function deriveModel(group: ElectionGroup): GroupModel {
  const members = group.members.map((member): ModelMember => {
    const read = memberOf(member.read)
    return { ...member, ...read, read, corrected: member.corrected.map(memberOf) }
  })
  const placed = { ...group, members, selected: group.selected.map(memberOf) }
  return {
    ...placed,
    contests: contestsIn(placed) as GroupModel['contests'],
    lineage: members.flatMap(({ corrected, read }) => [...corrected, read]),
  }
}
