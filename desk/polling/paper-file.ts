/** The voters on paper that a registrar has collected for an election, in `paper.json`: first those who are waiting, then those who are struck off. */
import { join } from 'node:path'
import * as z from 'zod'
import { VOTERS_BYTES_MAX } from '../../office/limits.ts'
import type { VoterOptions } from '../../office/voters/voter-list.ts'
import { type ElectionFolder, LIST_OPTIONS } from '../folder/election.ts'
import { JsonFile } from '../folder/json-file.ts'
import type { KnownVoter } from './search.ts'

/** The content of `paper.json`. */
export interface PaperFile {
  readonly version: 1
  /** Ticked off, but not struck off by this registrar. */
  readonly waiting: readonly KnownVoter[]
  /** Struck off by this registrar. */
  readonly sent: readonly KnownVoter[]
  /** Names on lists that could not be matched with one voter. */
  readonly unclear: readonly string[]
  /** A list that the clerk has not accepted yet. */
  readonly offered?: { readonly file: string; readonly options: VoterOptions } | undefined
  /** After the voting: those who were not struck off in time and have also voted electronically. Undefined until somebody has looked. */
  readonly twice?: readonly KnownVoter[] | undefined
}

const VOTERS = z.array(
  z.object({
    name: z.string(),
    about: z.string(),
    credential: z.string(),
    code: z.string().optional(),
    source: z.string().optional(),
  }),
)

const SCHEMA = z.looseObject({
  version: z.literal(1),
  ...{ waiting: VOTERS.default([]), sent: VOTERS.default([]) },
  unclear: z.array(z.string()).default([]),
  offered: z.object({ file: z.string(), options: LIST_OPTIONS }).optional(),
  twice: VOTERS.optional(),
}) as z.ZodType<PaperFile>

export function paperFileOf({ path }: Pick<ElectionFolder, 'path'>): JsonFile<PaperFile> {
  return new JsonFile(join(path, 'paper.json'), SCHEMA, { version: 1 }, VOTERS_BYTES_MAX)
}

/** Identifies a tick. A code and a ticket can have the same key, and are then two ticks. */
export function tickOf({ credential, code }: KnownVoter): string {
  return code === undefined ? credential : `code-${credential}`
}

/** Returns a test of whether a voter is ticked off. The tick of a code is not that of a ticket with the same key. */
export function tickedIn({ waiting, sent }: PaperFile): (voter: KnownVoter) => boolean {
  const ticks = [...waiting, ...sent]
  const all = new Set(ticks.map(({ credential }) => credential))
  const named = new Set(ticks.filter(({ code }) => code === undefined).map(({ credential }) => credential))
  return ({ credential, isTicket }) => (isTicket ? named : all).has(credential)
}

/** Adds voters who are not there yet. Names that were unclear and are found now are given in `found`. */
export function ticked(
  file: PaperFile,
  voters: readonly KnownVoter[],
  found: readonly string[] = [],
): PaperFile {
  const isTicked = tickedIn(file)
  const once = new Map(voters.map((voter) => [tickOf(voter), stored(voter)]))
  const added = [...once.values()].filter((voter) => !isTicked(voter))
  // A tick of this desk replaces an imported one, so that it stays if the clerk takes back that file.
  const kept = file.waiting.map((voter) => {
    const named = once.get(voter.credential)
    const again = once.get(tickOf(voter)) ?? (named?.isTicket ? undefined : named)
    return again !== undefined && again.source === undefined ? again : voter
  })
  return {
    ...file,
    waiting: [...kept, ...added],
    unclear: file.unclear.filter((name) => !found.includes(name)),
  }
}

/** Leaves out what else the list of voters says about a person. */
function stored({ name, about, credential, code, source, isTicket }: KnownVoter): KnownVoter {
  return {
    name,
    about,
    credential,
    ...(code !== undefined && { code }),
    ...(source !== undefined && { source }),
    ...(isTicket && { isTicket }),
  }
}

/** Takes back ticks ({@link tickOf}). This is possible until the voters are struck off. */
export function unticked(file: PaperFile, ticks: readonly string[]): PaperFile {
  const gone = new Set(ticks)
  return { ...file, waiting: file.waiting.filter((voter) => !gone.has(tickOf(voter))) }
}

/** Takes back the ticks that came from one file of another registrar. */
export function withoutSource(file: PaperFile, source: string): PaperFile {
  return { ...file, waiting: file.waiting.filter((voter) => voter.source !== source) }
}

/** Notes that these voters are struck off. */
export function struckOff(file: PaperFile, voters: readonly KnownVoter[]): PaperFile {
  const done = new Set(voters.map(tickOf))
  return {
    ...file,
    waiting: file.waiting.filter((voter) => !done.has(tickOf(voter))),
    sent: [...file.sent, ...file.waiting.filter((voter) => done.has(tickOf(voter)))],
  }
}
