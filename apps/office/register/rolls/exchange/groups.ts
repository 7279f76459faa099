/**
 * Checks that no person has tickets in two groups, by comparing the ticket holders of one exchange with those
 * of the election's other exchanges. An exchange and its reserve count as one group.
 *
 * The ticket holders of another exchange come from its register, if the registrar supplies it. They can also
 * come from notes that were saved when this registrar signed that exchange's roll. The notes are in the
 * folder `KEY.people`, where KEY is the path to the registrar's key:
 * - For each signed roll, one file lists an HMAC of each person, keyed with the registrar's private key. A
 *   second file lists the tickets, and a third an HMAC of each name, in the order of the first.
 * - The file `compared` has a line for each set of rolls that this registrar compared without finding a
 *   person twice.
 *
 * An exchange counts as compared only once its roll is accepted, because until then the roll can still be
 * replaced.
 */

import { createHmac } from 'node:crypto'
import { join } from 'node:path'
import type { Client } from '../../../../../client/connection/client.ts'
import type { CertifiedExchange } from '../../../../../client/queries/exchanges.ts'
import { equalBytes, toHex } from '../../../../../core/base/bytes.ts'
import { indexBy } from '../../../../../core/base/collections.ts'
import { collect, countDistinct, unique } from '../../../../../core/base/lists.ts'
import {
  type ExchangeTerms,
  exchangeIn,
  groupOf,
  isReserveOf,
} from '../../../../../core/election/exchange/exchange.ts'
import type { RollEntry } from '../../../../../core/election/types.ts'
import { hasEndedWithoutResult, hasResult } from '../../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../../core/ledger/types.ts'
import { pathExists } from '../../../../../node/home/home.ts'
import { say, type TranslatableMessage, warn } from '../../../base/diagnostics/message.ts'
import { Refusal } from '../../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../../base/diagnostics/reporter.ts'
import { changeFile } from '../../../base/files/change-file.ts'
import {
  loadLinesIfAny,
  makePrivateDirectory,
  readText,
  replaceFile,
} from '../../../base/files/read-write.ts'
import { ROLL_BYTES_MAX } from '../../../base/limits.ts'
import { includesBytes } from '../../../base/lists.ts'
import { type ListedPerson, personKey } from '../../../importing/voters/directory.ts'
import type { ListedVoter } from '../../../importing/voters/voter-list.ts'
import { fetchExchanges } from '../../../network/queries/records.ts'
import type { SigningKey } from '../../../network/session.ts'
import { comparePeople, finderOf, labelOf, quotedNames } from '../../codes/compare.ts'
import { byCredential } from '../../codes/credentials.ts'
import { canNote } from '../../codes/fixed-registers.ts'
import type { RegisterEntry } from '../../codes/register.ts'
import { rollHash } from './credentials.ts'

/** The registrar who is signing a roll. `key` is the path of the private key. */
export interface RollSigner {
  readonly key: string
  readonly signingKey: SigningKey
}

/** The people on the registrar's list of voters who have a ticket for an exchange. */
export interface TicketHolders {
  readonly uuid: string
  /** The hash of the exchange's roll. */
  readonly hash: Uint8Array
  readonly exchange: ExchangeTerms
  readonly people: readonly ListedVoter[]
  /** The tickets of the roll in hexadecimal. */
  readonly tickets: readonly string[]
}

type Register = readonly RegisterEntry[]

/**
 * Given an exchange, returns the other exchanges of the same election. Returns an empty list if the record is
 * not an exchange.
 */
export async function otherExchanges(
  client: Client,
  { draft }: ElectionRecord,
): Promise<readonly CertifiedExchange[]> {
  const stated = exchangeIn(draft.questions)
  if (stated === undefined) return []
  const exchanges = await fetchExchanges(client, stated.election)
  return exchanges.filter((exchange) => uuidOf(exchange) !== draft.uuid)
}

