/** Rewrites and merges the files of evidence of enrolment servers. */

import { createHash } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { decodeJwt } from 'jose'
import type { EnrolmentTerms } from '../../../apps/enrolment/entries/terms.ts'
import type { EvidenceHead } from '../../../apps/enrolment/evidence/file.ts'
import type { MergedEvidence } from '../../../apps/enrolment/evidence/merge.ts'
import { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sign } from '../../../core/crypto/signatures.ts'
import { inTemporaryDirectory } from '../basics/temporary-directory.ts'
import { privateKeyOf } from '../ledger/ledger-builders.ts'
import { anEnrolmentSigner } from './enrolment-server.ts'
import { mergeEvidence } from './merge.ts'
import { anEnrolment, SERVERS, type ServerContents, type TestEnrolment } from './merged-servers.ts'

/** A list of voters without weights. */
export const THREE_VOTERS = 'Name;Email\nAda;ada@x.example\nBen;ben@x.example\nCy;cy@x.example\n'

let shared: TestEnrolment | undefined

/** Returns the same enrolment to all tests. It has no state, and needs five key ceremonies. */
export function sharedEnrolment(): TestEnrolment {
  shared ??= anEnrolment()
  return shared
}

/** The end of enrolment in files of an election whose enrolment is over. */
export const CLOSES_AT = 1_700_000_000_000
/** A time at which no late entry can come any more. */
export const FINAL: number = CLOSES_AT + 3_600_000

/** Changes to the head of a file. The text `NESTED` stands for a value with 100,000 levels. */
export type HeadChanges = Partial<Omit<EvidenceHead, 'terms' | 'exportedAt'>> & {
  readonly terms?: Partial<EnrolmentTerms>
  readonly exportedAt?: number | undefined
}

/**
 * Writes a file with these lines of entries, and signs it as the server of the registrar with this number.
 */
export function signedFile(
  number: number,
  head: { readonly terms: EnrolmentTerms },
  entries: readonly string[],
): Buffer {
  const registrar = `registrar ${number}`
  const { network, election } = head.terms
  const { privateKey, ...key } = anEnrolmentSigner(network, election, privateKeyOf(registrar), 9e12)
  // JSON.stringify cannot write a value that is nested so deeply.
  const nested = '['.repeat(100_000) + ']'.repeat(100_000)
  const line = JSON.stringify({ ...head, key }).replace('"NESTED"', nested)
  const text = `${[line, ...entries].join('\n')}\n`
  const hash = createHash('sha256').update(text).digest('hex')
  const signature = toHex(sign(utf8(`psephos/enrolment-evidence/1|${hash}`), privateKey))
  return Buffer.from(`${text}${JSON.stringify({ entries: entries.length, signature })}\n`)
}

/** Makes a file into that of one server among three. With `people`, only their e-mail addresses stay. */
export function fileOf(
  number: number,
  file: Uint8Array,
  changes: HeadChanges = {},
  people?: readonly string[],
): Buffer {
  const [first, ...lines] = Buffer.from(file).toString().trim().split('\n').slice(0, -1)
  const old = JSON.parse(first!) as EvidenceHead
  const terms = { ...old.terms, audiences: ['desk', 'second', 'third'], ...changes.terms }
  const head = { ...old, registrar: `registrar ${number}`, ...changes, terms }
  const stays = (line: string): boolean =>
    people?.includes(String(decodeJwt(JSON.parse(line).entry.token).email)) ?? true
  return signedFile(number, head, lines.filter(stays))
}

/** Makes the file of a registrar's server with the entries of some people in `all`. */
export function partOf(
  all: Uint8Array,
  number: number,
  people: readonly string[],
  exportedAt: number = FINAL,
): Buffer {
  return fileOf(number, all, { exportedAt }, people)
}

/** Merges files for this list of voters. */
export function mergeFiles(files: readonly Uint8Array[], list: string): Promise<MergedEvidence> {
  return inTemporaryDirectory(async (directory) => {
    const paths = files.map((_, i) => join(directory, `${i}`))
    await Promise.all(paths.map((path, i) => writeFile(path, files[i]!)))
    return mergeEvidence(paths, unwrap(readVoterList(utf8(list))))
  })
}

/** Merges the files of the three servers of the shared enrolment for this list of voters. */
export function mergeServers(
  list: string,
  contents: (desk: string, index: number) => ServerContents,
): Promise<MergedEvidence> {
  return inTemporaryDirectory(async (directory) => {
    const files = SERVERS.map((desk, i) => sharedEnrolment().evidence(directory, desk, contents(desk, i)))
    return mergeEvidence(await Promise.all(files), unwrap(readVoterList(utf8(list))))
  })
}
