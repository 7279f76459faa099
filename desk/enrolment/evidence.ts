/**
 * What enrolment desks have, on the clerk's desk: the evidence of each desk, as `psephos enrolment export` wrote it, and the lists that follow from it. They are in
 * the folder `enrolment` of the election, and are made anew when a file is brought.
 */
import { randomUUID } from 'node:crypto'
import { cp, mkdir, readdir, rename, rm, stat } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { calendarTime } from '../../base/index.ts'
import { agreeingFiles } from '../../enrolment/agreement.ts'
import { exportTime, isOlder } from '../../enrolment/completeness.ts'
import { type EvidenceHead, fingerprintOf, readHead } from '../../enrolment/evidence.ts'
import { type MergeFault, verifyEvidence } from '../../enrolment/merge.ts'
import { quoted } from '../../enrolment/names.ts'
import { makeRolls } from '../../enrolment/roll.ts'
import { chooseFiles, isFinal } from '../../enrolment/versions.ts'
import { createDirectory } from '../../node/file-system.ts'
import type { Desk } from '../../office/desk.ts'
import { OfficeError } from '../../office/error.ts'
import { makePrivateDirectory, replaceFile } from '../../office/files.ts'
import { codesIn } from '../../office/voters/forget.ts'
import type { ElectionFolder, StoredList } from '../folder/election.ts'
import { COUNTED, type Counted, fileOf, folderOf, matchingRolls } from './counted.ts'
import { keepFirstRegister } from './other-groups.ts'
import { standingOf } from './standing.ts'

/** Maximum number of people that a stored fault names. */
const NAMES_MAX = 1_000

/** The values that the desks' evidence must match. */
export interface Expected {
  readonly voters: StoredList
  /** Public keys of the election's registrars, in hexadecimal. */
  readonly registrars: readonly string[]
  readonly registrarName: (key: string) => string
  /** The hashes of the accepted rolls in hexadecimal, by the ids (UUID) of their elections. */
  readonly accepted: ReadonlyMap<string, string>
  /** The ids (UUID) of the elections or held exchanges that can still accept a roll, with or without voters. */
  readonly open: readonly string[]
  /** Whether a registrar has published a roll. It can follow from any file, so then none is dropped. */
  readonly isPublished: boolean
}

interface Stored {
  /** The registrar's public key in hexadecimal. */
  readonly registrar: string
  readonly broughtAt: number
  readonly path: string
  readonly head: EvidenceHead
  readonly fingerprint: string
}

/**
 * Stores the evidence of a desk, and counts again. It replaces older files of the same registrar, except final ones.
 * A file that differs from the others is kept, too, because the next file can show that it is the honest one.
 */
export async function bringEvidence(
  folder: ElectionFolder,
  bytes: Uint8Array,
  expected: Expected,
  desk: Desk,
): Promise<void> {
  const directory = folderOf(folder)
  await makePrivateDirectory(directory)
  const path = join(directory, `.${randomUUID()}`)
  await replaceFile(path, bytes, 0o600)
  try {
    const head = await readHead(path)
    const { registrar } = head.key
    if (head.terms.election !== folder.uuid)
      throw new OfficeError(
        'evidence-invalid',
        `this is the evidence for election ${quoted(head.terms.election)}`,
      )
    if (!expected.registrars.includes(registrar))
      throw new OfficeError('evidence-invalid', `the key ${registrar} is no registrar of this election`)
    await verifyEvidence(path)
    const stored = await storedFiles(folder, expected)
    const own = stored.filter((one) => one.registrar === registrar)
    const newer = own.find((one) => isOlder(head, one.head))
    const isKept = (one: EvidenceHead): boolean => expected.isPublished || isFinal(one)
    // Each registrar has files of the others, and can pass an old one on.
    if (newer !== undefined && !isKept(head))
      throw new OfficeError('evidence-older', `a newer file of ${expected.registrarName(registrar)} is here`)
    const fingerprint = await fingerprintOf(path)
    const isReplaced = (one: Stored): boolean => isOlder(one.head, head) || one.head.exportedAt === undefined
    const dropped = own.filter(
      (one) => one.fingerprint === fingerprint || (!isKept(one.head) && isReplaced(one)),
    )
    const brought = { path, head, registrar, fingerprint, broughtAt: newer?.broughtAt ?? Date.now() }
    const files = [...stored.filter((one) => !dropped.includes(one)), brought]
    const counted = await countAll(folder, files, expected, desk)
    const name = `${fingerprint}.evidence`
    await rename(path, join(directory, name))
    for (const one of dropped) if (basename(one.path) !== name) await rm(one.path)
    const kept = counted.files.map((one) => (one.fingerprint === fingerprint ? { ...one, name } : one))
    await keepCount(folder, { ...counted, files: kept })
    const matching = await matchingRolls(folder, counted, expected.accepted)
    for (const roll of matching) await keepFirstRegister(folder, counted, roll)
    if (matching.length > 0) await keepRoll(folder, counted)
  } finally {
    await rm(path, { force: true })
  }
}