/**
 * Returns the hash of the accepted roll. If no roll is accepted yet, returns the hashes of all rolls that
 * could still be accepted.
 */
export function hashesOf({ roll, rolls }: ElectionRecord): readonly Uint8Array[] {
  return (roll === undefined ? rolls : [roll]).map(({ hash }) => hash)
}

/** Returns the roll that has exactly the tickets of a register. */
export function rollOfRegister(register: Register): { entries: readonly RollEntry[]; hash: Uint8Array } {
  const entries = register
    .map((person) => ({ credential: person.credentialOf(), weight: 1n }))
    .sort(byCredential)
  return { entries, hash: rollHash({ entries, isWeighted: false }) }
}

/** Whether the exchange has an accepted roll, or this registrar has signed the roll with this `hash`. */
function isVouched(
  { roll, rolls }: ElectionRecord,
  hash: Uint8Array,
  signer: RollSigner | undefined,
): boolean {
  const own = signer?.signingKey.publicKey
  return (
    roll !== undefined ||
    rolls.some((waiting) => own && equalBytes(waiting.hash, hash) && includesBytes(waiting.signers, own))
  )
}

/**
 * Sorts registers by the roll that they belong to. `own` holds the registers of this roll, and `given` holds
 * the ticket holders from the registers of other exchanges.
 *
 * A register belongs to another exchange if it has exactly the tickets on that exchange's roll. Such a match
 * can mislead, because a single registrar can publish a copy of any roll in another exchange. A match with
 * such a copy is ignored, and {@link requireOneGroupEach} then warns that the other exchange was not
 * compared.
 */
export function splitRegisters(
  registers: readonly Register[],
  ownHash: Uint8Array,
  others: readonly CertifiedExchange[],
  list: readonly ListedVoter[],
  signer?: RollSigner,
): { readonly own: readonly Register[]; readonly given: readonly TicketHolders[] } {
  if (others.length === 0 || registers.length === 1) return { own: registers, given: [] }

  const own: Register[] = []
  const given: TicketHolders[] = []
  const find = finderOf(list)
  for (const register of registers) {
    const { entries, hash } = rollOfRegister(register)
    const tickets = entries.map(({ credential }) => credential)
    const owners = others.filter(({ read }) => includesBytes(hashesOf(read.record), hash))
    if (owners.length === 0 || equalBytes(hash, ownHash)) own.push(register)

    const hasWeight = ({ weight }: ExchangeTerms): boolean =>
      register.every((person) => find(person)?.weight === weight)
    const isPlanted = (exchange: ExchangeTerms): boolean =>
      equalBytes(hash, ownHash) ||
      tickets.some((ticket) => groupOf(ticket, exchange.groups) !== exchange.group) ||
      (!hasWeight(exchange) && owners.some(hasWeight))
    for (const exchange of owners) {
      if (!isVouched(exchange.read.record, hash, signer) && isPlanted(exchange)) continue
      const { voters: people } = comparePeople(entries, register, list, exchange)
      given.push({
        uuid: uuidOf(exchange),
        hash,
        exchange,
        people,
        tickets: tickets.map(toHex),
      })
    }
  }

  return { own, given }
}

const uuidOf = ({ read }: CertifiedExchange): string => read.record.draft.uuid

const groupKey = ({ weight, group }: ExchangeTerms): string => `${weight} ${group}`

const rollName = (uuid: string, hash: Uint8Array): string => `${uuid}-${toHex(hash)}`

function notePath({ key }: RollSigner, uuid: string, hash: Uint8Array): string {
  return join(`${key}.people`, rollName(uuid, hash))
}

/** Whether the exchange has an accepted roll whose `rollName` is in `names`. */
function isAmong({ read: { record } }: CertifiedExchange, names: readonly string[]): boolean {
  return record.roll !== undefined && names.includes(rollName(record.draft.uuid, record.roll.hash))
}

const comparedPath = (key: string): string => join(`${key}.people`, 'compared')

