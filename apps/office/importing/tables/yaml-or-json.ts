/** Reads hand-written files in YAML 1.2 or JSON. Accepts the curly quotation marks of word processors. */

import { isNode, isScalar, type Scalar, visit } from 'yaml'
import { type CodedError, ok, type Result, refuse } from '../../../../core/base/result.ts'
import { isObject } from '../../../../core/base/unknown.ts'
import { parseYaml } from '../../../../node/home/yaml-file.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { readUnicode } from '../../base/files/decode-text.ts'
import { readBytesAs } from '../../base/files/read-write.ts'
import { oneLine } from '../../base/format/text.ts'
import { DRAFT_BYTES_MAX } from '../../base/limits.ts'

type FieldsRefusal = CodedError<'file-malformed' | 'file-unreadable'>

/**
 * The fields whose values are numbers or booleans. All other values are read as strings, even an answer such
 * as 2027 or true.
 */
const NO_TEXTS: ReadonlySet<string> = new Set([
  'min',
  'max',
  'blank',
  'lot',
  'logIn',
  'registrarThreshold',
  'trusteeThreshold',
  'ballots',
  'result',
  'weights',
  'seats',
  'points',
  'exchange',
  'randomOrder',
  'port',
  'pace',
])

/** The fields whose texts voters read. A slip in any other field only gets a warning. */
const FREE_TEXTS =
  /^(?:name|description|question|answers|statement|grades|electorates|paperPlace|administrator|credentialAuthority)$/

/** `extra` holds arbitrary JSON for Belenios. */
const FIELDS = {
  verbatim: 'extra',
  amounts: new Map(Object.entries({ costs: false, result: true, invalid: true, weights: true, for: true })),
  isFreeText: (fields: readonly string[]): boolean =>
    FREE_TEXTS.test(fields.at(-1) ?? '') || fields.includes('lists') || fields[0] === 'translations',
}

/**
 * Parses a YAML or JSON file in Unicode. An error names the line. A text that YAML cuts, joins or splits is refused, or
 * reported to `warn` if the author may have meant it so.
 */
export function readStructured(
  bytes: Uint8Array,
  warn?: (line: string) => void,
): Result<unknown, FieldsRefusal> {
  const text = readUnicode(bytes)
  if (!text.ok) return text

  const read = parseYaml(straightenQuotes(text.value), FIELDS)
  if (read.fault) return refuse('file-malformed', `line ${read.fault.line}: ${read.fault.reason}`)
  const { document, slips } = read
  for (const { line, reason } of slips) warn?.(`line ${line}: ${reason}`)

  visit(document, {
    Pair(_, { key, value }) {
      const name = isScalar(key) ? String(key.value) : ''
      if (name === FIELDS.verbatim) return visit.SKIP
      if (!NO_TEXTS.has(name)) return undefined
      if (isNode(value))
        visit(value, {
          Scalar(_, node) {
            node.value = parseScalar(node)
          },
        })
      return visit.SKIP
    },
    Scalar(key, node) {
      // A key can name an answer such as True or 1.10, so it keeps its spelling, too.
      if (node.value === null || (key === 'key' && typeof node.value === 'string')) return
      node.value = writtenText(node).trim()
    },
  })

  const value: unknown = document.toJS()
  return isObject(value)
    ? ok(value)
    : refuse(
        'file-malformed',
        'it has no fields; write them as "name: The town pool", one a line, or as JSON',
      )
}

/** Reads a file of YAML or JSON, and warns of doubtful lines. */
export function loadStructured(path: string, { warn }: Pick<Reporter, 'warn'>): Promise<unknown> {
  return readBytesAs(path, DRAFT_BYTES_MAX, (bytes) =>
    readStructured(bytes, (line) => warn(`${path}: ${oneLine(line)}`)),
  )
}

/**
 * Parses a number or boolean as people write it, such as "12", １２ or yes. An ambiguous value stays a string,
 * so the schema refuses it. For example, 1.000 means one to some people and a thousand to others.
 */
function parseScalar(node: Scalar): unknown {
  const text = writtenText(node).normalize('NFKC').trim()
  if (/^-?\d{1,15}(?:\.0{1,2})?$/.test(text)) return Number(text)
  if (/^(?:yes|on|true)$/i.test(text)) return true
  if (/^(?:no|off|false)$/i.test(text)) return false
  return typeof node.value === 'number' ? text : node.value
}

function writtenText({ value, source = '' }: Scalar): string {
  return typeof value === 'string' ? value : source
}

/**
 * Replaces typographic quotation marks around JSON keys and strings by plain ones. Does so only if the first
 * key or string of the file begins with a typographic mark.
 */
function straightenQuotes(text: string): string {
  if (!/^\s*[[{]\s*[“”„‟«»]/.test(text)) return text
  return text.replace(/[“”„‟«»](?<=[[{,:]\s*.)|[“”„‟«»](?=\s*[\]},:])/g, '"')
}
