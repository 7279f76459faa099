/**
 * What a newspaper would print after an election: who could vote, who did, the result, the times, and whether
 * every check passed.
 */
import { pairs } from '../../../apps/office/base/format/text.ts'
import { officialRejections } from '../../support/processes/official-tool.ts'
import { beleniosTool } from '../../support/programs/belenios-tool.ts'

/**
 * Ballots of an election that the official tool verifies one by one. It needs a process for each; the archive
 * as a whole it verifies anyway.
 */
const OFFICIAL_BALLOTS = 40

/** The checks of a scenario. A failed one does not end it, so that all of them are printed. */
export class NewspaperChecks {
  readonly #made: { readonly what: string; readonly problem: string | undefined }[] = []

  /** Records a check, which failed if it has a problem. */
  add(what: string, problem?: string): void {
    this.#made.push({ what, problem })
  }

  /** Records whether two values are the same. */
  equal(what: string, found: unknown, expected: unknown): void {
    const [one, other] = [textOf(found), textOf(expected)]
    this.add(what, one === other ? undefined : `${one} instead of ${other}`)
  }

  /** Has the official tool verify an archive. */
  official(name: string, archive: Uint8Array, uuid: string, ballotsMax: number = OFFICIAL_BALLOTS): void {
    const what = `the official tool accepts the record: ${name}`
    if (beleniosTool === undefined) this.add(what, 'belenios-tool is not installed')
    else this.add(what, officialRejections(archive, uuid, ballotsMax).join('; ') || undefined)
  }

  /** Prints what a newspaper would, and all checks. Fails if a check did. */
  print(title: string, rows: readonly (readonly [string, string | number])[]): void {
    const facts = rows.map(([name, value]) => [name, numberText(value)] as const)
    const checks = this.#made.map(({ what, problem }) =>
      problem === undefined ? `  passed  ${what}` : `  FAILED  ${what}: ${problem}`,
    )
    const lines = [title, pairs(facts).replace(/^/gm, '  '), ...checks]
    process.stdout.write(`\n${lines.join('\n')}\n`)
    const failed = this.#made.filter(({ problem }) => problem !== undefined).length
    if (failed > 0) throw new Error(`${failed} of ${this.#made.length} checks failed`)
    process.stdout.write(`All ${this.#made.length} checks passed.\n`)
  }
}

function textOf(value: unknown): string {
  return JSON.stringify(value, (_, item: unknown) => (typeof item === 'bigint' ? Number(item) : item))
}

export function numberText(value: string | number): string {
  return typeof value === 'number' ? value.toLocaleString('en-GB') : value
}