function loadLines(path: string): Promise<readonly string[]> {
  return loadLinesIfAny(path, ROLL_BYTES_MAX)
}

function computeMark({ signingKey }: RollSigner, { election }: ExchangeTerms, voter: ListedPerson): string {
  const text = `psephos/ticket-holder\n${election}\n${personKey(voter)}`
  return createHmac('sha256', signingKey.privateKey).update(text).digest().toString('base64url', 0, 15)
}

/**
 * Saves notes about this roll's ticket holders, and the names of the `compared` rolls, beside the registrar's
 * key. Does nothing if the key's folder is read-only.
 */
export async function noteHolders(
  signer: RollSigner,
  { uuid, hash, exchange, people, tickets }: TicketHolders,
  compared: readonly string[],
): Promise<void> {
  if (!(await canNote(signer.key))) return

  await makePrivateDirectory(`${signer.key}.people`)
  const names = new Map(people.map((voter) => [computeMark(signer, exchange, voter), voter.name]))
  const marks = [...names.keys()].sort()
  const nameMarks = marks.map((mark) => computeMark(signer, exchange, { name: names.get(mark)! }))
  const note = notePath(signer, uuid, hash)
  await replaceFile(`${note}.names`, nameMarks.join('\n'), 0o600)
  await replaceFile(note, marks.join('\n'), 0o600)
  await replaceFile(`${note}.tickets`, tickets.join('\n'), 0o600)
  if (compared.length < 2) return
  const path = comparedPath(signer.key)
  await changeFile(path, async () => unique([...(await loadLines(path)), compared.join(' ')]).join('\n'))
}

/**
 * Reads the ticket holders of these exchanges from the registrar's saved notes. `isWhole` is false if a
 * holder in the notes is no longer on the list of voters. A correction can have changed that holder's number
 * or address, so a namesake among the `own` holders is then taken for the same person, as at the desk.
 */
async function loadNotedHolders(
  signer: RollSigner,
  others: readonly CertifiedExchange[],
  list: readonly ListedVoter[],
  own: readonly ListedVoter[],
): Promise<readonly (TicketHolders & { readonly isWhole: boolean })[]> {
  const noted = []
  let voters: ReadonlyMap<string, ListedVoter> | undefined
  for (const exchange of others)
    for (const hash of hashesOf(exchange.read.record)) {
      const uuid = uuidOf(exchange)
      const path = notePath(signer, uuid, hash)
      if (!(await pathExists(path))) continue

      voters ??= indexBy(list, (voter) => computeMark(signer, exchange, voter))
      const marks = (await readText(path, ROLL_BYTES_MAX)).split('\n')
      const people = collect(marks, (mark) => voters?.get(mark))
      const lost = new Set((await loadLines(`${path}.names`)).filter((_, i) => !voters?.has(marks[i]!)))
      const changed = own.filter(
        ({ name }) => lost.size > 0 && lost.has(computeMark(signer, exchange, { name })),
      )
      const tickets = await loadLines(`${path}.tickets`)
      const isWhole = people.length === marks.length
      noted.push({ uuid, hash, exchange, people: [...people, ...changed], tickets, isWhole })
    }
  return noted
}

/** The data needed to compare a roll's ticket holders with those of other groups. */
export interface OtherGroups {
  readonly others: readonly CertifiedExchange[]
  /** The ticket holders of other exchanges, from the registers that the registrar supplied. */
  readonly given: readonly TicketHolders[]
  readonly list: readonly ListedVoter[]
  readonly signer: RollSigner | undefined
  /** If true, a person in two groups causes a warning instead of an error. */
  readonly despiteExchange: boolean | undefined
}

/**
 * Fails if a person or a ticket is in two groups. Warns about each exchange whose ticket holders could not be
 * compared. Returns the names of the compared rolls, or an empty list if a duplicate was found and
 * `despiteExchange` is set.
 */
