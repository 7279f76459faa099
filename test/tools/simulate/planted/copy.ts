/** Makes edited copies of source files in memory. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../../../support/source/source-files.ts'
import type { Edit, PlantedBug } from './types.ts'

/** Returns the text with the edit made. Throws unless the text to find is there exactly once. */
export function edited(text: string, { file, find, replace }: Edit): string {
  const first = text.indexOf(find)
  if (first < 0)
    throw new Error(`${file} has no text '${find}': adapt the planted bug to what the file says now`)
  if (text.indexOf(find, first + 1) >= 0)
    throw new Error(`${file} has the text '${find}' more than once: find more of it`)
  if (find === replace) throw new Error(`${file}: '${find}' is replaced by itself`)
  return text.slice(0, first) + replace + text.slice(first + find.length)
}

/** Returns the files that a bug changes, each with its text after all edits. */
export function editedFiles({ edits }: PlantedBug): ReadonlyMap<string, string> {
  const texts = new Map<string, string>()
  for (const edit of edits) texts.set(edit.file, edited(texts.get(edit.file) ?? readSource(edit.file), edit))
  return texts
}

/** Reads a file by its path from the checkout. */
export function readSource(file: string): string {
  return readFileSync(join(ROOT, file), 'utf8')
}
