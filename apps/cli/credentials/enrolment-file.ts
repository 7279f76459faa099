/**
 * Reads and writes the enrolment file, which is stored beside a voter's credential. It holds the entry that
 * was sent after a log-in, and the receipts of the enrolment servers. It contains no secret.
 */

import { readdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import * as z from 'zod'
import { jsonOf } from '../../../core/base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../../core/base/result.ts'
import { jsonFileText } from '../../../core/base/text.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { ignoring, ofFile } from '../../office/base/error.ts'
import { readText, replaceFile } from '../../office/base/files/read-write.ts'

const FILE_BYTES_MAX = 1024 * 1024
const ENDING = '.enrolment.json'

const KEY = z.object({
  publicKey: z.string(),
  registrar: z.string(),
  until: z.number(),
  signature: z.string(),
})
const SHAPE = z.object({
  psephos: z.literal('enrolment'),
  election: z.string(),
  /** The name of the chosen ballot paper. */
  paper: z.string().optional(),
  /** Whether an exchange prevents registrars from seeing who votes. */
  hidesWhoVotes: z.boolean(),
  nonce: z.string(),
  /** The entry, without the log-in's token. */
  entry: z.looseObject({
    tickets: z.array(z.looseObject({ election: z.string(), credential: z.string() })).readonly(),
  }),
  /**
   * The registrar who runs the enrolment server that the voter chose. The voter asks this registrar for help.
   */
  registrar: z.string(),
  /** The contact details of `registrar`. */
  contact: z.string().optional(),
  closesAt: z.number(),
  /**
   * The enrolment server at which the log-in began. The log-in can be resumed only there, because no other
   * server must see the nonce before the entry is sent. Files from earlier releases do not have this field.
   */
  begunAt: z.string().exactOptional(),
  /**
   * Marks the attempt as failed, and names the enrolment server through which the voter logged in. The field
   * is set before the entry is sent, and removed once most servers have stored the entry. If a later run of
   * the command finds the field set, that run must make a new credential.
   */
  failedAt: z.string().exactOptional(),
  /**
   * Whether one server's refusal may keep the entry off the roll, although most enrolment servers have stored
   * the entry.
   */
  isInDoubt: z.boolean().exactOptional(),
  /** The enrolment servers' receipts; empty until a server has stored the entry. */
  receipts: z
    .array(
      z.object({
        desk: z.string(),
        receipt: z.object({ tickets: z.string(), time: z.number(), key: KEY, signature: z.string() }),
      }),
    )
    .readonly(),
})

/** The entry that a voter has sent, or was about to send, for a credential. */
export type EnrolmentFile = Readonly<Omit<z.infer<typeof SHAPE>, 'psephos'>>

/** Returns the path of the enrolment file, given the path of the credential's file. */
export function enrolmentPath(credential: string): string {
  return credential + ENDING
}

/** Reads the enrolment file beside a credential's file; undefined if there is none. */
export async function readEnrolmentFile(credential: string): Promise<EnrolmentFile | undefined> {
  const path = enrolmentPath(credential)
  const text = await readText(path, FILE_BYTES_MAX).catch(ignoring('file-not-found'))
  return text === undefined ? undefined : ofFile(path, parseEnrolmentFile(text))
}

export function parseEnrolmentFile(text: string): Result<EnrolmentFile, CodedError<'enrolment-malformed'>> {
  const { data } = SHAPE.safeParse(jsonOf(text))
  return data ? ok(data) : refuse('enrolment-malformed', 'it is damaged, or is not a file of psephos')
}

/**
 * Finds the entry from an earlier attempt to enrol for an election, and returns it as JSON. Searches the
 * whole directory that contains the credential's file, because after a refusal the voter may have tried again
 * with another file name.
 */
export async function loadEarlierEntry(credential: string, election: string): Promise<string | undefined> {
  const directory = dirname(credential)
  const entries = await readdir(directory, { withFileTypes: true }).catch(() => [])
  const names = entries.flatMap((entry) => (entry.isFile() && entry.name.endsWith(ENDING) ? entry.name : []))
  for (const name of names.sort()) {
    const file = await readEnrolmentFile(join(directory, name).slice(0, -ENDING.length)).catch(ignoreError)
    if (file?.election === election) return JSON.stringify(file.entry)
  }
  return undefined
}

export async function writeEnrolmentFile(credential: string, file: EnrolmentFile): Promise<void> {
  await replaceFile(enrolmentPath(credential), jsonFileText({ psephos: 'enrolment', ...file }), 0o600)
}
