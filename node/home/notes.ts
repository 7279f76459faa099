/**
 * Saves and loads the notes in a home: the last backup, any damage, the settings in use, the pages' certificate, and
 * the web server's confinement. They tell the operator what to do (`../monitoring/health/operator-tasks.ts`).
 * A further note carries the operator's
 * confirmation of the clock to the node. A missing or damaged note allows nothing, so it counts as no note.
 * They hold no secret.
 */

import { lchown, rm, stat } from 'node:fs/promises'
import { isAbsolute, join } from 'node:path'
import * as z from 'zod'
import { Mutex } from '../../core/base/mutex.ts'
import { systemFiles } from '../../storage/files.ts'
import { replaceFileAtomically } from '../system/files/durable-writes.ts'
import { encodeJsonFile, loadJsonFile } from '../system/files/json-files.ts'
import { KIB } from '../system/limits.ts'
import { type Confinement, UNCONFINED_REASONS } from '../system/sandbox/confinement.ts'
import { setupChoicesPath } from './service.ts'

/** Maximum size of a note, which has two sentences, and a list of heights or backups. */
const MAX_NOTE_BYTES = 256 * KIB

/** When a backup began that was read back whole, its last block, and its directory. */
export interface NotedBackup {
  readonly at: number
  readonly height: number
  readonly place: string
  /** By these the backup is known to be gone (`./backup-presence.ts`). Older releases note none. */
  readonly directoryIds?: readonly string[] | undefined
  /** As in the backup's manifest. */
  readonly erased?: number | undefined
}

/** All times are in milliseconds since 1970. */
export interface HomeNotes {
  readonly backup: {
    readonly good?: NotedBackup | undefined
    /** A later backup that lacks a key which the good one has. */
    readonly keyless?: NotedBackup | undefined
    /** The other backups that are not known to be gone, the oldest first. */
    readonly older?: readonly NotedBackup[] | undefined
    /** How the verified history differs from the node's digest (`../offline/verified-history.ts`). */
    readonly digestOffset?: string | undefined
    /** The last attempt, if it failed. `isDamage` means that the home itself is damaged. */
    readonly failed?: { readonly at: number; readonly isDamage: boolean; readonly reason: string } | undefined
  }
  /** What the running node has found damaged. A repair removes it. */
  readonly damage: {
    readonly at: number
    /** The last ended election with a damaged roll or board. */
    readonly uuid?: string | undefined
    readonly name?: string | undefined
    /** The heights of the damaged blocks that no peer has sent yet. */
    readonly blocks?: readonly number[] | undefined
    /** The last damaged file of the database. */
    readonly table?: string | undefined
  }
  /** What the clock showed when the operator confirmed it (`../safety/clock-check.ts`). */
  readonly clock: { readonly at: number }
  /** A hash of each setting that the node has taken (`./running-settings.ts`). */
  readonly running: Readonly<Record<string, string>>
  readonly certificate: {
    /** The certificate that the pages show. Absent if they have none. */
    readonly served?: { readonly beginsAt: number; readonly expiresAt: number } | undefined
    /** Why the node could not get or read a certificate at its last attempt. */
    readonly problem?: { readonly reason: string; readonly advice: string } | undefined
  }
  /** It is not in the node's report, because any peer can ask for that. */
  readonly confinement: Confinement
}

export const NOTE_FILES: Readonly<Record<keyof HomeNotes, string>> = {
  backup: 'last-backup.json',
  damage: 'found-damage.json',
  clock: 'confirmed-clock.json',
  running: 'running-settings.json',
  certificate: 'pages-certificate.json',
  confinement: 'pages-confinement.json',
}

const COUNT = z.int().nonnegative()
const NOTED = z.object({
  at: z.number(),
  height: z.number(),
  place: z.string(),
  directoryIds: z.array(z.string()).optional(),
  erased: COUNT.optional(),
})

