/**
 * The file beside a voter's credential: what was handed in for it after a log-in, and the receipts of the
 * desks. It has no secret.
 */
import { readdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import * as z from 'zod'
import type { DeskReceipt, PreparedLogIn } from '../../../client/index.ts'
import { ok, type Refusal, type Result, refuse } from '../../../core/base/index.ts'
import { OfficeError, ofFile } from '../../office/error.ts'
import { readText, replaceFile } from '../../office/files.ts'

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
  /** Whether an exchange prevents registrars from seeing who votes. */
  hidesWhoVotes: z.boolean(),
  nonce: z.string(),
  entry: z.looseObject({ tickets: z.array(z.looseObject({ election: z.string(), credential: z.string() })) }),
  registrar: z.string(),
  contact: z.string().exactOptional(),
  closesAt: z.number(),
  begunAt: z.string().exactOptional(),
  failedAt: z.string().exactOptional(),
  isInDoubt: z.boolean().exactOptional(),
  receipts: z.array(
    z.object({
      desk: z.string(),
      receipt: z.object({ tickets: z.string(), time: z.number(), key: KEY, signature: z.string() }),
    }),
  ),
})

/** What a voter has handed in for a credential, or was about to. */
export interface EnrolmentFile extends Pick<PreparedLogIn, 'nonce' | 'hidesWhoVotes'> {
  readonly election: string
  /** Without the log-in. */
  readonly entry: {
    readonly tickets: readonly { readonly election: string; readonly credential: string }[]
  }
  /** The registrar whose desk the voter chose. The voter asks there for help. */
  readonly registrar: string
  /** How to reach that office. */
  readonly contact?: string
  readonly closesAt: number
  /** The only desk that may see the nonce before the hand-in. Older files do not say it. */
  readonly begunAt?: string
  /**
   * The desk of the log-in, from the hand-in until most desks have stored the entry. The next log-in needs a
   * new credential.
   */
  readonly failedAt?: string
  /** Whether a refusal may keep the entry off the roll, although most desks have stored it. */
  readonly isInDoubt?: boolean
  /** Empty until a desk has stored the entry. */
  readonly receipts: readonly DeskReceipt[]
}

/** The path of the file for a credential. */
export function enrolmentPath(credential: string): string {
  return credential + ENDING
}

/** Reads the file for a credential; undefined if there is none. */
export async function readEnrolmentFile(credential: string): Promise<EnrolmentFile | undefined> {
  const path = enrolmentPath(credential)
  const text = await readText(path, FILE_BYTES_MAX).catch((error: unknown) => {
    if (error instanceof OfficeError && error.code === 'file-not-found') return undefined
    throw error
  })
  return text === undefined ? undefined : ofFile(path, parseEnrolmentFile(text))
}

export function parseEnrolmentFile(text: string): Result<EnrolmentFile, Refusal<'enrolment-malformed'>> {
  const wrong = refuse('enrolment-malformed', 'it is damaged, or is not a file of psephos')
  try {
    const read = SHAPE.safeParse(JSON.parse(text))
    return read.success ? ok(read.data) : wrong
  } catch {
    return wrong
  }
}

/**
 * Finds the entry of an earlier try for an election, as JSON. It looks in the whole directory of the
 * credential, because a desk's refusal can make the voter try again with another file.
 */
export async function earlierEntry(credential: string, election: string): Promise<string | undefined> {
  const directory = dirname(credential)
  const found = await readdir(directory, { withFileTypes: true }).catch(() => [])
  const names = found.filter((one) => one.isFile() && one.name.endsWith(ENDING)).map(({ name }) => name)
  for (const name of names.sort()) {
    const file = await readEnrolmentFile(join(directory, name).slice(0, -ENDING.length)).catch(
      () => undefined,
    )
    if (file?.election === election) return JSON.stringify(file.entry)
  }
  return undefined
}

export async function writeEnrolmentFile(credential: string, file: EnrolmentFile): Promise<void> {
  const text = JSON.stringify({ psephos: 'enrolment', ...file }, null, 2)
  await replaceFile(enrolmentPath(credential), `${text}\n`, 0o600)
}