/** Counts the stored files again. */
export async function countAgain(folder: ElectionFolder, expected: Expected, desk: Desk): Promise<Counted> {
  return keepCount(folder, await countAll(folder, await storedFiles(folder, expected), expected, desk))
}

/** Notes the clerk's word that no more files will come. */
export async function confirmCount(folder: ElectionFolder): Promise<void> {
  await fileOf(folder).change((counted) => ({ ...counted, standing: 'agreed' }))
}

async function storedFiles(folder: ElectionFolder, { registrars }: Expected): Promise<readonly Stored[]> {
  const directory = folderOf(folder)
  const counted = await fileOf(folder).read()
  const names = (await readdir(directory)).filter((name) => name.endsWith('.evidence'))
  const files = await Promise.all(
    names.map(async (name) => {
      const path = join(directory, name)
      const head = await readHead(path)
      const { registrar } = head.key
      const { mtimeMs } = await stat(path)
      const broughtAt = counted.brought?.[registrar] ?? Math.min(counted.at, mtimeMs)
      return { path, head, registrar, broughtAt, mtimeMs, fingerprint: await fingerprintOf(path) }
    }),
  )
  // An earlier release also stored files of keys that are no registrars.
  return files.filter(({ registrar }) => registrars.includes(registrar)).sort((a, b) => a.mtimeMs - b.mtimeMs)
}

/**
 * Counts the files. If that does not give the accepted rolls, it looks for the files that do: with each file of one
 * desk in turn, or with none of that desk. Clerks with the same files try them in the same order.
 *
 * A cheating registrar decides which roll is accepted first. So accepted rolls never choose the files for a roll that
 * is still to sign.
 */
async function countAll(
  folder: ElectionFolder,
  stored: readonly Stored[],
  expected: Expected,
  desk: Desk,
): Promise<Counted & Required<Pick<Counted, 'files'>>> {
  const { accepted, open, registrars } = expected
  const { counting, leftOut } = await chooseFiles(stored)
  const sorted = stored.toSorted((a, b) =>
    a.registrar + a.fingerprint < b.registrar + b.fingerprint ? -1 : 1,
  )
  const without = (key: string): readonly Stored[] => counting.filter(({ registrar }) => registrar !== key)
  const choices = [
    ...sorted.filter((one) => !counting.includes(one)).map((one) => [...without(one.registrar), one]),
    ...counting.map(({ registrar }) => without(registrar)),
  ]
  const outOf = (used: readonly Stored[]): readonly string[] =>
    leftOut.map(({ registrar }) => registrar).filter((key) => !used.some((one) => one.registrar === key))
  const rated = async (counted: Counted, used: readonly Stored[]) => {
    const matches = (await matchingRolls(folder, counted, accepted)).length
    return { counted, used, matches }
  }
  const tried = async (used: readonly Stored[]) =>
    rated(await count(folder, used, outOf(used), expected, desk), used)
  const hasOpenRoll = ({ rolls }: Counted): boolean => rolls.some(({ election }) => open.includes(election))
  const plain = await tried(counting)
  const isToSign = hasOpenRoll(plain.counted)
  let best = plain
  for (const used of choices) {
    if (isToSign || best.matches === accepted.size) break
    // Without the other files, a false one can name a column that the list lacks.
    const next = await tried(used).catch((error: unknown) => {
      if (error instanceof OfficeError && error.code === 'column-missing') return best
      throw error
    })
    if (next.matches > best.matches && !hasOpenRoll(next.counted)) best = next
  }
  // No further file takes away or replaces the register of an accepted roll.
  const before = await fileOf(folder).read()
  const wasUsed = (one: Stored): boolean =>
    before.files?.some(({ fingerprint, isUsed }) => isUsed && fingerprint === one.fingerprint) === true
  const earlier = await rated({ ...before, at: Math.max(before.at, best.counted.at) }, stored.filter(wasUsed))
  const isWhole = earlier.used.length > 0 && earlier.matches > 0 && earlier.matches === accepted.size
  if (!isToSign && !hasOpenRoll(before) && (isWhole || earlier.matches > best.matches)) best = earlier
  const { counted, used, matches } = best
  // A missing file can have the only voters of an open exchange.
  const isAgreed = matches > 0 && (open.length === 0 || plain.counted.standing === 'agreed')
  const files = sorted.map((one) => {
    const { path, registrar, fingerprint } = one
    return { name: basename(path), registrar, fingerprint, isUsed: used.includes(one) }
  })
  const brought = Object.fromEntries(
    registrars.flatMap((key) =>
      stored.filter((one) => one.registrar === key).map((one) => [key, one.broughtAt]),
    ),
  )
  return {
    ...counted,
    ...(isAgreed && { standing: 'agreed' }),
    followsAccepted: best !== plain || (isAgreed && counted.standing !== 'agreed'),
    files,
    brought,
    leftOut: outOf(used),
  }
}

