/**
 * What each release offered to people and programs, as lists that were made from it (`make-lists.ts`):
 * commands, exports, settings, routes and metrics. Later releases may add to it, and take nothing away.
 */
import { readFileSync } from 'node:fs'
import type { LibraryEntry } from '../../../scripts/build/settings.ts'
import type { ReleaseName } from '../releases/released.ts'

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
  readonly exports: Readonly<Partial<Record<LibraryEntry, readonly string[]>>>
  /** Names of types. The last release has those of all earlier ones. */
  readonly types?: Readonly<Partial<Record<LibraryEntry, readonly string[]>>>
  readonly settings: readonly string[]
  readonly routes: readonly string[]
  /** `name kind`, as in the `# TYPE` lines of `/metrics`. */
  readonly metrics: readonly string[]
  readonly labels: Readonly<Record<string, readonly string[]>>
}

const listsOf = (name: ReleaseName): ReleasedSurface =>
  JSON.parse(
    readFileSync(new URL(`../../fixtures/promises/${name}.json`, import.meta.url), 'utf8'),
  ) as ReleasedSurface

export const RELEASES: Readonly<Record<ReleaseName, ReleasedSurface>> = {
  '0.4': listsOf('0.4'),
  '0.5': listsOf('0.5'),
  '0.5-late': listsOf('0.5-late'),
  '0.6': listsOf('0.6'),
  '0.7': listsOf('0.7'),
  '0.8': listsOf('0.8'),
}

/** The first release. Every node serves its routes and metrics. */
export const RELEASED: ReleasedSurface = RELEASES['0.4']

/**
 * Metrics and labels that the text of `/metrics` lacks. Series that come only with certain events are not
 * missed.
 */
export function missingMetrics(text: string, released: ReleasedSurface = RELEASED): readonly string[] {
  const lines = text.split('\n')
  const types = new Set(lines.filter((line) => line.startsWith('# TYPE ')).map((line) => line.slice(7)))
  const missing = released.metrics.filter((one) => !types.has(one))
  for (const [name, labels] of Object.entries(released.labels)) {
    const series = lines.filter((line) => new RegExp(`^${name}(?:_bucket|_sum|_count)?\\{`).test(line))
    if (series.length === 0) continue
    for (const label of labels)
      if (!series.some((line) => line.includes(`${label}="`))) missing.push(`${name}{${label}}`)
  }
  return missing
}
