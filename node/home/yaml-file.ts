/**
 * Parses hand-written YAML 1.2 (including JSON) and explains syntax errors to the author. Used for
 * `node.yaml` and for the files that clerks write.
 */
import { type Document, LineCounter, parseDocument } from 'yaml'

export interface YamlError {
  readonly line?: number
  readonly reason: string
}

export interface YamlDocument {
  readonly document: Document
  readonly fault?: YamlError
  lineAt(offset: number): number
}

/**
 * Parses YAML with \n line endings. Unusual whitespace in the indentation or after a field's colon is treated
 * as plain spaces. A file that is indented with tabs alone is also accepted.
 */
export function parseYaml(typed: string): YamlDocument {
  const text = normaliseYamlWhitespace(typed)
  const lines = new LineCounter()
  const document = parseDocument(text, { version: '1.2', prettyErrors: false, lineCounter: lines })
  const lineAt = (offset: number): number => lines.linePos(offset).line

  const [error] = document.errors
  if (error === undefined) return { document, lineAt }
  const line = lineAt(error.pos[0])
  const reason = EXPLAINED[error.code]?.(text.split('\n')[line - 1]?.trim() ?? '') ?? error.message
  return { document, lineAt, fault: { line, reason } }
}

const explainMalformedYamlLine = (line: string): string =>
  `"${line.slice(0, 60)}" is not a field; write it as "name: value", and a comment after #`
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
