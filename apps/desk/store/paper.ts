/** Declares `paper.json`, which lists the people that a registrar has ticked off as having voted on paper. */

import * as z from 'zod'
import { VOTERS_BYTES_MAX } from '../../office/base/limits.ts'
import { type ElectionFolder, OFFERED_LIST } from './election.ts'
import {
  electionFile,
  fileSchema,
  OPTIONAL_BOOLEAN,
  OPTIONAL_STRING,
  STRINGS,
  STRINGS_OR_NONE,
} from './json-file.ts'

const VOTER = z.object({
  name: z.string(),
  /** Details that distinguish people with the same name, such as the voter number and the address. */
  about: z.string(),
  /** The public credential in hexadecimal. It cannot be used to vote. */
  credential: z.string(),
  /** The verified code from the phone of a voter who is in no register. `about` then names the station. */
  code: OPTIONAL_STRING,
  /** Identifies the other registrar's file that has the voter. Undefined for this desk's own tick. */
  source: OPTIONAL_STRING,
  /** Whether `credential` is a ticket from the register of an exchange. Never true for a scanned code. */
  isTicket: OPTIONAL_BOOLEAN,
  /** See `CopyDecisions`. Undefined if an older desk made the tick, before or after any correction. */
  copies: z.record(z.string(), z.enum(['no', 'unsure', 'yes'])).optional(),
  /** In a signed line, the earliest time at which the signature can lapse, in milliseconds since 1970. */
  lapsesAt: z.number().optional(),
})

/** If there are several ballot papers, `papers` names those on which an electronic ballot counts. */
const DOUBLE_VOTER = VOTER.extend({ papers: STRINGS.optional() })

const UNENROLLED = VOTER.pick({ name: true, about: true, copies: true })

const PAPER_FILE = fileSchema({
  /** The voters that are not struck off yet, with a line from this desk and from each imported file. */
  waiting: z.array(VOTER).readonly().default([]),
  /** The voters that this registrar has struck off. */
  sent: z.array(VOTER).readonly().default([]),
  /** The names from imported lists that could not be matched to exactly one voter. */
  unclear: STRINGS_OR_NONE,
  /** For each corrected ballot paper, the unclear names whose paper ballots count for it. */
  unclearOn: z.record(z.string(), STRINGS).optional(),
  /** The paper voters who had not enrolled. There is nothing to strike off, unless they enrol for a corrected copy. */
  unenrolled: z.array(UNENROLLED).readonly().optional(),
  /** An imported list of people who voted on paper, until the clerk accepts it. */
  offered: OFFERED_LIST.optional(),
  /** The voters who have voted twice. Undefined until the clerk looks for them after the closing. */
  twice: z.array(DOUBLE_VOTER).optional(),
  /** The uuids of the corrected copies that need no further ticks from before the correction. */
  copies: STRINGS.optional(),
  /** For each copy in which earlier paper ballots count, the number of voters that its original has named. */
  carried: z.record(z.string(), z.number()).optional(),
  /** The ids of the acts that took strikes back, once `sent` has been compared with them. */
  unstrikes: STRINGS.optional(),
  /** The network's counters of strikes when the clerk said that the undecided ones are mistakes. */
  dismissed: OPTIONAL_STRING,
})

/** A voter whose public credential is known. */
export type KnownVoter = Readonly<z.infer<typeof VOTER>>
export type UnenrolledVoter = Readonly<z.infer<typeof UNENROLLED>>
export type DoubleVoter = Readonly<z.infer<typeof DOUBLE_VOTER>>
export type PaperFile = Readonly<z.infer<typeof PAPER_FILE>>

export const paperFileOf = electionFile<PaperFile>('paper.json', PAPER_FILE, VOTERS_BYTES_MAX)

type WithFolder = { readonly folder: ElectionFolder }

export function loadPaperFile({ folder }: WithFolder): Promise<PaperFile> {
  return paperFileOf(folder).read()
}

export function changePaperFile(
  { folder }: WithFolder,
  update: (file: PaperFile) => PaperFile,
): Promise<PaperFile> {
  return paperFileOf(folder).change(update)
}

/** Returns the waiting voters, and then those whose strikes this desk has signed. */
export function ticksIn({ waiting, sent }: PaperFile): readonly KnownVoter[] {
  return [...waiting, ...sent]
}
