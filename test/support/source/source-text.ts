/** Separates TypeScript source into code and text, for tests that check the project's own code. */
import assert from 'node:assert/strict'
import { parseSync, Visitor } from 'oxc-parser'

/** One file. `code` has the length and the line breaks of `text`. */
export interface SourceText {
  /** The unchanged text. */
  readonly text: string
  /** Without comments. The content of strings, templates and regular expressions is blank. */
  readonly code: string
  /** The text of each comment. */
  readonly comments: readonly string[]
}

/** Separates a source text into its parts. */
export function sourceText(text: string): SourceText {
  const { program, comments, errors } = parseSync('source.ts', text)
  assert.deepEqual(errors, [])

  const blanks: (readonly [from: number, to: number])[] = comments.map(({ start, end }) => [start, end])
  new Visitor({
    Literal({ start, end }) {
      if (`'"/`.includes(text[start]!)) blanks.push([start + 1, text.lastIndexOf(text[start]!, end - 1)])
    },
    TemplateElement: ({ start, end, tail }) => void blanks.push([start + 1, end - (tail ? 1 : 2)]),
  }).visit(program)

  let code = ''
  for (const [from, to] of blanks.sort((a, b) => a[0] - b[0]))
    code += text.slice(code.length, from) + text.slice(from, to).replace(/[^\n]/g, ' ')
  return { text, code: code + text.slice(code.length), comments: comments.map(({ value }) => value) }
}

/** Returns the line of a position, counted from 1. */
export function lineAt(text: string, position: number): number {
  return text.slice(0, position).split('\n').length
}
