/**
 * Prevents a person from being on the rolls of two groups. Each group of voters has its own exchange, and the
 * network accepts the groups' rolls at different times. After one roll is accepted, a cheating enrolment
 * server could export a file that moves a person from that group to another.
 */

import { existsSync } from 'node:fs'
import type { Member } from '../../../../client/group/member.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { unique } from '../../../../core/base/lists.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { takesRoll } from '../../../office/acts/roll/checks.ts'
import { nameKey } from '../../../office/importing/voters/names.ts'
import { type RegisterEntry, readRegister } from '../../../office/register/codes/register.ts'
import { storedRegisterPath } from '../../store/election.ts'
import {
  type CountedEvidence,
  findMatchingRolls,
  type MadeRoll,
  registerPath,
} from '../../store/enrolment.ts'
import { listNames } from '../../store/lists.ts'
import type { DeskElection } from '../load-election.ts'
import { liveAmong } from '../members.ts'
import { hasOwnKey } from '../tasks/task.ts'

/** The result of comparing a roll with the rolls of other groups. */
export interface RollOverlap {
  /** The names of people who are also on another group's roll. */
  readonly twice: readonly string[]
  /** Whether this desk lacks the register of another group's roll. */
  readonly isUnknown: boolean
}

/**
 * Returns the exchanges and reserve exchanges of all groups except the one that `roll` belongs to. This
 * includes groups whose voters have a different weight, because a correction to the list of voters can change
 * a person's weight.
 */
export function otherGroups({ snapshot }: DeskElection, roll: MadeRoll): readonly Member[] {
  const { exchanges = [] } = snapshot
  const exchange = exchanges.find(({ uuid }) => uuid === roll.election)
  const stated = exchange && takesRoll(exchange) && exchangeIn(exchange.questions)
  if (!stated) return []
  return exchanges.filter(({ questions }) => {
    const terms = exchangeIn(questions)
    return terms?.weight !== stated.weight || terms.group !== stated.group
  })
}

/**
 * Compares a roll with the rolls of the exchanges in `others`. Besides accepted rolls, this covers pending
 * rolls that this registrar has signed, because a cheating registrar can add the missing signatures at any
 * time.
 */
export async function findOverlap(
  election: DeskElection,
  counted: CountedEvidence,
  roll: MadeRoll,
  others: readonly Member[],
): Promise<RollOverlap> {
  const { folder, snapshot } = election
  const countedOn = async (uuid: string): Promise<readonly RegisterEntry[]> => {
    const made = counted.rolls.find((candidate) => candidate.election === uuid)
    return made === undefined ? [] : readRegister(uuid, registerPath(folder, counted, made))
  }

  const elsewhere = new Set<string>()
  let isUnknown = false
  for (const { uuid, roll: accepted, pendingRolls } of liveAmong(others)) {
    const signed = accepted
      ? [accepted]
      : pendingRolls.filter((pending) => hasOwnKey(snapshot, pending.signers))
    for (const { hash } of signed) {
      const path = storedRegisterPath(folder, hash)
      if (existsSync(path)) {
        // Skip the entries that are still in the other group according to the latest count of the evidence. A
        // count puts each person in only one group. So if such an entry matches a name on `roll`, it belongs
        // to a different person with the same name.
        const unchanged = setOf(await countedOn(uuid), entryText)
        for (const entry of await readRegister(uuid, path))
          if (!unchanged.has(entryText(entry))) elsewhere.add(nameKey(entry.name))
      } else
        isUnknown ||= (await findMatchingRolls(folder, counted, new Map([[uuid, toHex(hash)]]))).length === 0
    }
  }

  const entries = elsewhere.size === 0 ? [] : await countedOn(roll.election)
  // Compare only the names, because a correction to the list of voters can change voter numbers and e-mail
  // addresses.
  const twice = entries.filter(({ name }) => elsewhere.has(nameKey(name)))
  return { twice: listNames(twice), isUnknown }
}

/**
 * Compares each roll that is not accepted yet with the other groups' rolls, using the cached state of the
 * network.
 */
export async function findOverlaps(election: DeskElection, counted: CountedEvidence): Promise<RollOverlap> {
  const overlaps = await Array.fromAsync(counted.rolls, (roll) =>
    findOverlap(election, counted, roll, otherGroups(election, roll)),
  )
  return {
    twice: unique(overlaps.flatMap(({ twice }) => twice)),
    isUnknown: overlaps.some((overlap) => overlap.isUnknown),
  }
}

function entryText({ name, id = '', email = '', credentialOf }: RegisterEntry): string {
  return JSON.stringify([name, id, email, toHex(credentialOf())])
}
