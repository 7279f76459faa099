/**
 * Writes and reads the evidence file that an enrolment server gives to the other registrars. The file has one
 * JSON object per line. The first line holds the enrolment terms and the identity provider's keys. The
 * entries follow, and the last line holds the server's signature. The file contains names and log-ins, so it
 * is as confidential as the list of voters.
 */
import { createHash } from 'node:crypto'
import { createReadStream } from 'node:fs'
import type { JWK } from 'jose'
import * as z from 'zod'
import { isSigned, serverKeyBytes } from '../../../client/enrolment/receipts.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { reasonOf } from '../../../core/base/text.ts'
import { isObject } from '../../../core/base/unknown.ts'
import { sign } from '../../../core/crypto/signatures.ts'
import { hexSchema } from '../../../node/system/files/json-files.ts'
import { say } from '../../office/base/diagnostics/message.ts'
import { Refusal } from '../../office/base/diagnostics/refusal.ts'
import { isFailure } from '../../office/base/error.ts'
import { listOf, recordOf } from '../../office/base/files/list-schemas.ts'
import { unreadable, writeNewFileOf } from '../../office/base/files/read-write.ts'
import { mayNamePapers } from '../../office/network/queries/papers.ts'
import { readEntry } from '../entries/entry.ts'
import type { EntryStore, StoredEntry } from '../entries/entry-store.ts'
import { type EnrolmentTerms, parseExchange, SERIES } from '../entries/terms.ts'
import { EVIDENCE_LINE_MAX, MALFORMED_LINES_MAX } from '../limits.ts'
import type { EnrolmentSigner } from '../serving/enrolment-server.ts'

const TERMS: z.ZodType<EnrolmentTerms> = z.object({
  network: hexSchema(32),
  election: z.string(),
  opensAt: z.number(),
  closesAt: z.number(),
  issuer: z.string(),
  audiences: listOf(z.string()),
  acr: listOf(z.string()),
  person: recordOf(z.string()),
  exchanges: listOf(z.string()),
  series: SERIES.exactOptional(),
  backdatesTokens: z.boolean().exactOptional(),
  acceptsSessions: z.boolean().exactOptional(),
  signedUserinfo: z.boolean().exactOptional(),
  assignsAddresses: z.boolean().exactOptional(),
})
/** A file of release 0.5 lacks three fields. It names no registrars, and counts as exported too early. */
const HEAD = z.object({
  kind: z.literal('psephos enrolment evidence'),
  version: z.literal(1),
  terms: TERMS,
  electionName: z.string(),
  /** The name of the registrar, as the enrolment server itself states it. */
  registrar: z.string(),
  /** Public keys of all registrars of the election, in hexadecimal, as the network certified them. */
  registrars: listOf(z.string()).readonly().default([]),
  /** Maps each registrar's key to its name in the genesis file. */
  names: recordOf(z.string()).default({}),
  /** When the export began, by the enrolment server's clock, in milliseconds since 1970. */
  exportedAt: z.int().min(0).default(0),
  key: z.object({
    publicKey: z.string(),
    registrar: z.string(),
    until: z.number(),
    signature: z.string(),
  }),
  providerKeys: listOf<JWK>(z.looseObject({ kty: z.string(), kid: z.string().exactOptional() })).readonly(),
})

/** The first line of an evidence file. */
export type EvidenceHead = Readonly<z.infer<typeof HEAD>>

const TAIL = z.object({ entries: z.int(), signature: z.string() })

const END = 'psephos/enrolment-evidence/1'

/** Writes the evidence of an enrolment server into a new file, and returns the number of entries. */
export async function writeEvidence(
  path: string,
  head: Omit<z.input<typeof HEAD>, 'kind' | 'version' | 'key' | 'providerKeys'>,
  store: EntryStore,
  { privateKey, ...key }: EnrolmentSigner,
): Promise<number> {
  const first = {
    kind: 'psephos enrolment evidence',
    version: 1,
    ...head,
    key,
    providerKeys: await store.keys(),
  }

  const hash = createHash('sha256')
  let entries = 0
  const encodeLine = (value: unknown): string => {
    // Escape U+2028 and U+2029: Node.js reads them as line ends, and a voter can put them into an entry.
    const json = JSON.stringify(value).replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029')
    const text = `${json}\n`
    hash.update(text)
    return text
  }

  await writeNewFileOf(
    path,
    (async function* () {
      yield encodeLine(first)
      for await (const [, { replaced: _, ...stored }] of store.entries()) {
        entries++
        yield encodeLine(stored)
      }
      const signature = toHex(sign(utf8(`${END}|${hash.digest('hex')}`), privateKey))
      yield `${JSON.stringify({ entries, signature })}\n`
    })(),
    0o600,
  )

  return entries
}

