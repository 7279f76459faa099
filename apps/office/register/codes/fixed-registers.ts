/**
 * Remembers which register a registrar used when signing a roll on the command line, so that the same
 * register is used later to strike off paper voters. Otherwise, someone could supply a different register
 * that pairs a paper voter's name with another voter's credential.
 *
 * This information is saved in the file `KEY.registers`, where KEY is the path of the registrar's key. Each
 * line has an election's uuid, the roll's hash and a register's fingerprint. The fingerprint is an HMAC made
 * with the registrar's key, so the file reveals nothing about voters.
 */

import { createHmac } from 'node:crypto'
import { access, constants, stat } from 'node:fs/promises'
import { dirname } from 'node:path'
import { toHex } from '../../../../core/base/bytes.ts'
import { setOf, sumOf } from '../../../../core/base/collections.ts'
import { includesAll } from '../../../../core/base/lists.ts'
import { type ExchangeTerms, isReserveOf } from '../../../../core/election/exchange/exchange.ts'
import { hasResult, isUpcoming, type WithStatus } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say, warn } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { changeFile } from '../../base/files/change-file.ts'
import { loadLinesIfAny } from '../../base/files/read-write.ts'
import { ROLL_BYTES_MAX } from '../../base/limits.ts'
import { personKey } from '../../importing/voters/directory.ts'
import { canHaveResult, recordsRead } from '../../network/queries/records.ts'
import type { SigningKey } from '../../network/session.ts'
import type { RegisterEntry } from './register.ts'

/**
 * Whether the file `KEY.registers` can be written in the folder of a registrar's key. Keys are often on
 * read-only media. A folder without write permission counts as read-only even for root.
 */
export function canNote(key: string): Promise<boolean> {
  return Promise.all([stat(dirname(key)), access(dirname(key), constants.W_OK)]).then(
    ([{ mode }]) => (mode & 0o222) !== 0,
    () => false,
  )
}

/**
 * Returns a register's fingerprint. The fingerprint stays the same if a spreadsheet program sorts the
 * register or saves it in another format.
 */
export function fingerprintOf(register: readonly RegisterEntry[], { privateKey }: SigningKey): string {
  const lineAt = (i: number): string => `${toHex(register[i]!.credentialOf())}\n${personKey(register[i]!)}\n`
  // The first bytes of the credentials nearly always decide the order, so the lines need not be in memory at once.
  const starts = register.map((person) =>
    person.credentialOf().reduce((sum, byte, i) => (i < 6 ? 256 * sum + byte : sum), 0),
  )
  const order = starts
    .map((_, i) => i)
    .sort((a, b) => starts[a]! - starts[b]! || (lineAt(a) < lineAt(b) ? -1 : 1))

  const hmac = createHmac('sha256', privateKey).update('psephos/register-fingerprint\n')
  for (const i of order) hmac.update(lineAt(i))
  return hmac.digest('hex')
}

async function loadNotes(key: string): Promise<readonly string[]> {
  return loadLinesIfAny(`${key}.registers`, ROLL_BYTES_MAX)
}

/**
 * Saves the fingerprints of a roll's registers, or warns if they cannot be saved. Fails if different
 * fingerprints are already saved for this roll. `key` is the path of the registrar's key.
 */
export async function fixRegisters(
  key: string,
  record: ElectionRecord,
  rollHash: Uint8Array,
  fingerprints: readonly string[],
  reporter: Pick<Reporter, 'warn'>,
): Promise<void> {
  const roll = `${record.draft.uuid} ${toHex(rollHash)} `
  const added = fingerprints.map((fingerprint) => `${roll}${fingerprint}`)
  const withAdded = async (): Promise<string | undefined> => {
    const notes = await loadNotes(key)
    const first = new Set(notes.filter((note) => note.startsWith(roll)))
    if (includesAll(first, added)) return undefined
    if (first.size > 0) throw new Refusal('register-differs', say.register.firstStays)
    return `${[...notes, ...added].join('\n')}\n`
  }

  const file = `${key}.registers`
  // If the first strike were the deadline, one registrar could strike early, and so keep the others from saving.
  const isLate = !isUpcoming(record)
  if (!isLate && (await canNote(key))) await changeFile(file, withAdded)
  else if ((await withAdded()) !== undefined) warn(reporter, say.registerNotNoted({ isLate, file }))
}

/**
 * Returns one exchange for each group of voters: the first exchange, or the reserve exchange if the first was
 * abandoned. Unused exchanges are left out, because their registers could list the same voters with different
 * tickets.
 */
export function heldExchanges<T extends WithStatus>(
  exchanges: readonly (ExchangeTerms & { readonly read: { readonly record: T } })[],
): readonly T[] {
  const live = exchanges.filter(({ read }) => canHaveResult(read.record))
  return recordsRead(live.filter((exchange) => !live.some((first) => isReserveOf(exchange, first))))
}

/** Returns the register fingerprints that were saved for these elections' accepted rolls. */
export async function loadFixedRegisters(
  key: string,
  records: readonly ElectionRecord[],
): Promise<ReadonlySet<string>> {
  const rolls = records.flatMap(({ draft, roll }) => (roll ? [`${draft.uuid} ${toHex(roll.hash)} `] : []))
  const notes = (await loadNotes(key)).filter((note) => rolls.some((roll) => note.startsWith(roll)))
  return setOf(notes, (note) => note.split(' ')[2] ?? '')
}

/**
 * Whether the `held` exchanges have enough ballots to produce a roll of `voters` voters. Each ballot in an
 * exchange hands in one new credential. With too few ballots, the roll cannot have come from the exchanges,
 * even if the registrars have signed it.
 */
export function canBeExchanged(held: readonly ElectionRecord[], voters: number): boolean {
  const ballots = sumOf(held, (exchange) => (hasResult(exchange) ? exchange.voted : 0))
  return held.length > 0 && voters <= ballots
}
