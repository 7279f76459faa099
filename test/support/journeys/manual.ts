/** Takes commands and files from the code blocks of the README and the guides. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../source/source-files.ts'

/** Returns the indented and fenced blocks of a document, or of one section with its subsections. */
export function blocksIn(path: string, heading?: string): readonly string[] {
  const parts = /^(#+) (.*)|^```.*\n([\s\S]*?)^```|(?<=\n\n)((?: {4}.*\n|\n(?= {4}))+)/gm
  const blocks: string[] = []
  let level = heading === undefined ? 0 : undefined
  for (const [, marks, title, fenced, indented] of readFileSync(join(ROOT, path), 'utf8').matchAll(parts)) {
    if (level === undefined) level = title === heading ? marks?.length : undefined
    else if (marks === undefined) blocks.push(fenced ?? indented?.replace(/^ {4}/gm, '') ?? '')
    else if (marks.length <= level) break
  }
  assert.ok(blocks.length > 0, `${path} has no code under "${heading}"`)
  return blocks
}

/** Returns each line of the blocks as a command, with its comment, continuation lines and here-document. */
export function commandsIn(path: string, heading?: string): readonly string[] {
  const command = /\S.*<< ?'?(\w+)'?.*\n[\s\S]*?^\1$|\S(?:.*\\\n)*.*/gm
  return blocksIn(path, heading)
    .flatMap((block) => block.match(command) ?? [])
    .filter((line) => !line.startsWith('#'))
}

/** Returns the first command of a document that contains these words. */
export function commandIn(path: string, words: string): string {
  return commandsIn(path).find((line) => line.includes(words)) ?? assert.fail(`${path} lacks "${words}"`)
}