export async function requireOneGroupEach(
  own: TicketHolders,
  { others, given, list, signer, despiteExchange }: OtherGroups,
  reporter: Pick<Reporter, 'warn'>,
): Promise<readonly string[]> {
  const isUnused = (exchange: CertifiedExchange): boolean =>
    hasEndedWithoutResult(exchange.read.record) ||
    others.some((first) => isReserveOf(exchange, first) && hasResult(first.read.record))
  const rivals = others.filter(
    (exchange) => groupKey(exchange) !== groupKey(own.exchange) && !isUnused(exchange),
  )
  const uuids = rivals.map(uuidOf)

  const noted = signer ? await loadNotedHolders(signer, rivals, list, own.people) : []
  const whole = [own, ...given.filter(({ uuid }) => uuids.includes(uuid))]
  const all = [...whole, ...noted]
  const twice = twiceText(all) ?? sharedText(all)
  if (twice !== undefined && !despiteExchange)
    throw new Refusal('people-differ', say.exchanges.doNotSign({ fault: twice }), 'despite-exchange')
  if (twice !== undefined) warn(reporter, (texts) => `${twice(texts)}.`)

  whole.push(...noted.filter(({ isWhole }) => isWhole))
  const compared = whole.map(({ uuid, hash }) => rollName(uuid, hash))
  // A reserve gets its roll only when it is needed, and that roll is compared then.
  const unknown = rivals
    .filter(({ isReserve, read }) => !isReserve || hashesOf(read.record).length > 0)
    .filter((exchange) => !isAmong(exchange, compared))
    .map(uuidOf)
  if (unknown.length > 0)
    warn(
      reporter,
      say.otherExchanges({ count: unknown.length, exchanges: quotedNames(unknown) }),
      'compare-exchanges',
    )
  return twice === undefined ? compared : []
}

/**
 * Warns if the registrar is signing an election's roll without having compared the ticket holders of all its
 * exchanges.
 */
export async function warnOfUncomparedGroups(
  client: Client,
  uuid: string,
  key: string,
  reporter: Pick<Reporter, 'warn'>,
): Promise<void> {
  const exchanges = await fetchExchanges(client, uuid)
  const held = exchanges.filter(({ read }) => hasResult(read.record))
  if (countDistinct(held, groupKey) < 2) return

  const lines = await loadLines(comparedPath(key))
  if (lines.some((line) => held.every((exchange) => isAmong(exchange, line.split(' '))))) return
  warn(reporter, say.uncomparedGroups({ exchanges: held.map(uuidOf) }), 'compare-groups')
}

/** Returns a message that names the people who have tickets in two groups; undefined if there are none. */
function twiceText(holderSets: readonly TicketHolders[]): TranslatableMessage | undefined {
  const first = new Map<string, TicketHolders>()
  const names = new Set<string>()
  const uuids = new Set<string>()
  for (const holders of holderSets)
    for (const voter of holders.people) {
      const earlier = first.getOrInsert(personKey(voter), holders)
      if (groupKey(earlier.exchange) === groupKey(holders.exchange)) continue
      names.add(labelOf(voter))
      uuids.add(earlier.uuid).add(holders.uuid)
    }

  if (names.size === 0) return undefined
  return say.exchanges.twoGroups({
    count: names.size,
    exchanges: quotedNames([...uuids]),
    names: quotedNames([...names]),
  })
}

/**
 * Returns a message that names a ticket that is in two groups; undefined if there is none. Striking off such
 * a ticket would affect the voter in the first group, even if the registrars meant the voter in the second
 * group.
 */
function sharedText(holderSets: readonly TicketHolders[]): TranslatableMessage | undefined {
  const first = new Map<string, TicketHolders>()
  for (const holders of holderSets)
    for (const ticket of holders.tickets) {
      const earlier = first.getOrInsert(ticket, holders)
      if (groupKey(earlier.exchange) !== groupKey(holders.exchange))
        return say.exchanges.sharedTicket({ ticket, exchanges: quotedNames([earlier.uuid, holders.uuid]) })
    }
  return undefined
}
