/**
 * Reads the entries that voters hand in for the roll. An entry is written by `psephos credentials enrol` and
 * holds a name, a public credential and a proof.
 *
 * A file of entries is CSV, a JSON array, or one JSON object per line. It may be several voters' files joined
 * together.
 */

import * as z from 'zod'
import { fromHex, jsonOf, toHex } from '../../../../core/base/bytes.ts'
import { csvLine, plainCell } from '../../../../core/base/csv.ts'
import { type CodedError, ok, type Result } from '../../../../core/base/result.ts'
import { isCredential } from '../../../../core/election/voters/credentials.ts'
import {
  type Enrolment,
  type EnrolmentTexts,
  enrolmentTexts,
  verifyEnrolment,
} from '../../../../core/election/voters/enrolment.ts'
import { say } from '../../base/diagnostics/message.ts'
import { refusal } from '../../base/diagnostics/refusal.ts'
import { readTextBytes } from '../../base/files/decode-text.ts'
import { headingKey, kindOf } from '../../importing/tables/headings.ts'
import { readList } from '../../importing/tables/read.ts'
import { cleanName, voterNameError } from '../../importing/voters/names.ts'
import { withPlainNumbers } from '../../importing/voters/whole-numbers.ts'
import { HEADING_ROWS_MAX } from './credentials-file.ts'
import { POINT_BYTES } from './issue.ts'
import { credentialsOf, unreadLineError } from './unread.ts'

/** An entry and its position in the file. `enrolment` is undefined if the entry is malformed. */
export interface EnrolmentEntry {
  /** The position as text, such as `line 3`, or `entry 3` if the file is a JSON array. */
  readonly place: string
  readonly enrolment: Enrolment | undefined
  /** Whether the entry is in a hidden row of a workbook. */
  readonly isHidden?: boolean
}

const PROOF_BYTES = 64

const TEXTS = z.looseObject({ name: z.string(), credential: z.string(), proof: z.string() })

/** Encodes an enrolment as a line of CSV. */
export function enrolmentLine(enrolment: Enrolment): string {
  const { name, credential, proof } = enrolmentTexts(enrolment)
  return csvLine([name, credential, proof])
}

/**
 * Verifies an entry's proof. The proof covers the voter's name, but a spreadsheet program may have changed
 * the whitespace in the name. So the name is tried both as written and with normalised whitespace.
 */
export function isProven(uuid: string, enrolment: Enrolment): boolean {
  const names = [enrolment.name, cleanName(enrolment.name)]
  return names.some((name) => verifyEnrolment(uuid, { ...enrolment, name }).ok)
}

/**
 * Parses the entries in a file. A malformed entry does not affect the others. Returns an error if the file
 * cannot be read as CSV, a workbook or JSON, if it has no entries, or if the parser has overlooked an entry.
 */
