/**
 * Reads registers. A *register* says which voter has which credential: each line has a name and a credential.
 * Any of these files can serve as a register:
 * - `register.csv` or `credentials.csv`, written by `credentials generate`
 * - a file of the entries that voters made with `credentials enrol` and handed in
 */

import { hash } from 'node:crypto'
import { join } from 'node:path'
import { fromHex } from '../../../../core/base/bytes.ts'
import { present } from '../../../../core/base/present.ts'
import {
  credentialSecret,
  isCredential,
  publicCredential,
} from '../../../../core/election/voters/credentials.ts'
import type { SealedLine } from '../../../../core/election/voters/seal.ts'
import { collectAfterLargeCount } from '../../../../node/system/process/garbage-collection.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { ofFile } from '../../base/error.ts'
import { readTextBytes } from '../../base/files/decode-text.ts'
import { createReadCache } from '../../base/files/read-cache.ts'
import { readInput } from '../../base/files/read-write.ts'
import { CREDENTIALS_BYTES_MAX } from '../../base/limits.ts'
import { readList } from '../../importing/tables/read.ts'
import {
  type CredentialHolder,
  convertHolders,
  type HolderConverter,
  loadCredentials,
  type PrivateCredential,
} from './credentials-file.ts'
import { type EnrolmentEntry, isProven, readEnrolments } from './enrolments-file.ts'
import { HISTORY_COLUMN, parseHistory, type TracedPerson } from './history.ts'
import { cellFingerprint, openSeal, SEAL_COLUMN, type SealedFor, sealedLine, uuidInSeal } from './seal.ts'
import { isPerson, SPARE_CODES_FILE, type SpareCode, spareIn } from './spare-lines.ts'

/** A voter in a register. */
export interface RegisterEntry extends TracedPerson {
  /**
   * Returns the public credential. If the file has the private credential, the public one is derived from it.
   * Deriving is slow, so it is put off until this method is called.
   */
  credentialOf(): Uint8Array
  /** Whether the file has the private credential. */
  readonly isSecret?: boolean
}

export interface SpareLine extends RegisterEntry, SpareCode {}

/** The parsed content of a register file. */
export interface RegisterFile {
  readonly people: readonly RegisterEntry[]
  readonly spares: readonly SpareLine[]
  /**
   * Checks that every line was written by someone who holds that line's private credential. The evidence is
   * either a seal (`seal.ts`) or the proofs in the voters' entries. Returns the election and roll that the
   * file was made for, or undefined if there is no such evidence.
   */
  proven(): Partial<SealedFor> | undefined
  /** Whether the file has a seal, valid or not. */
  readonly hasSeal?: boolean
  /** The election that the seal names, valid or not. */
  readonly claimedUuid?: string
  /** Returns the fingerprint that signatures under a roll name; undefined without a valid seal. */
  fingerprint(rollHash: Uint8Array): Uint8Array | undefined
}

/** Returns all lines of a register: its people and its spares. */
export function linesIn({ people, spares }: RegisterFile): readonly RegisterEntry[] {
  return [...people, ...spares]
}

/** The size of a public credential in bytes. */
export const CREDENTIAL_BYTES = 32

const PROOF = /(?<![\da-f])[\da-f]{128}/i

/** Reads the voters in a register, in file order. `uuid` is empty if the election is not known. */
export async function readRegister(uuid: string, file: string): Promise<readonly RegisterEntry[]> {
  return (await readRegisterFile(uuid, file)).people
}

/** One act asks for a register several times, and a desk for each act. Only equal bytes give the same result. */
const cache = createReadCache<{ register?: RegisterFile }>()

