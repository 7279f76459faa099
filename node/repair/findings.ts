/** Finds out whether a home's database, journal and last-signed record are sound, missing or damaged. */
import { readdir } from 'node:fs/promises'
import type { Trust } from '../../client/index.ts'
import {
  type Database,
  MAX_JOURNAL_BYTES,
  MAX_JOURNAL_RECORD_BYTES,
  openLevelDatabase,
  readJournal,
  readLastSigned,
  type SignedSlot,
  StorageError,
} from '../../storage/index.ts'
import type { DataPaths } from '../home/home.ts'
import { checkChain, damageOf, type Thorough } from './check-chain.ts'
import { type Signatory, signedAccordingTo, slotText } from './signed-slots.ts'

export type DatabaseFinding =
  /** `height` is 0 if the database has no block yet. */
  { readonly is: 'sound'; readonly height: number } | { readonly is: 'damaged'; readonly what: string }

export type JournalFinding =
  /** `implies` is the last-signed record that can be derived from this journal. */
  | { readonly is: 'sound'; readonly height: number; readonly implies: SignedSlot | undefined }
  | { readonly is: 'full'; readonly height: number }
  | { readonly is: 'missing' }
  /** `height` is the height in the journal's header, or undefined if the header is damaged, too. */
  | { readonly is: 'damaged'; readonly what: string; readonly height: number | undefined }

export type LastSignedFinding =
  | { readonly is: 'sound'; readonly recorded: SignedSlot | undefined }
  | { readonly is: 'missing' }
  | { readonly is: 'damaged'; readonly what: string }

export interface Findings {
  readonly database: DatabaseFinding
  readonly journal: JournalFinding
  readonly lastSigned: LastSignedFinding
}

/** The findings about a home. A home without a validator key has no journal and no last-signed record. */
export interface HomeFindings extends Partial<Omit<Findings, 'database'>> {
  readonly database: DatabaseFinding
  readonly isRestored: boolean
}

/**
 * Checks a database. If it is sound, it is returned still open, so that its lock keeps a daemon from
 * starting. The caller must close the database.
 */
export async function lookAtDatabase(
  path: string,
  trust: Trust,
  thorough?: Thorough,
): Promise<{ readonly finding: DatabaseFinding; readonly database: Database | undefined }> {
  // Return early if there is no database, because opening one would create it.
  if (await isEmptyDirectory(path)) return { finding: { is: 'sound', height: 0 }, database: undefined }
  let database: Database | undefined
  try {
    database = await openLevelDatabase(path)
    return { finding: { is: 'sound', height: await checkChain(database, trust, thorough) }, database }
  } catch (error) {
    await database?.close().catch(() => undefined)
    const what = damageOf(error)
    if (what === undefined) throw error
    return { finding: { is: 'damaged', what }, database: undefined }
  }
}

export async function lookAtGuards(
  paths: DataPaths,
  signatory: Signatory,
): Promise<Pick<Findings, 'journal' | 'lastSigned'>> {
  return {
    journal: await lookAtJournal(paths.journal, signatory),
    lastSigned: await lookAtLastSigned(paths.lastSigned),
  }
}

function lookAtJournal(path: string, signatory: Signatory): Promise<JournalFinding> {
  return orDamaged<JournalFinding>(
    async () => {
      const content = await readJournal(path)
      if (content === undefined) return { is: 'missing' }
      if (!content.ok)
        return {
          is: 'damaged',
          what: `at byte ${content.offset}: ${content.what}`,
          height: content.height,
        }
      const { height } = content
      if (content.intactBytes + MAX_JOURNAL_RECORD_BYTES > MAX_JOURNAL_BYTES) return { is: 'full', height }
      const implies = signedAccordingTo(content, signatory)
      return implies === undefined && height > 0
        ? { is: 'damaged', what: 'it has a record that no node writes', height }
        : { is: 'sound', height, implies }
    },
    (what) => ({ is: 'damaged', what, height: undefined }),
  )
}

function lookAtLastSigned(path: string): Promise<LastSignedFinding> {
  return orDamaged<LastSignedFinding>(
    async () => {
      const content = await readLastSigned(path)
      return content === undefined ? { is: 'missing' } : { is: 'sound', recorded: content.recorded }
    },
    (what) => ({ is: 'damaged', what }),
  )
}

async function orDamaged<T>(look: () => Promise<T>, damaged: (what: string) => T): Promise<T> {
  try {
    return await look()
  } catch (error) {
    const what = damageOf(error)
    if (what === undefined) throw error
    return damaged(what)
  }
}

async function isEmptyDirectory(path: string): Promise<boolean> {
  const names = await readdir(path).catch((error: unknown) => {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return []
    throw new StorageError('failed', `${path} cannot be read: check the disk's health and permissions`, error)
  })
  return names.length === 0
}

export function findingsText({ database, journal, lastSigned, isRestored }: HomeFindings): readonly string[] {
  const lines = [`database: ${databaseText(database)}`]
  if (journal !== undefined) lines.push(`journal: ${journalText(journal)}`)
  if (lastSigned !== undefined) lines.push(`last-signed record: ${lastSignedText(lastSigned)}`)
  if (isRestored)
    lines.push('restored from a backup: no vote until the other validators have told their heights')
  return lines
}

function databaseText(database: DatabaseFinding): string {
  if (database.is === 'damaged') return `damaged: ${database.what}`
  return database.height === 0 ? 'empty' : `sound, a complete chain of height ${database.height}`
}

function journalText(journal: JournalFinding): string {
  const height = 'height' in journal && journal.height !== undefined ? `, of height ${journal.height}` : ''
  return journal.is === 'damaged' ? `damaged${height}: ${journal.what}` : `${journal.is}${height}`
}

function lastSignedText(record: LastSignedFinding): string {
  if (record.is === 'missing') return 'missing'
  if (record.is === 'damaged') return `damaged: ${record.what}`
  return `sound, ${record.recorded === undefined ? 'nothing was signed' : slotText(record.recorded)}`
}