export function readEnrolments(
  bytes: Uint8Array,
): Result<readonly EnrolmentEntry[], CodedError<'enrolments-invalid'>> {
  const text = readTextBytes(bytes)
  const entries =
    text.ok && /^\s*[[{]/.test(text.value.text)
      ? ok(parseJsonEntries(text.value.text))
      : parseListEntries(bytes)
  if (!entries.ok) return entries
  if (entries.value.length === 0) return refusal('enrolments-invalid', say.codesFile.noEntry)

  const read = entries.value.flatMap(({ enrolment }) =>
    enrolment ? [{ credential: toHex(enrolment.credential), proof: toHex(enrolment.proof) }] : [],
  )
  // Check whether the parser has overlooked an entry. Skip this check if an entry is malformed, because
  // callers refuse such a file anyway.
  const fault = read.length === entries.value.length ? unreadLineError(bytes, read) : undefined
  return fault === undefined ? entries : refusal('enrolments-invalid', fault)
}

/**
 * Reads a JSON array, or one object per line. Also accepts extra commas and objects that span several lines,
 * because editors and other programs produce both.
 */
function parseJsonEntries(text: string): readonly EnrolmentEntry[] {
  const whole = jsonOf(text)
  if (Array.isArray(whole))
    return whole.map((value: unknown, i) => ({ place: `entry ${i + 1}`, enrolment: parseJsonEntry(value) }))

  const lines = text.split('\n').map((line, i) => ({ text: line, line: i + 1 }))
  const isOnePerLine = jsonOf(lines.find(({ text }) => text.trim() !== '')?.text ?? '') !== undefined
  const pieces = isOnePerLine ? lines : splitObjects(text)
  return pieces
    .filter(({ text }) => text.trim() !== '')
    .map(({ text, line }) => ({ place: `line ${line}`, enrolment: parsePiece(text) }))
}

/**
 * Splits a text into pieces. Each piece is a flat (not nested) JSON object, or the text between two objects.
 * Drops the brackets and commas of an enclosing array.
 */
function splitObjects(text: string): readonly { readonly text: string; readonly line: number }[] {
  let line = 1
  return (text.match(/\{[^{}]*\}?|[^{]+/g) ?? []).map((piece) => {
    const blanks = /^[\s,[\]]*/.exec(piece)?.[0] ?? ''
    const object = {
      text: piece.slice(blanks.length).replace(/,\s*\}$/, '}'),
      line: line + blanks.split('\n').length - 1,
    }
    line += piece.split('\n').length - 1
    return object
  })
}

/**
 * Reads entries from CSV or a workbook. Clerks may have added a header row or extra columns, and may have
 * pasted a whole entry into a single cell.
 */
function parseListEntries(bytes: Uint8Array): ReturnType<typeof readEnrolments> {
  const list = readList(bytes)
  if (!list.ok) return refusal('enrolments-invalid', list.error.words!)

  const rows = list.value.sheets.map(withPlainNumbers)[0]?.rows ?? []
  const first = rows.findIndex(({ cells }) => credentialsOf(cells.join()).length > 0)
  // Look for the header row only above the first entry. A header row further down was pasted in with one
  // voter's file, and does not describe the other rows.
  const titles = rows.slice(0, first === -1 ? HEADING_ROWS_MAX : Math.min(first, HEADING_ROWS_MAX))
  const top = titles.findIndex(({ cells }) => isHeadingOfEntries(cells))
  const heading = rows[top]?.cells ?? []
  const nameAt = heading.findIndex((cell) => kindOf(cell) === 'name')

  return ok(
    rows
      .slice(top + 1)
      .filter(({ cells }) => !isHeadingOfEntries(cells))
      .map(({ number, cells, isHidden }) => ({
        place: `line ${number}`,
        enrolment: toRowEnrolment(cells, nameAt),
        ...(isHidden && { isHidden }),
      })),
  )
}

function isHeadingOfEntries(cells: readonly string[]): boolean {
  return cells.some((cell) => headingKey(cell) === 'credential') && !cells.some((cell) => /\d/.test(cell))
}

/**
 * Reads the entry in a row. Returns undefined if the row also has a second credential or a second name,
 * because a clerk and the program might then see different entries in that row.
 */
function toRowEnrolment(cells: readonly string[], nameAt: number): Enrolment | undefined {
  const entry = findEnrolment(cells, nameAt)
  if (entry === undefined) return undefined

  const entryCredential = toHex(entry.credential)
  const credentials = cells.filter(
    (cell) => cell !== entry.name && (isCredential(cell) || fromHex(cell, POINT_BYTES)),
  )
  if (credentials.some((cell) => cell.toLowerCase() !== entryCredential)) return undefined
  const isTwice = credentials.length > 0 && cells.some((cell) => WHOLE_ENTRY.test(cell))
  return isTwice && cells[Math.max(nameAt, 0)] !== entry.name ? undefined : entry
}

/** Matches the credential and proof at the end of a cell into which a whole CSV entry was pasted. */
const WHOLE_ENTRY = /,[\da-f]{64},[\da-f]{128}$/i

/**
 * Reads an entry from a row's cells. The credential and the proof are recognised by their lengths. If there
 * is no name column, the name is taken from the only other non-empty cell. If several other cells are
 * non-empty, the name is taken from the cell before the credential.
 */
function findEnrolment(cells: readonly string[], nameAt: number): Enrolment | undefined {
  const line = cells.find((cell) => WHOLE_ENTRY.test(cell))
  if (line !== undefined) {
    const [credential = '', proof = ''] = line.split(',').slice(-2)
    const name = line.slice(0, -credential.length - proof.length - 2).replace(/^"([\s\S]*)"$/, '$1')
    return parseTexts({ name: plainCell(name.replaceAll('""', '"')), credential, proof })
  }

  const credentialAt = cells.findIndex((cell) => fromHex(cell, POINT_BYTES))
  const proofAt = cells.findIndex((cell) => fromHex(cell, PROOF_BYTES))
  const others = cells.filter((cell, i) => cell !== '' && i !== credentialAt && i !== proofAt)
  const name = (nameAt >= 0 ? cells[nameAt] : others.length === 1 ? others[0] : cells[credentialAt - 1]) ?? ''
  return parseTexts({ name, credential: cells[credentialAt] ?? '', proof: cells[proofAt] ?? '' })
}

/**
 * Parses one piece of JSON as an entry. Returns undefined without parsing if the text is too short to hold a
 * proof, because a failing `JSON.parse` is slow.
 */
function parsePiece(text: string): Enrolment | undefined {
  return text.length < 2 * PROOF_BYTES ? undefined : parseJsonEntry(jsonOf(text))
}

function parseJsonEntry(value: unknown): Enrolment | undefined {
  const { data } = TEXTS.safeParse(value)
  return data && parseTexts(data)
}

function parseTexts(texts: EnrolmentTexts): Enrolment | undefined {
  const name = texts.name.trim()
  const credential = fromHex(texts.credential.trim(), POINT_BYTES)
  const proof = fromHex(texts.proof.trim(), PROOF_BYTES)
  return credential && proof && voterNameError(name) === undefined ? { name, credential, proof } : undefined
}