/** Like {@link readRegister}, but the result also has a method that checks who wrote the register. */
export async function readRegisterFile(uuid: string, file: string): Promise<RegisterFile> {
  const bytes = await readInput(file, CREDENTIALS_BYTES_MAX)
  const known = await cache.read([], async () => ({}), hash('sha256', bytes))
  if (known.register !== undefined) return known.register

  const invalid = (reason: TranslatableMessage): Refusal =>
    new Refusal('register-invalid', say.letters.badFile({ file, reason }))
  const text = readTextBytes(bytes)
  const isJson = text.ok && /^\s*[[{]/.test(text.value.text)
  // Each entry has a proof, so a long register need not be parsed twice.
  const entries = !text.ok || isJson || PROOF.test(text.value.text) ? readEnrolments(bytes) : undefined

  // Parse a file of voters' entries exactly as `credentials collect` does. A different parser could find a
  // different name or credential in the same file.
  const isEntry = ({ enrolment }: EnrolmentEntry): boolean =>
    enrolment !== undefined && (uuid === '' || isProven(uuid, enrolment))
  if (entries && (isJson || (entries.ok && isEntry(entries.value[0]!)))) {
    const filed = ofFile(file, entries)
    const people = filed.map(({ place, enrolment }) => {
      if (enrolment === undefined) throw invalid(say.codesFile.incomplete({ place }))
      return { name: enrolment.name, credentialOf: () => enrolment.credential }
    })
    const proven: RegisterFile['proven'] = () => (uuid !== '' && filed.every(isEntry) ? { uuid } : undefined)
    return { people, spares: [], proven, fingerprint: () => undefined }
  }

  let seal: string | undefined
  let badLine: number | undefined
  const convert: HolderConverter<RegisterEntry | undefined> = (holder, { heading, cells }) => {
    const entry = toRegisterEntry(uuid, holder)
    if (entry === undefined) badLine ??= holder.line
    seal ||= cells[heading.lastIndexOf(SEAL_COLUMN)]
    // A file of secret codes has the columns of the list, under any heading.
    const cell = entry && !entry.isSecret && cells[heading.lastIndexOf(HISTORY_COLUMN)]
    if (!cell) return entry
    const history = parseHistory(cell)
    if (history === undefined)
      throw invalid(say.lists.atLine({ line: holder.line, text: say.codesFile.damaged }))
    return { ...entry, history }
  }
  const lines = convertHolders(bytes, convert, readList(bytes, {}, text))
  if (!lines.ok) throw invalid(lines.error.words!)
  // Do not put the cell into the error, because it may be a private credential.
  if (badLine !== undefined) throw invalid(say.lists.atLine({ line: badLine, text: say.codesFile.invalid }))

  const register = toRegisterFile(lines.value as readonly RegisterEntry[], seal || undefined)
  // With entries or private credentials, the result depends on `uuid`.
  if (entries === undefined && !lines.value.some((line) => line?.isSecret)) known.register = register
  return register
}

/** Returns undefined if the line has no valid credential. The entry holds nothing else of the file. */
function toRegisterEntry(
  uuid: string,
  { name, id, email, credential }: Omit<CredentialHolder, 'columns'>,
): RegisterEntry | undefined {
  const isSecret = !fromHex(credential, CREDENTIAL_BYTES)
  if (isSecret && !isCredential(credential)) return undefined

  let derived: Uint8Array | undefined
  const credentialOf = isSecret
    ? (): Uint8Array => (derived ??= publicCredential(credentialSecret(uuid, credential)))
    : (): Uint8Array => fromHex(credential, CREDENTIAL_BYTES)!
  return {
    name,
    credentialOf,
    ...present({ id, email }),
    ...(isSecret && { isSecret }),
  }
}

function toRegisterFile(entries: readonly RegisterEntry[], seal: string | undefined): RegisterFile {
  const lines = (): readonly SealedLine[] => entries.map((entry) => sealedLine(entry, entry.credentialOf()))
  const spares = entries.filter((line) => !isPerson(line)).map((line) => ({ ...line, ...spareIn(line)! }))

  let sealed: SealedFor | undefined
  const proven = (): SealedFor | undefined =>
    (sealed ??= seal === undefined ? undefined : openSeal(lines(), seal))
  const fingerprint: RegisterFile['fingerprint'] = (hash) => proven() && cellFingerprint(lines(), seal!, hash)
  return {
    people: entries.filter(isPerson),
    spares,
    proven,
    fingerprint,
    hasSeal: seal !== undefined,
    claimedUuid: uuidInSeal(seal ?? ''),
  }
}

export type RegisterReader = typeof readRegisterFile

/** Returns a reader that reads each register once, so that a plan uses the very lines that it has checked. */
export function createRegisterReader(): RegisterReader {
  const files = new Map<string, Promise<RegisterFile>>()
  return (uuid, file) => files.getOrInsertComputed(`${uuid} ${file}`, () => readAndFreeRows(uuid, file))
}

/** The parsed rows take several times the memory of the entries, and V8 would keep them until the plan is made. */
async function readAndFreeRows(uuid: string, file: string): Promise<RegisterFile> {
  const register = await readRegisterFile(uuid, file)
  await collectAfterLargeCount(register.people.length)
  return register
}

/** Fails if a register has a seal that does not fit its lines. */
export async function requireUnbrokenSeal(uuid: string, file: string, read: RegisterReader): Promise<void> {
  const { hasSeal, proven } = await read(uuid, file)
  if (hasSeal && proven() === undefined)
    throw new Refusal('register-differs', say.register.brokenSeal({ file }), 'despite-register')
}

/** Reads the spares of a directory of credentials, with their secret codes. Leaves out the codes of a copy's proxies. */
export async function readSpareCodes(
  directory: string,
): Promise<readonly (Partial<SpareCode> & PrivateCredential)[]> {
  const lines = await loadCredentials(join(directory, SPARE_CODES_FILE))
  return lines.filter((line) => !isPerson(line)).map((line) => ({ ...line, ...spareIn(line) }))
}

export async function readSpares(file: string): Promise<readonly SpareLine[]> {
  return (await readRegisterFile('', file)).spares
}

/** Reads the election that a register is sealed for; undefined without a valid seal. */
export async function readSealedUuid(file: string): Promise<string | undefined> {
  return (await readRegisterFile('', file)).proven()?.uuid
}
