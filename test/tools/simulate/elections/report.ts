/** Sums up the runs: the violations, and how often each kind of election, role and trick occurred. */
import { ENDING_NAMES } from './occurred.ts'
import { KINDS } from './plan.ts'
import { TRICKS } from './tricks/index.ts'
import type { ElectionRunOutcome, ElectionViolation } from './types.ts'

export interface ElectionsReport {
  readonly ok: boolean
  readonly seeds: number
  readonly seconds: number
  readonly blocks: number
  /** The number of runs in which something occurred, by heading and name. */
  readonly occurred: Readonly<Record<string, Readonly<Record<string, number>>>>
  readonly failures: readonly (ElectionViolation & { readonly seed: number; readonly command: string })[]
  /** The hash of the trace, if there was one run. */
  readonly hash?: string
}

export function electionsReport(
  outcomes: readonly ElectionRunOutcome[],
  seconds: number,
  commandOf: (seed: number) => string,
): ElectionsReport {
  const none = (names: readonly string[]): Record<string, number> =>
    Object.fromEntries(names.map((name) => [name, 0]))
  const occurred: Record<string, Record<string, number>> = {
    kinds: none(KINDS),
    roles: none(Object.values(TRICKS).flatMap(({ roles }) => roles)),
    tricks: none(Object.keys(TRICKS)),
    endings: none(ENDING_NAMES),
  }
  const sorted = outcomes.toSorted((a, b) => a.seed - b.seed)
  for (const [heading, names] of sorted.flatMap((outcome) => Object.entries(outcome.occurred))) {
    const counts = occurred[heading] ?? {}
    for (const name of names) counts[name] = (counts[name] ?? 0) + 1
    occurred[heading] = counts
  }
  const failures = sorted.flatMap(({ seed, violation }) =>
    violation === undefined ? [] : [{ seed, ...violation, command: commandOf(seed) }],
  )
  return {
    ok: failures.length === 0,
    seeds: outcomes.length,
    seconds: Math.round(seconds * 10) / 10,
    blocks: outcomes.reduce((sum, { blocks }) => sum + blocks, 0),
    occurred,
    failures,
    ...(outcomes.length === 1 && { hash: outcomes[0]!.hash }),
  }
}

export function electionsReportText({
  seeds,
  seconds,
  blocks,
  occurred,
  failures,
  hash,
}: ElectionsReport): string {
  const countsText = (counts: Readonly<Record<string, number>>): string =>
    Object.entries(counts)
      .map(([name, count]) => `${name} ${count}`)
      .join(', ')
  return [
    `elections under attack: ${seeds} in ${seconds} s, with ${blocks} blocks`,
    ...Object.entries(occurred).map(([heading, counts]) => `${heading}: ${countsText(counts)}`),
    ...(hash === undefined ? [] : [`trace: ${hash}`]),
    ...failures.map(
      ({ seed, checker, detail, command }) => `seed ${seed}: ${checker}: ${detail}\n  ${command}`,
    ),
    failures.length === 0 ? 'no violation' : `violations: ${failures.length}`,
  ].join('\n')
}
