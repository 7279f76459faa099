/** Joins the rolls of elections that share their voting codes, so that registrars see one roll for all of them. */

import type { Member } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { concatAll, equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { collect } from '../../../../core/base/lists.ts'
import { sha256Hex } from '../../../../core/crypto/hash.ts'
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

export interface JoinedRolls {
  /** The accepted roll, or else those that wait for signatures. */
  readonly rolls: readonly SignedRoll[]
  /** The hash of the accepted roll. */
  readonly acceptedRoll: string | undefined
}

/** For the hash of each roll of all voters, the hashes of the papers' rolls by uuid. */
export type RollSets = Readonly<Record<string, Readonly<Record<string, string>>>>

/** Returns the rolls of one election. */
export function rollsOfMember(member: Member | undefined): JoinedRolls {
  const { roll, pendingRolls = [] } = member ?? {}
  return { rolls: (roll ? [roll] : pendingRolls).map(signedRoll), acceptedRoll: roll && toHex(roll.hash) }
}

/** Joins each registrar's rolls. They are complete, signed or accepted only if they are so on every paper. */
export function joinRolls(group: GroupModel, sets: RollSets): JoinedRolls {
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
