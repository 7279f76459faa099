/**
 * Keeps a person out of the rolls of two groups. Each group accepts its roll at another time, and a cheating
 * desk can move a person to another group in a later file.
 */
import { equalBytes, toHex } from '../../../core/base/index.ts'
import { exchangeIn } from '../../../core/election/internal.ts'
import type { ElectionRecord } from '../../../core/ledger/index.ts'
import { exists } from '../../../node/home/home.ts'
import { nameKey } from '../../office/voters/names.ts'
import { type Registered, readRegister } from '../../office/voters/register.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import { keptPath } from '../voters/kept-register.ts'
import { type Counted, type MadeRoll, matchingRolls, registerPath } from './counted.ts'

/** The result of comparing a roll with the rolls of other groups. */
export interface Overlap {
  /** The names of people who are also on another group's roll. */
  readonly twice: readonly string[]
  /** Whether this desk lacks the register of another group's roll. */
  readonly isUnknown: boolean
}

/** Returns the exchanges and reserves of all other groups, also of other weights: a list can be corrected. */
export function otherGroups({ situation }: ElectionVisit, roll: MadeRoll): readonly ElectionRecord[] {
  const records = (situation.exchanges ?? []).map(({ record }) => record)
  const own = records.find(({ draft }) => draft.uuid === roll.election)
  const stated = own && exchangeIn(own.draft.questions)
  if (stated === undefined || own?.roll !== undefined || own?.phase === 'abandoned') return []
  return records.filter(({ draft }) => {
    const other = exchangeIn(draft.questions)
    return other?.weight !== stated.weight || other.group !== stated.group
  })
}

/**
 * Compares a roll with the accepted rolls of `others`, and with those that have this registrar's signature: a
 * cheat can complete these at any time.
 */
export async function overlapOf(
  election: ElectionVisit,
  counted: Counted,
  roll: MadeRoll,
  others: readonly ElectionRecord[],
): Promise<Overlap> {
  const { folder, situation } = election
  const isMe = (key: Uint8Array): boolean =>
    situation.registrar !== undefined && equalBytes(key, situation.registrar)
  const countedOn = async (uuid: string): Promise<readonly Registered[]> => {
    const made = counted.rolls.find((one) => one.election === uuid)
    return made === undefined ? [] : readRegister(uuid, registerPath(folder, counted, made))
  }
  const elsewhere = new Set<string>()
  let isUnknown = false
  for (const { draft, phase, roll: accepted, rolls } of others) {
    if (phase === 'abandoned') continue
    for (const { hash } of accepted === undefined
      ? rolls.filter((one) => one.signers.some(isMe))
      : [accepted]) {
      const path = keptPath(folder, hash)
      if (await exists(path)) {
        // One count has each person in one group, so an entry that is still there can only be a namesake's.
        const unchanged = new Set((await countedOn(draft.uuid)).map(entryText))
        for (const one of await readRegister(draft.uuid, path))
          if (!unchanged.has(entryText(one))) elsewhere.add(nameKey(one.name))
      } else {
        const hashes = new Map([[draft.uuid, toHex(hash)]])
        isUnknown ||= (await matchingRolls(folder, counted, hashes)).length === 0
      }
    }
  }
  const own = elsewhere.size === 0 ? [] : await countedOn(roll.election)
  // Only the name is compared, because a corrected list can have other numbers and addresses.
  const twice = own.filter(({ name }) => elsewhere.has(nameKey(name)))
  return { twice: twice.map(({ name }) => name), isUnknown }
}

/** Returns the overlap of all open rolls, using the desk's last reading of the network. */
export async function overlapOfAll(election: ElectionVisit, counted: Counted): Promise<Overlap> {
  const all: Overlap[] = []
  for (const roll of counted.rolls)
    all.push(await overlapOf(election, counted, roll, otherGroups(election, roll)))
  return {
    twice: [...new Set(all.flatMap(({ twice }) => twice))],
    isUnknown: all.some((one) => one.isUnknown),
  }
}

function personText({ name, id = '', email = '' }: Registered): string {
  return JSON.stringify([name, id, email])
}

function entryText(one: Registered): string {
  return personText(one) + toHex(one.credentialOf())
}
