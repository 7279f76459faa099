/**
 * Remembers an event for each data file, by their numbers among the files of an archive. The ballots of a run
 * have their own events and take no memory.
 */
import type { FileTable } from './files.ts'

export interface Owners {
  get(file: number): number | undefined
  set(file: number, event: number): void
  /** Gives the first `ballots` ballots of the run their own events, except those that have one. */
  ownBallots(ballots: number): void
}

export function createOwners({ count, run: { from, headers } }: Pick<FileTable, 'count' | 'run'>): Owners {
  const inRun = 2 * headers.length
  /** 1 + the event of each file outside the run, or 0. */
  const others = new Uint32Array(count - inRun)
  /** Ballots of the run with other events, which damaged archives may have. */
  const strange = new Map<number, number>()
  let owned = 0
  const isInRun = (file: number): boolean => file >= from && file < from + inRun
  const otherOf = (file: number): number => (file < from ? file : file - inRun)
  return {
    get: (file) => {
      if (isInRun(file)) return strange.get(file) ?? (file < from + 2 * owned ? file + 1 : undefined)
      const event = others[otherOf(file)]! - 1
      return event < 0 ? undefined : event
    },
    set: (file, event) => {
      if (isInRun(file)) strange.set(file, event)
      else others[otherOf(file)] = event + 1
    },
    ownBallots: (ballots) => {
      owned = ballots
    },
  }
}
