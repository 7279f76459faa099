/** Declares `totals.json`, which holds the paper totals that are typed at this desk, and the keys of hidden totals. */

import * as z from 'zod'
import {
  BOOLEAN_OR_FALSE,
  electionFile,
  fileSchema,
  OPTIONAL_INT,
  STRINGS,
  STRINGS_BY_NAME,
} from './json-file.ts'

const NUMBERS = z.record(z.string(), z.int().min(0))

const DRAFTS = z.object({ first: STRINGS_BY_NAME.optional(), second: STRINGS_BY_NAME.optional() })
const BROUGHT = z.object({ name: z.string(), spoiled: z.int(), account: STRINGS, faults: STRINGS.optional() })

const TYPED = fileSchema({
  /** The numbers on which both people agree, by `Row.key`. */
  settled: NUMBERS.default({}),
  /** The numbers that the first person typed. Undefined while it is still the first person's turn. */
  first: NUMBERS.optional(),
  /** The settled ballots of each ranked or graded question, as lines. */
  piles: STRINGS_BY_NAME.optional(),
  /** The files that `piles` came from. */
  files: z.record(z.string(), BROUGHT).optional(),
  /** The fields as each person left them. */
  drafts: DRAFTS.optional(),
  /** The lines of both people when they were last compared. */
  compared: DRAFTS.optional(),
  /** Whether the clerk has started over, in order to replace totals that this registrar signed earlier. */
  isAgain: BOOLEAN_OR_FALSE,
  /** The sequence number of this registrar's latest signed totals when the clerk started over. */
  after: OPTIONAL_INT,
})

/** The texts in the fields of the form, by `Row.key` or `Ranked.key`. */
export type TotalsFields = Readonly<z.infer<typeof STRINGS_BY_NAME>>
/** Says how a ballot file was read. */
export type BroughtFile = Readonly<z.infer<typeof BROUGHT>>
export type TypedTotals = Readonly<z.infer<typeof TYPED>>

export const typedFile = electionFile('totals.json', TYPED)

/** What this desk has learnt about hidden totals while its key was unlocked. Both lists are in hexadecimal. */
const ENVELOPES = fileSchema({
  /** The keys that open waiting totals. */
  keys: STRINGS.default([]),
  /** The ids of the requests that waited then. */
  tried: STRINGS.default([]),
})

export const envelopesFile = electionFile('paper-envelopes.json', ENVELOPES)
