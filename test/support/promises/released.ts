/**
 * What the manual of the newest release offered to people and programs, as lists that were made from it
 * (`make-lists.ts`). A part may only go if `CHANGELOG.md` has its step.
 */
import { readFileSync } from 'node:fs'
import type { LibraryEntry } from '../../../scripts/build/settings.ts'
import { NEWEST_RELEASE } from '../releases/released.ts'

/** A command with its arguments and options, as `--help` shows them. */
export interface ReleasedCommand {
  readonly command: string
  readonly arguments: readonly string[]
  readonly options: readonly string[]
  /** Options that it does not run without. */
  readonly mandatory?: readonly string[]
}

export interface ReleasedSurface {
  readonly commands: readonly ReleasedCommand[]
  /** Names of values by entry point of the package. */
  readonly exports: Readonly<Record<LibraryEntry, readonly string[]>>
  readonly types: Readonly<Record<LibraryEntry, readonly string[]>>
  readonly settings: readonly string[]
}

export const RELEASED: ReleasedSurface = JSON.parse(
  readFileSync(new URL(`../../fixtures/promises/${NEWEST_RELEASE}.json`, import.meta.url), 'utf8'),
)
