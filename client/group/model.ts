/** The model of an election group, derived once from its certified records. A single election is a group of one. */

import { type ElectionStatus, hasEndedWithoutResult } from '../../core/ledger/record/status.ts'
import { contestsIn, type ElectionGroup, type GroupMember, groupOfOne } from '../queries/group.ts'
import type { CertifiedElection } from '../types.ts'
import { type CertifiedMember, memberOf } from './member.ts'

/** A place in a group, with the facts of the election that holds it. */
export interface ModelMember extends GroupMember, CertifiedMember {
  readonly read: CertifiedMember
  readonly corrected: readonly CertifiedMember[]
  readonly looseCopy?: CertifiedMember
  /** The member as it was first drafted. */
  readonly first: CertifiedMember
}

export type MemberSets<M = ModelMember> = readonly (readonly M[])[]

export interface GroupModel<M extends ModelMember = ModelMember> extends ElectionGroup {
  readonly members: readonly M[]
  readonly selected: readonly CertifiedMember[]
  /** The members that people vote on. */
  readonly votes: readonly M[]
  /** The election that the id names, if it stands alone. */
  readonly only: M | undefined
  /** The member that holds the roll of all later ones. A group that has it can get further members. */
  readonly roster: M | undefined
  /** The group's id, if all members take their rolls and codes under it. They are then one vote for a clerk. */
  readonly sharedId: string | undefined
  /** The members that have a result, or can still get one. */
  readonly live: readonly M[]
  /** The member that is furthest behind. Its status, terms and `waitsFor` stand for the group's. */
  readonly slowest: M
  /** The sets of members whose votes add up to one verdict, and are declared together. A roster is in none. */
  readonly contests: MemberSets<M>
  /** Whether the members' votes add up to a single verdict for the group's id, which no member has by itself. */
  readonly addsUp: boolean
  /** All members with their originals. A corrected election comes before its copy. */
  readonly lineage: readonly CertifiedMember[]
}

/** The model of a group that knows more, such as its members' results. */
export type ModelOf<G extends ElectionGroup> = Omit<G, keyof GroupModel> &
  GroupModel<G['members'][number] & ModelMember>

const models = new WeakMap<ElectionGroup, GroupModel>()

/** Returns the model of a group. */
export function modelOf<G extends ElectionGroup>(group: G): ModelOf<G> {
  const model = models.get(group) ?? deriveModel(group)
  models.set(group, model).set(model, model)
  return model as ModelOf<G>
}

function deriveModel(group: ElectionGroup): GroupModel {
  const members = group.members.map((member): ModelMember => {
    const read = memberOf(member.read)
    const corrected = member.corrected.map(memberOf)
    const { looseCopy, ...place } = member
    return {
      ...place,
      ...read,
      read,
      corrected,
      first: corrected[0] ?? read,
      ...(looseCopy && { looseCopy: memberOf(looseCopy) }),
    }
  })
  const placed = { ...group, members, selected: group.selected.map(memberOf) }
  const contests = contestsIn(placed) as MemberSets
  const votes = contests.flat()
  return {
    ...placed,
    votes,
    only: group.kind === 'election' ? members[0] : undefined,
    sharedId: group.kind === 'papers' ? group.id : undefined,
    roster: members.find(({ isVotedOn }) => !isVotedOn),
    live: members.filter((member) => !hasEndedWithoutResult(member)),
    slowest: slowestOf(members),
    contests,
    addsUp: group.kind === 'poll',
    lineage: members.flatMap(({ corrected, read }) => [...corrected, read]),
  }
}

/** How far an election has come in each status. */
export const STATUS_ORDER: Readonly<Record<ElectionStatus, number>> = {
  draft: 0,
  frozen: 1,
  open: 2,
  'on-hold': 3,
  closed: 3,
  sorting: 4,
  decrypting: 5,
  tallied: 6,
  declared: 7,
  cancelled: 8,
  abandoned: 8,
  failed: 8,
}

function slowestOf(members: readonly ModelMember[]): ModelMember {
  const rank = ({ status, ceremony }: ModelMember): number =>
    2 * STATUS_ORDER[status] + Number(ceremony.step === 'done')
  return members.toSorted((a, b) => rank(a) - rank(b) || b.closesAt - a.closesAt)[0]!
}

/** Returns the model of the group that has only this election. */
export function modelOfOne(read: CertifiedElection): GroupModel {
  return modelOf(groupOfOne({ read, corrected: [] }))
}

/** Returns the elections for which the page of one member acts: its poll, a roster's meeting, or else itself. */
export function jointOf(group: GroupModel, member: CertifiedMember): GroupModel {
  return group.addsUp || !member.isVotedOn ? group : modelOfOne(member)
}
