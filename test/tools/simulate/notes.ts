/** The report of a simulation whose runs note what has happened in them. */
import type { JudgedSeed, Simulation } from './workers.ts'

export interface NotedSeed extends JudgedSeed {
  readonly notes: readonly string[]
}

/** Counts each note, and lists the failed seeds. Each of the `expected` notes is listed even if no run has it. */
export function reportNotes(
  outcomes: readonly NotedSeed[],
  seconds: number,
  commandOf: (seed: number) => string,
  expected: readonly string[] = [],
): ReturnType<Simulation['report']> {
  const failures = outcomes.flatMap(({ seed, violation }) =>
    violation ? [{ seed, ...violation, command: commandOf(seed) }] : [],
  )
  const notes: Record<string, number> = Object.fromEntries(expected.map((note) => [note, 0]))
  for (const note of outcomes.flatMap((outcome) => outcome.notes).sort()) notes[note] = (notes[note] ?? 0) + 1

  const lines = [
    ...Object.entries(notes).map(([note, count]) => `${`${count}`.padStart(5)}  ${note}`),
    ...failures.map(({ checker, detail, command }) => `${checker}: ${detail}\n  ${command}`),
    `${outcomes.length} seeds in ${seconds.toFixed(0)} s, ${failures.length} failed`,
  ]
  const data = { ok: failures.length === 0, seeds: outcomes.length, notes, failures }
  return { data, text: lines.join('\n') }
}
