/** Writes the files from which `psephos vote` reads a voter's answers. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

let directory: string | undefined
let count = 0

/** Returns a value of `--answers` for this JSON, in the form that every release reads. */
export function answersFile(json: string): string {
  if (directory === undefined) {
    const made = mkdtempSync(join(tmpdir(), 'psephos-answers-'))
    process.once('exit', () => rmSync(made, { recursive: true, force: true }))
    directory = made
  }
  const path = join(directory, `${++count}.json`)
  writeFileSync(path, json)
  return `@${path}`
}
