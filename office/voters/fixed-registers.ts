/**
 * Remembers which register a registrar compared when it signed a roll with a command, so that a strike uses the same
 * one. A register that arrives later could give a paper voter's name to another voter's credential.
 *
 * The notes are in `KEY.registers`, beside the registrar's key. Each line has an election, the hash of its roll and the
 * fingerprint of a register. The fingerprint is an HMAC under the key, so the file says nothing about voters.
 */
import { createHmac } from 'node:crypto'
import { toHex } from '../../base/index.ts'
import type { ElectionRecord } from '../../ledger/index.ts'
import { exists } from '../../node/home/home.ts'
import { readText, replaceFile } from '../files.ts'
import { ROLL_BYTES_MAX } from '../limits.ts'
import type { Pen } from '../offices.ts'
import { personKey } from './compare.ts'
import type { Registered } from './register.ts'

/** Returns whether a register can still be fixed: before the opening and the first strike, no ballot or voter on paper is known. */
export function mayFixRegister({ phase, paper, tickets }: ElectionRecord): boolean {
  return (phase === 'draft' || phase === 'frozen') && paper === undefined && tickets === undefined
}

/** Returns a fingerprint that stays the same if a spreadsheet program sorts the register or saves it in another way. */
export function fingerprintOf(register: readonly Registered[], { privateKey }: Pen): string {
  const lines = register.map((person) => `${toHex(person.credentialOf())}\n${personKey(person)}\n`)
  const hmac = createHmac('sha256', privateKey).update('psephos/register-fingerprint\n')
  for (const line of lines.sort()) hmac.update(line)
  return hmac.digest('hex')
}

async function notesOf(key: string): Promise<readonly string[]> {
  const path = `${key}.registers`
  return (await exists(path)) ? (await readText(path, ROLL_BYTES_MAX)).split('\n').filter(Boolean) : []
}

/** Notes the fingerprints of the registers of a roll. `key` is the path of the registrar's key. */
export async function fixRegisters(
  key: string,
  uuid: string,
  rollHash: Uint8Array,
  fingerprints: readonly string[],
): Promise<void> {
  const added = fingerprints.map((fingerprint) => `${uuid} ${toHex(rollHash)} ${fingerprint}`)
  const notes = new Set([...(await notesOf(key)), ...added])
  await replaceFile(`${key}.registers`, `${[...notes].join('\n')}\n`, 0o600)
}

/** Returns the fingerprints that were noted for the accepted rolls of these elections. */
export async function fixedRegisters(
  key: string,
  records: readonly ElectionRecord[],
): Promise<ReadonlySet<string>> {
  const rolls = records.flatMap(({ draft, roll }) => (roll ? [`${draft.uuid} ${toHex(roll.hash)} `] : []))
  const notes = (await notesOf(key)).filter((note) => rolls.some((roll) => note.startsWith(roll)))
  return new Set(notes.map((note) => note.split(' ')[2] ?? ''))
}
