/** Declares each file of an election's folder, with the group in which the clerk deletes it. */
import { join } from 'node:path'

export type FileGroupId = 'codes' | 'register' | 'lists' | 'mails' | 'paper' | 'attendance'

/** A name that ends with `*` stands for all names that begin like it. `kept` files hold no voter's data. */
const ELECTION_FILES = {
  /** The draft, in the format of `psephos election draft`, and its logo, pictures and documents. */
  'draft.json': 'kept',
  files: 'kept',
  'checks.json': 'kept',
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
} as const satisfies Record<string, FileGroupId | 'kept' | 'mixed'>

type Matching<Pattern> = Pattern extends `${infer Start}*` ? `${Start}${string}` : Pattern

/** Returns the path of a declared file. */
export function fileIn(folder: string, name: Matching<keyof typeof ELECTION_FILES>): string {
  return join(folder, name)
}

/** Returns the group of a file in an election's folder; undefined if the file is not declared. */
export function groupOfFile(name: string): FileGroupId | 'kept' | 'mixed' | undefined {
  const fits = (pattern: string): boolean =>
    pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern
  return Object.entries(ELECTION_FILES).find(([pattern]) => fits(pattern))?.[1]
}