const SCHEMAS: { readonly [K in keyof HomeNotes]: z.ZodType<HomeNotes[K]> } = {
  backup: z.object({
    good: NOTED.optional(),
    keyless: NOTED.optional(),
    older: z.array(NOTED).optional(),
    digestOffset: z.string().optional().catch(undefined),
    failed: z.object({ at: z.number(), isDamage: z.boolean(), reason: z.string() }).optional(),
  }),
  damage: z.object({
    at: z.number(),
    uuid: z.string().optional(),
    name: z.string().optional(),
    blocks: z.array(COUNT).optional(),
    table: z.string().optional(),
  }),
  clock: z.object({ at: z.number() }),
  running: z.record(z.string(), z.string()),
  certificate: z.object({
    served: z.object({ beginsAt: z.number(), expiresAt: z.number() }).optional(),
    problem: z.object({ reason: z.string(), advice: z.string() }).optional(),
  }),
  confinement: z.union([
    z.object({ isConfined: z.literal(true) }),
    z.object({ isConfined: z.literal(false), reason: z.enum(UNCONFINED_REASONS), detail: z.string() }),
  ]),
}

/** Loads a note. Returns undefined if it is missing or unreadable, and never rejects. */
export async function loadHomeNote<K extends keyof HomeNotes>(
  home: string,
  kind: K,
): Promise<HomeNotes[K] | undefined> {
  return loadJsonFile(systemFiles, join(home, NOTE_FILES[kind]), MAX_NOTE_BYTES, SCHEMAS[kind])
}

/** Returns the folder for backups that the operator has given to `psephos setup`. Never rejects. */
export async function loadBackupFolder(home: string): Promise<string | undefined> {
  const choices = z.object({ backup: z.string().refine(isAbsolute) })
  return (await loadJsonFile(systemFiles, setupChoicesPath(home), MAX_NOTE_BYTES, choices))?.backup
}

/** Replaces a note atomically. If root writes it, the home's owner gets the file. */
export async function saveHomeNote<K extends keyof HomeNotes>(
  home: string,
  kind: K,
  note: HomeNotes[K],
): Promise<void> {
  const path = join(home, NOTE_FILES[kind])
  await replaceFileAtomically(path, encodeJsonFile(note), 0o644)

  if (process.geteuid?.() !== 0) return
  const { uid, gid } = await stat(home)
  await lchown(path, uid, gid)
}

export function removeHomeNote(home: string, kind: keyof HomeNotes): Promise<void> {
  return rm(join(home, NOTE_FILES[kind]), { force: true })
}

/** The ports through which a node keeps the note `damage` (`NodePorts`). */
export interface DamageNote {
  readonly damagedBlocks: readonly number[]
  onDamage(election: { readonly uuid: string; readonly name: string }): void
  onDamagedBlocks(heights: readonly number[]): void
  onDamagedTable(name: string): void
  /** Waits for the running write. */
  close(): Promise<void>
}

/** Takes over the note `damage`. If it cannot be saved, only the log reports the damage. */
export async function openDamageRecorder(home: string, clock: { now(): number }): Promise<DamageNote> {
  const writes = new Mutex()
  let note = await loadHomeNote(home, 'damage')
  let saved = note

  const save = async (): Promise<void> => {
    if (saved === note) return
    saved = note
    await (note === undefined ? removeHomeNote(home, 'damage') : saveHomeNote(home, 'damage', note))
  }
  const updateNote = (fields: Omit<HomeNotes['damage'], 'at'>): void => {
    const next = { ...note, ...fields, at: note?.at ?? clock.now() }
    note = next.uuid === undefined && next.table === undefined && next.blocks?.length === 0 ? undefined : next
    writes.runExclusive(save).catch(() => undefined)
  }

  return {
    damagedBlocks: note?.blocks ?? [],
    onDamage: ({ uuid, name }) => updateNote({ uuid, name }),
    onDamagedBlocks: (blocks) => updateNote({ blocks }),
    onDamagedTable: (table) => updateNote({ table }),
    close: () => writes.waitForUnlock(),
  }
}