async function count(
  folder: ElectionFolder,
  files: readonly Stored[],
  leftOut: readonly string[],
  { voters, registrars, registrarName }: Expected,
  desk: Desk,
): Promise<Counted> {
  const all = files.map((one) => ({ ...one, at: exportTime(one.head, one.broughtAt) }))
  const undated = all.filter(({ head }) => head.exportedAt === undefined).map(({ registrar }) => registrar)
  const empty = COUNTED.parse({ version: 1, undated, eligible: voters.voters })
  const agreeing = agreeingFiles(all)
  const terms = agreeing[0]?.head.terms
  if (terms === undefined) {
    const given = [...leftOut, ...all.map(({ registrar }) => registrar)]
    const awaited = registrars.filter((key) => !given.includes(key))
    return { ...empty, standing: all.length === 0 ? 'few' : 'differing', awaited }
  }
  const lists = `lists-${randomUUID()}`
  const out = join(folderOf(folder), lists)
  const options = {
    ...voters.options,
    voters: join(folder.path, voters.file),
    out,
    registrars,
    registrarName,
  }
  const paths = all.map(({ path }) => path)
  const made = await makeRolls(paths, options, desk).catch((error: unknown) => {
    if (error instanceof OfficeError && error.code === 'nobody-enrolled') return undefined
    throw error
  })
  return {
    ...empty,
    ...standingOf({ all, agreeing, terms, leftOut }, registrars),
    lists,
    isExchange: terms.exchanges.length > 0,
    closesAt: calendarTime(Math.max(0, terms.closesAt)),
    desks: registrars.filter((key) => agreeing.some(({ registrar }) => registrar === key)).map(registrarName),
    ...(made && {
      enrolled: made.enrolled,
      eligible: made.eligible,
      rolls: made.rolls.map(({ election, voters }) => ({ election, voters })),
      hasMissing: made.missing !== undefined,
      faults: made.faults.map(faultText),
    }),
  }
}

function faultText({ desk = '', detail, people }: MergeFault): string {
  const names = people.slice(0, NAMES_MAX)
  if (people.length > NAMES_MAX)
    names.push(`and ${people.length - NAMES_MAX} more (psephos enrolment roll names all)`)
  return [desk, detail, names.join(', ')].filter((part) => part !== '').join(': ')
}

async function keepCount(folder: ElectionFolder, counted: Counted): Promise<Counted> {
  const directory = folderOf(folder)
  await fileOf(folder).change(() => counted)
  for (const name of await readdir(directory))
    if (name.startsWith('lists-') && name !== counted.lists)
      await rm(join(directory, name), { recursive: true })
  return counted
}

/** Puts the list and the register where the desk looks for those of voting codes, so that voters on paper can be struck off. */
export async function keepRoll(folder: ElectionFolder, counted: Counted): Promise<void> {
  if (counted.isExchange || (await codesIn(folder.credentials)).length > 0) return
  // The clerk can have signed another list before.
  await rm(folder.credentials, { recursive: true, force: true })
  const from = join(folderOf(folder), counted.lists)
  await createDirectory(folder.credentials, 'file-exists', async (out) => {
    await mkdir(out, { recursive: true })
    await cp(from, out, { recursive: true })
  })
}
