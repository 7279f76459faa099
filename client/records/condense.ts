/** Shortens the list of an election's acts for display. */

import { sumOf } from '../../core/base/collections.ts'
import { entriesPhrase, phrase, withPhraseText } from './phrases.ts'
import type { RecordedAct } from './types.ts'

/**
 * Maximum number of consecutive acts that are shown individually, if they are parts of a roll or lists of
 * struck-off voters. A longer series is merged into one act.
 */
const MAX_SHOWN_PARTS = 8

/**
 * Shortens the list of acts for display. A long series of roll parts, or of lists of struck-off voters,
 * becomes one line. Machine-readable output is not shortened.
 */
export function condenseActs(acts: readonly RecordedAct[]): readonly RecordedAct[] {
  const runs: RecordedAct[][] = []
  for (const act of acts) {
    const run = runs.at(-1)
    const last = run?.at(-1)
    const isSame =
      (act.kind === 'rollChunk' || act.kind === 'rollStrike' || act.kind === 'ticketStrike') &&
      last?.kind === act.kind &&
      last.by?.publicKey === act.by?.publicKey &&
      last.roll?.hash === act.roll?.hash
    if (run !== undefined && isSame) run.push(act)
    else runs.push([act])
  }

  return runs.flatMap((run) => {
    const last = run.at(-1)
    if (run.length <= MAX_SHOWN_PARTS || last === undefined) return run

    const { transaction: _, ...act } = last
    const voters = sumOf(run, ({ roll, struck, tickets }) => roll?.voters ?? struck?.length ?? tickets ?? 0)
    const strikes = phrase(act.kind === 'rollStrike' ? 'rollStrike' : 'ticketStrikes', { voters })
    const wording =
      act.kind === 'rollChunk'
        ? phrase('rollParts', { parts: run.length, entries: entriesPhrase(voters, act.roll?.hasSpares) })
        : phrase('inLists', { act: strikes, lists: run.length })
    return [{ ...act, ...withPhraseText(wording) }]
  })
}
