/** Generates the specification's tables of limits from the constants and their comments. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as companion from '../../core/election/rules/limits.ts'
import * as ledger from '../../core/ledger/limits.ts'
import { WEB_PROTOCOLS } from '../../network/http/responses.ts'
import { PROTOCOL_LIMITS } from '../../network/protocol-limits.ts'
import { TOPIC_LIMITS } from '../../network/topic-limits.ts'
import { ROOT } from '../build/settings.ts'
import { code, oneLine, page, paragraph, table } from './markdown.ts'

/** The protocol's constants by name, written as the specification writes numbers. */
export const LIMIT_VALUES: ReadonlyMap<string, string> = new Map(
  Object.entries({ ...ledger, ...companion }).map(([name, value]) => [name, numberText(value)]),
)

/** Returns the page. A constant's meaning is the first sentence of its comment. */
export function limitsPage(): string {
  const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8')
  const sections = read('core/ledger/limits.ts').split('\n// ---- ').slice(1)
  return page(
    'Limits',
    paragraph(`Validators with other values than these would disagree about blocks. A name that ends in
      \`_MS\` is in milliseconds. The last two tables have the limits of [the wire](wire.md).`),
    sections.flatMap((text) => [
      `## ${text[0]!.toUpperCase()}${text.slice(1, text.indexOf(' --'))}`,
      constantsTable(text),
    ]),
    '## Companions',
    constantsTable(read('core/election/rules/limits.ts')),
    '## Requests',
    table(
      ['name', 'over HTTP', 'request bytes', 'chunk bytes', 'chunks', 'answer bytes', 'silence in ms'],
      Object.entries(PROTOCOL_LIMITS).map(([name, max]) => [
        code(name),
        WEB_PROTOCOLS.some((one) => one === name) ? 'yes' : 'no',
        ...[max.requestBytes, max.chunkBytes, max.chunks, max.responseBytes, max.idleMs].map(numberText),
      ]),
    ),
    '## Gossip',
    table(
      ['topic', 'payload bytes'],
      Object.entries(TOPIC_LIMITS).map(([name, max]) => [code(name), numberText(max.payloadBytes)]),
    ),
  )
}

function constantsTable(source: string): string {
  const found = source.matchAll(/(?:\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\n)?export const (\w+)/g)
  const rows = [...found].map(([, comment, name]) => {
    assert.ok(comment, `${name} needs a comment, whose first sentence goes into the specification`)
    const text = oneLine(comment.replace(/^ \*/gm, '')).replace(/ \(\S*(?:\/|\.ts)\S*\)|; see \S+(?=\.)/g, '')
    return [code(name), LIMIT_VALUES.get(name!)!, text.split(/\.(?: |$)/)[0]!]
  })
  return table(['name', 'value', 'meaning'], rows)
}

function numberText(value: number | bigint): string {
  return value === Number.MAX_SAFE_INTEGER ? 'any' : value.toLocaleString('en-US')
}
