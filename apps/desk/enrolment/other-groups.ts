/**
 * Keeps a person from being on the rolls of two groups, each of which has its own exchange. The groups' rolls
 * are accepted at different times. In between, a cheating enrolment desk could export a file that moves a
 * person to another group.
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

/**
 * Returns the exchanges and reserve exchanges of all other groups. Groups of other weights are included,
 * because a corrected list of voters can change a person's weight.
 */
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
 * Compares a roll with the accepted rolls of `others`, and with their pending rolls that this registrar has
 * signed. A cheating registrar can add the missing signatures to a pending roll at any time.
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
        // Skip entries that the latest count of the evidence still puts in the other group. A count puts each
        // person in only one group, so such an entry can only belong to a namesake of a person on `roll`.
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

/**
 * Compares each roll that is not accepted yet with the other groups' rolls, using the cached state of the
 * network.
 */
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