/** Reads the first line of a file. */
export async function readHead(path: string): Promise<EvidenceHead> {
  for await (const text of readLines(path)) return parseHead(path, text)
  throw invalidFileError(path, 'is empty')
}

/**
 * Yields the entries of an evidence file. Throws at the end of the file if the file is incomplete or was
 * altered.
 */
export async function* readEntries(path: string): AsyncGenerator<StoredEntry> {
  const hash = createHash('sha256')
  let head: EvidenceHead | undefined
  let previousLine: string | undefined
  let entries = 0
  let malformed = 0

  for await (const text of readLines(path)) {
    head ??= parseHead(path, text)
    if (previousLine !== undefined) {
      // The last line is the signature, so a line is known to be an entry only when another line follows.
      if (entries > 0) {
        const parsed = parseJson(path, previousLine)
        if (!isObject(parsed)) throw invalidFileError(path, 'has a line that is no entry')
        const stored = parsed as unknown as StoredEntry
        if (!readEntry(stored.entry).ok && ++malformed > MALFORMED_LINES_MAX)
          throw invalidFileError(path, `has more than ${MALFORMED_LINES_MAX} lines that are no entries`)
        yield stored
      }
      hash.update(`${previousLine}\n`)
      entries++
    }
    previousLine = text
  }

  const tail = TAIL.safeParse(previousLine === undefined ? undefined : parseJson(path, previousLine))
  const signed = utf8(`${END}|${hash.digest('hex')}`)
  if (
    head === undefined ||
    tail.data?.entries !== entries - 1 ||
    !isSigned(signed, tail.data.signature, head.key.publicKey)
  )
    throw invalidFileError(path, 'is incomplete or was altered; ask for it again')
}

/** Returns the first 160 bits of the file's signed hash, in hexadecimal. Does not verify the signature. */
export async function computeFingerprint(path: string): Promise<string> {
  const hash = createHash('sha256')
  let previousLine = ''
  for await (const text of readLines(path)) {
    hash.update(previousLine)
    previousLine = `${text}\n`
  }
  return hash.digest('hex').slice(0, 40)
}

/**
 * Parses the first line of an evidence file, and verifies that a registrar has signed the enrolment server's
 * key.
 */
export function parseHead(path: string, text: string): EvidenceHead {
  const parsed = HEAD.safeParse(parseJson(path, text))
  if (!parsed.success)
    throw invalidFileError(path, 'is no evidence of an enrolment server; psephos enrolment export writes it')

  const { key, terms } = parsed.data
  if (!isSigned(serverKeyBytes(terms.network, terms.election, key), key.signature, key.registrar))
    throw invalidFileError(path, 'is from a server whose key no registrar has signed')
  if (terms.exchanges.some((json) => parseExchange(json) === undefined))
    throw invalidFileError(path, 'has an exchange that cannot be read')

  if (terms.series !== undefined && (terms.exchanges.length > 0 || !mayNamePapers(terms.election)))
    throw invalidFileError(path, 'has ballot papers that do not fit its election')

  return parsed.data
}

/**
 * Yields a file's non-empty lines. Anyone can add empty lines without breaking the signature, so skipping
 * them must be cheap.
 */
async function* readLines(path: string): AsyncGenerator<string> {
  let line = ''
  try {
    for await (const chunk of createReadStream(path, 'utf8') as AsyncIterable<string>)
      for (const [i, part] of chunk.split(/[\r\n]+/).entries()) {
        if (i > 0 && line !== '') yield line
        line = i > 0 ? part : line + part
        if (line.length > EVIDENCE_LINE_MAX) throw invalidFileError(path, 'has a line that is too long')
      }
  } catch (error) {
    throw isFailure(error) ? error : unreadable(path, error)
  }
  if (line !== '') yield line
}

function parseJson(path: string, text: string): unknown {
  try {
    return JSON.parse(text)
  } catch (error) {
    throw invalidFileError(path, `has a line that is no JSON (${reasonOf(error)})`)
  }
}

export function invalidFileError(file: string, reason: string): Refusal {
  return new Refusal('evidence-invalid', say.evidence.invalid({ file, reason }))
}
