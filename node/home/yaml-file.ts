/**
 * Parses hand-written YAML 1.2 (including JSON) and explains syntax errors to the author. Used for
 * every YAML file: the settings of servers, and the files that clerks write.
 */
import {
  type Alias,
  type Document,
  isScalar,
  Lexer,
  LineCounter,
  Parser,
  parseDocument,
  type Scalar,
  visit,
} from 'yaml'
import { findSlips, type YamlFields, type YamlSlip } from './yaml-slips.ts'

export interface YamlError {
  readonly line?: number
  readonly reason: string
}

export type YamlDocument =
  | { readonly fault: YamlError }
  | {
      readonly fault?: undefined
      /** It has no aliases. */
      readonly document: Document
      /** The values that YAML may read otherwise than their author meant. */
      readonly slips: readonly Required<YamlError>[]
      lineAt(offset: number): number
    }

/** Maximum depth of lists and fields. The library recurses, and a draft has about ten levels. */
const MAX_YAML_DEPTH = 100
/** Maximum number of words and signs. Each takes up to a kilobyte of memory, and a full draft has far fewer. */
const MAX_YAML_TOKENS = 300_000

/**
 * Parses YAML with \n line endings. Unusual whitespace in the indentation or after a field's colon is treated
 * as plain spaces. A file that is indented with tabs alone is also accepted. A field without a value is left out,
 * so that it has its default. A free text that YAML has surely cut or split is a fault.
 */
export function parseYaml(typed: string, fields: YamlFields = {}): YamlDocument {
  const text = normaliseYamlWhitespace(typed)
  const excess = findExcess(text)
  if (excess !== undefined) return { fault: excess }

  const lines = new LineCounter()
  // The library compares each key with all earlier ones, which takes a minute for 60,000 keys.
  const options = { version: '1.2', prettyErrors: false, lineCounter: lines, uniqueKeys: false } as const
  const document = parseDocument(text, options)
  const lineAt = (offset: number): number => lines.linePos(offset).line

  const [error] = document.errors
  if (error !== undefined) {
    const line = lineAt(error.pos[0])
    const reason = EXPLAINED[error.code]?.(text.split('\n')[line - 1]?.trim() ?? '') ?? error.message
    return { fault: { line, reason } }
  }

  const repeated = findRepeatedKey(document)
  if (repeated !== undefined) {
    const reason = `"${repeated.source?.slice(0, 60)}" is given twice; keep only one`
    return { fault: { line: lineAt(repeated.range![0]), reason } }
  }

  const alias = findAlias(document)
  if (alias !== undefined) {
    const reason = 'it has an alias (*name); repeat the value, or put a text with * in quotation marks'
    return { fault: { line: lineAt(alias.range![0]), reason } }
  }

  const found = findSlips(document, text, fields)
  const withLine = ({ offset, reason }: YamlSlip): Required<YamlError> => ({ line: lineAt(offset), reason })
  const sure = found.find(({ isPlausible }) => !isPlausible)
  if (sure !== undefined) return { fault: withLine(sure) }

  dropEmptyFields(document, fields)
  return { document, lineAt, slips: found.map(withLine) }
}

/** Checks the limits before the library builds a document. */
function findExcess(text: string): YamlError | undefined {
  const parser = new Parser()
  let tokens = 0
  for (const token of new Lexer().lex(text)) {
    Array.from(parser.next(token))
    const isDeep = parser.stack.length > MAX_YAML_DEPTH
    if (!isDeep && ++tokens <= MAX_YAML_TOKENS) continue

    const excess = isDeep ? `it has more than ${MAX_YAML_DEPTH} levels` : 'it has too many fields and values'
    const line = text.slice(0, parser.offset).split('\n').length
    return { line, reason: `${excess}; is it the right file?` }
  }
  return undefined
}

function findAlias(document: Document): Alias | undefined {
  let alias: Alias | undefined
  visit(document, {
    Alias(_, node) {
      alias = node
      return visit.BREAK
    },
  })
  return alias
}

function findRepeatedKey(document: Document): Scalar | undefined {
  let repeated: Scalar | undefined
  visit(document, {
    Map(_, { items }) {
      const seen = new Set<unknown>()
      const keys = items.map(({ key }) => key).filter(isScalar)
      repeated = keys.find(({ value }) => seen.size === seen.add(value).size)
      return repeated && visit.BREAK
    },
  })
  return repeated
}

function dropEmptyFields(document: Document, { verbatim }: YamlFields): void {
  // "Null" is also a surname, and the German word for zero.
  const isWord = ({ source }: Scalar): boolean => source === 'Null' || source === 'NULL'
  visit(document, {
    Map(_, map) {
      map.items = map.items.filter(
        ({ key, value }) =>
          String(key) === verbatim || !isScalar(value) || value.value !== null || isWord(value),
      )
    },
    Pair: (_, { key }) => (String(key) === verbatim ? visit.SKIP : undefined),
    Scalar(_, node) {
      if (node.value === null && isWord(node)) node.value = node.source
    },
  })
}

const explainMalformedYamlLine = (line: string): string =>
  `"${line.slice(0, 60)}" is not a field; write it as "name: value". Put a text with ": " in quotation marks, and a comment after #`
const EXPLAINED: Readonly<Record<string, (line: string) => string>> = {
  MULTILINE_IMPLICIT_KEY: explainMalformedYamlLine,
  BLOCK_AS_IMPLICIT_KEY: explainMalformedYamlLine,
  TAB_AS_INDENT: () => 'the line begins with a tab, others with blanks; use blanks',
}

/**
 * Replaces unusual whitespace around field names and before list dashes with spaces. Leaves the values
 * unchanged.
 */
function normaliseYamlWhitespace(text: string): string {
  // Remove a Markdown code fence, which often surrounds a file that was copied from a chat or a web page.
  const fenced = /^\s*```[^\n]*(\n[\s\S]*\n)```\s*$/.exec(text)?.[1] ?? text
  const hasOnlyTabs = !/^ /m.test(fenced)
  return fenced
    .replace(/^[^\S\n]+(?=- |["']?\w+["']?:)/gm, (blanks) =>
      (hasOnlyTabs ? blanks.replaceAll('\t', '  ') : blanks).replace(/[^\S\t]/g, ' '),
    )
    .replace(/^( *(?:- +)?["']?\w+["']?:)[^\S\n\t ]+/gm, '$1 ')
}
