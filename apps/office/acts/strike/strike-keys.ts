/**
 * Says by which key a registrar strikes off each person of one election: by a credential or, if the roll comes
 * from exchanges, by a ticket. The registers of tickets do not show a voter's credential.
 */

import { dirname, join, resolve } from 'node:path'
import type { Client } from '../../../../client/connection/client.ts'
import type { CertifiedElection } from '../../../../client/types.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { indexBy } from '../../../../core/base/collections.ts'
import { flatMapAsync, unique } from '../../../../core/base/lists.ts'
import { hasResult } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { type ListedPerson, personKey } from '../../importing/voters/directory.ts'
import { fetchExchanges, recordsRead } from '../../network/queries/records.ts'
import { singleRegister } from '../../register/codes/changes/added.ts'
import { tracerOf } from '../../register/codes/compare.ts'
import { canBeExchanged, heldExchanges } from '../../register/codes/fixed-registers.ts'
import { findExisting } from '../../register/codes/forget.ts'
import { type RegisterEntry, readRegisterFile } from '../../register/codes/register.ts'
import { loadVoterRegister, type VoterRegister } from '../../register/codes/voter-register.ts'
import type { RegisteredPaper } from '../../register/rolls/series/people.ts'
import type { StruckKeys } from '../../register/turnout/double-votes.ts'

export interface StrikeKeys extends Pick<VoterRegister, 'people' | 'find' | 'currentCode'> {
  readonly record: ElectionRecord
  readonly kind: keyof StruckKeys
  /** The people, by their first keys in hexadecimal. */
  readonly owners: ReadonlyMap<string, ListedPerson>
  /** Whether the files have a line for each key of the roll. */
  readonly isWhole: boolean
  /** The files that were read, each with its election or exchange. */
  readonly registers: readonly RegisteredPaper[]
}

/** The names of a register of tickets in the folder of an exchange. */
const TICKET_REGISTERS = ['register.csv', 'register.xlsx', 'reserve-register.csv']

/** Returns the exchanges from which an election's roll comes; none if a register has its credentials. */
export async function fetchRollExchanges(
  client: Client,
  { draft, roll }: ElectionRecord,
  rollSize: number = roll?.voters ?? 0,
): Promise<readonly CertifiedElection[]> {
  const exchanges = await fetchExchanges(client, draft.uuid)
  const held = heldExchanges(exchanges).filter(hasResult)
  if (!canBeExchanged(held, rollSize)) return []
  return exchanges.flatMap(({ read }) => (held.includes(read.record) ? read : []))
}

/**
 * Loads an election's register. After exchanges, `path` is the register of one of them. The others are among
 * `others`, or in the folders beside that of `path`. Fails with `register-unfit` unless they have all tickets.
 */
export async function loadStrikeKeys(
  client: Client,
  record: ElectionRecord,
  path: string,
  others: readonly string[] = [],
  rollSize?: number,
): Promise<StrikeKeys> {
  const { uuid } = record.draft
  const exchanges = await fetchRollExchanges(client, record, rollSize)
  if (exchanges.length === 0) return loadCredentials(client, record, unique([path, ...others]), rollSize)

  const beside = await flatMapAsync(recordsRead(await fetchExchanges(client, uuid)), ({ draft }) =>
    findExisting(join(dirname(dirname(resolve(path))), draft.uuid), TICKET_REGISTERS),
  )
  const files = unique([path, ...others, ...beside])
  const registers: RegisteredPaper[] = []
  let people: readonly RegisterEntry[] = []
  for (const read of exchanges) {
    const { uuid: exchange } = read.record.draft
    const count = read.record.roll!.voters
    const lines = new Map<string, RegisterEntry>()
    for (const register of files) {
      if (lines.size >= count) break
      const own = (await readRegisterFile(exchange, register)).people
      if (!(await beginsOnRoll(client, exchange, own))) continue
      for (const line of own) lines.set(toHex(line.credentialOf()), line)
      registers.push({ read, register })
    }
    // A missing line would look like a voter who has not enrolled.
    if (lines.size !== count)
      throw new Refusal(
        'register-unfit',
        say.striking.ticketsMissing({ election: uuid, count, exchange, path, found: lines.size }),
        'give-other-register',
        { election: exchange },
      )
    people = [...people, ...lines.values()]
  }
  if (!registers.some(({ register }) => register === path))
    throw new Refusal('register-unfit', say.striking.noTickets({ path, election: uuid }))

  const find = tracerOf(people)
  const owners = indexBy(people, (person) => toHex(person.credentialOf()))
  const currentCode: StrikeKeys['currentCode'] = (person) => find(person)?.credentialOf()
  return { record, kind: 'tickets', people, find, currentCode, owners, isWhole: true, registers }
}

/** Whether the first person of a register is on an election's roll. */
async function beginsOnRoll(
  client: Client,
  uuid: string,
  [first]: readonly RegisterEntry[],
): Promise<boolean> {
  return first !== undefined && (await client.voter(uuid, first.credentialOf())).isOnRoll
}

/** Reads the first file, and further ones until the roll is full. Voters who make their own credentials have one each. */
async function loadCredentials(
  client: Client,
  record: ElectionRecord,
  files: readonly string[],
  rollSize: number = record.roll?.voters ?? 0,
): Promise<StrikeKeys> {
  const { uuid } = record.draft
  const parts: VoterRegister[] = []
  let lines = 0
  for (const file of files) {
    const part = await loadVoterRegister(singleRegister(record, file))
    if (parts.length > 0 && record.roll && !(await beginsOnRoll(client, uuid, part.people))) continue
    parts.push(part)
    lines += part.people.length - part.added.length + part.spares.length
    if (lines >= rollSize) break
  }

  const read = await client.election(uuid)
  const people = parts.flatMap((part) => part.people)
  const partOf = new Map(parts.flatMap((part) => part.people.map((person) => [personKey(person), part])))
  return {
    record,
    kind: 'credentials',
    people,
    find: parts.length > 1 ? tracerOf(people) : parts[0]!.find,
    currentCode: (person) => partOf.get(personKey(person))?.currentCode(person),
    owners: new Map(parts.flatMap(({ elections }) => [...elections[0]!.owners])),
    isWhole: lines >= rollSize,
    registers: parts.map(({ registers }) => ({ read, register: registers.all })),
  }
}
