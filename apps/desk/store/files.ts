/**
 * Declares each file of an election's folder with its group. The group decides when the clerk deletes the file, and
 * whether the desk encrypts it. A file that is not declared here is encrypted like the voting codes.
 */

import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import type { SecretKind } from '../../office/base/files/encryption.ts'
import { ADDED_FILE } from '../../office/register/codes/changes/added.ts'
import { REGISTER_FILES } from '../../office/register/codes/forget.ts'

export type FileGroupId = 'codes' | 'register' | 'lists' | 'mails' | 'paper' | 'attendance'

/** `kept` files hold no voter's data. The directories that are `mixed` or `aside` have files of several groups. */
type FileClass = FileGroupId | 'kept' | 'mixed' | 'aside'

/** The files that lie among codes and registers, but name no voter. */
const PLAIN_COMPANIONS: readonly string[] = [
  '*roll.json',
  'mapping.json',
  'register-motions*.json',
  // It has its own encryption.
  'return-secret.json',
]

/** A `*` in a name stands for any text. */
const ELECTION_FILES = {
  /** The draft, in the format of `psephos election draft`, and its logo, pictures and documents. */
  'draft.json': 'kept',
  files: 'kept',
  'checks.json': 'kept',
  'removed.json': 'kept',
  /** What was published for several groups or ballot papers, or for the practice. */
  'groups.json': 'kept',
  'papers.json': 'kept',
  'poll.json': 'kept',
  'sample.json': 'kept',
  /** Any state that the other files do not record. */
  'journal.json': 'kept',
  'follow-ups.json': 'kept',
  /** The imported lists of voters, and the evidence of enrolment servers. */
  'voters-*': 'lists',
  enrolment: 'lists',
  'enrolment.json': 'lists',
  /** The output of `psephos credentials generate`. The office knows which of its files are private. */
  credentials: 'mixed',
  /** Unfinished codes, and those of this desk's other rolls. */
  'credentials.new-*': 'codes',
  'credentials.roll-*': 'codes',
  /** The registers of other registrars' rolls, of exchanges and of motions. */
  'register-*': 'register',
  /** The codes and registers that are still encrypted with a replaced key (`old-files.ts`). */
  'old-key-*': 'aside',
  /** Rolls are public. */
  'rolls.json': 'kept',
  'roll-of-others.json': 'kept',
  exchanged: 'kept',
  'mail.json': 'kept',
  'mail.jsonl': 'mails',
  /** The people who vote on paper, and the imported lists of their names. */
  'paper.*': 'paper',
  'paper-*': 'paper',
  'totals.json': 'kept',
  /** The list of who has voted, and why and how long it is kept. */
  'who-voted.*': 'attendance',
  'attendance.json': 'kept',
  /** The election's details for the letters, its public record, and its reports. */
  'election.*': 'kept',
  'declaration.html': 'kept',
  'report.html': 'kept',
  'series-report.html': 'kept',
  /** The former versions of these three files, if they miscounted the quorum. */
  'superseded-*': 'kept',
  'afterwards.json': 'kept',
} as const satisfies Record<string, FileClass>

type Matching<Pattern> = Pattern extends `${infer Start}*` ? `${Start}${string}` : Pattern

/** Returns the path of a declared file. */
export function fileIn(folder: string, name: Matching<keyof typeof ELECTION_FILES>): string {
  return join(folder, name)
}

/** Returns the group of a file in an election's folder; undefined if the file is not declared. */
export function groupOfFile(name: string): FileClass | undefined {
  return Object.entries(ELECTION_FILES).find(([pattern]) => matches(name, pattern))?.[1]
}

/** Returns the key that encrypts a file. `segments` are those of its path in the election's folder. */
export function keyKindOf(segments: readonly string[]): SecretKind | 'plain' {
  const [top = ''] = segments
  const name = segments.at(-1) ?? ''
  const group = groupOfFile(top)
  if (group === undefined) return 'codes'
  // The office reads evidence in parts, which this encryption does not allow.
  if (top.startsWith('enrolment')) return 'plain'
  // The log of e-mails is only appended to, and names voters by their public credentials.
  if (group === 'kept' || group === 'mails' || group === 'aside') return 'plain'
  if (PLAIN_COMPANIONS.some((pattern) => matches(name, pattern))) return 'plain'

  // Each set of codes has its registers.
  return (group === 'mixed' || group === 'codes') && !REGISTER_FILES.includes(name) ? 'codes' : 'register'
}

/** Whether a file is encrypted for its names alone, and so neither has codes nor is a register. */
export function isListOfNames(segments: readonly string[]): boolean {
  const isInGroup = ['lists', 'paper', 'attendance'].includes(groupOfFile(segments[0] ?? '') ?? '')
  return (isInGroup || segments.at(-1) === ADDED_FILE) && keyKindOf(segments) === 'register'
}

/** Lists the files below a directory, with `/` between the parts of their paths. */
export async function listFilesBelow(directory: string): Promise<readonly string[]> {
  const files: string[] = []
  for (const entry of existsSync(directory) ? await readdir(directory, { withFileTypes: true }) : []) {
    const { name } = entry
    if (entry.isDirectory())
      files.push(...(await listFilesBelow(join(directory, name))).map((path) => `${name}/${path}`))
    else if (!name.startsWith('.')) files.push(name)
  }
  return files
}

function matches(name: string, pattern: string): boolean {
  const [start = '', end] = pattern.split('*')
  return end === undefined ? name === start : name.startsWith(start) && name.endsWith(end)
}
