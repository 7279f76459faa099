/**
 * The types of draft files, as clerks write them. The package ships plain interfaces in place of this file
 * (`scripts/build/draft-types.ts`), so that its users get the descriptions and need no zod.
 */
import type * as z from 'zod'
import type { ELECTION, MEETING, PAPERS, POLL } from './schema.ts'

/** `docs/reference/drafts.md` lists the fields under this name. */
export type ElectionFile = z.input<typeof ELECTION>
/** `docs/reference/drafts.md` lists the fields under this name. */
export type PollFile = z.input<typeof POLL>
/** `docs/reference/drafts.md` lists the fields under this name. */
export type PapersFile = z.input<typeof PAPERS>
export type MeetingFile = z.input<typeof MEETING>
