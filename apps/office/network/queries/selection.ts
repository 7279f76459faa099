/** Selects the members that a clerk handles as one, and joins their rolls, so that registrars see one for all. */

import {
  type CertifiedMember,
  type Member,
  type MemberWithCeremony,
  memberOf,
} from '../../../../client/group/member.ts'
import { type GroupModel, modelOf } from '../../../../client/group/model.ts'
import type { ElectionGroup } from '../../../../client/queries/group.ts'
import { concatAll, equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { collect } from '../../../../core/base/lists.ts'
import { sha256Hex } from '../../../../core/crypto/hash.ts'
import type { ElectionWithCeremony } from '../../../../core/ledger/types.ts'
import { includesBytes } from '../../base/lists.ts'
import { canHaveResult } from './records.ts'
/** A roll that registrars sign. For ballot papers, it stands for one roll of each paper. */
export interface SignedRoll {
  /** In hexadecimal. For ballot papers, the hash of the roll of all voters, if that roll is known. */
  readonly hash: string
  readonly publisher: Uint8Array
  readonly isComplete: boolean
  readonly signers: readonly Uint8Array[]
}

interface JoinedRolls {
  /** The accepted roll, or else those that wait for signatures. */
  readonly rolls: readonly SignedRoll[]
  /** The hash of the accepted roll. */
  readonly acceptedRoll: string | undefined
}

/** The members that a clerk handles as one: all ballot papers, or one election. A meeting goes by its roster. */
export interface GroupSelection<E = MemberWithCeremony> extends JoinedRolls {
  readonly kind: 'election' | 'papers' | 'meeting'
  /** The ballot papers, or a list of the one election. Empty until the network shows them. */
  readonly members: readonly E[]
  /** The member that is furthest behind. Its uuid, name, roll and counts are only its own. */
  readonly slowest: E | undefined
  /** The election with exactly this id. Ballot papers have no common election, and so no common result. */
  readonly single: E | undefined
}

/** For the hash of each roll of all voters, the hashes of the papers' rolls by uuid. */
export type RollSets = Readonly<Record<string, Readonly<Record<string, string>>>>

/** Selects one election, or none. */
export function singleMember<E extends ElectionWithCeremony>(read?: E): GroupSelection<E & Member> {
  const single = read && memberOf(read)
  const kind = single?.isVotedOn === false ? 'meeting' : 'election'
  const { roll, pendingRolls = [] } = single ?? {}
  return {
    kind,
    members: single ? [single] : [],
    slowest: single,
    single,
    rolls: (roll ? [roll] : pendingRolls).map(signedRoll),
    acceptedRoll: roll && toHex(roll.hash),
  }
}

/** Selects all ballot papers of a series. */
export function paperMembers(papers: ElectionGroup, sets: RollSets): GroupSelection<CertifiedMember> {
  const group = modelOf(papers)
  return {
    kind: 'papers',
    members: group.members.map(({ read }) => read),
    slowest: group.slowest.read,
    single: undefined,
    ...joinRolls(group, sets),
  }
}

/** Joins each registrar's rolls. They are complete, signed or accepted only if they are so on every paper. */
function joinRolls(group: GroupModel, sets: RollSets): JoinedRolls {
  // A corrected copy has a roll of its own.
  const firsts = group.members.map(({ first }) => first)
  const papers: readonly Member[] =
    [firsts.filter(canHaveResult), firsts.filter(({ roll }) => roll)].find(({ length }) => length > 0) ??
    group.members
  const { registrars, roll: firstRoll } = papers[0]!
  const pendingOf = ({ pendingRolls }: Member, key: Uint8Array) =>
    pendingRolls.find((roll) => equalBytes(roll.registrar, key))

  const join = (publisher: Uint8Array): SignedRoll => {
    const rolls = papers.map((paper) => paper.roll ?? pendingOf(paper, publisher))
    const fits = (hash: string): boolean =>
      rolls.every((roll, i) => roll === undefined || sets[hash]![papers[i]!.uuid] === toHex(roll.hash))
    return {
      hash: Object.keys(sets).find(fits) ?? sha256Hex(concatAll(collect(rolls, (roll) => roll?.hash))),
      publisher,
      isComplete: rolls.every((roll) => roll && signedRoll(roll).isComplete),
      signers: registrars.filter((key) => rolls.every((roll) => roll && includesBytes(roll.signers, key))),
    }
  }

  const accepted = papers.every(({ roll }) => roll) ? join(firstRoll!.registrar) : undefined
  const publishers = registrars.filter((key) => papers.some((paper) => pendingOf(paper, key)))
  return { rolls: accepted ? [accepted] : publishers.map(join), acceptedRoll: accepted?.hash }
}

function signedRoll(roll: NonNullable<Member['roll']> | Member['pendingRolls'][number]): SignedRoll {
  const isComplete = !('received' in roll) || roll.received === roll.chunks
  return { hash: toHex(roll.hash), publisher: roll.registrar, isComplete, signers: roll.signers }
}
