/**
 * Maps each data file of an archive to the event that refers to it. Files and events are identified by their
 * indexes in the archive. Ballots in the run (`ballot-run.ts`) take no memory, because each ballot's event is
 * the next file.
 */
import type { FileTable } from './files.ts'

export interface FileOwners {
  get(file: number): number | undefined
  set(file: number, event: number): void
  /**
   * Records that each of the run's first `ballots` data files belongs to the event right after it, unless
   * `set` assigned another event.
   */
  ownBallots(ballots: number): void
}

export function createOwners({
  count,
  run: { from, headers },
}: Pick<FileTable, 'count' | 'run'>): FileOwners {
  const inRun = 2 * headers.length
  /**
   * For each file outside the run of ballots, the index of its event plus 1, or 0 if no event refers to it.
   */
  const others = new Uint32Array(count - inRun)
  /** Data files in the run that were assigned to an event by `set`. Only damaged archives have such files. */
  const reassigned = new Map<number, number>()
  let owned = 0

  const isInRun = (file: number): boolean => file >= from && file < from + inRun
  const otherOf = (file: number): number => (file < from ? file : file - inRun)

  return {
    get: (file) => {
      if (isInRun(file)) return reassigned.get(file) ?? (file < from + 2 * owned ? file + 1 : undefined)
      const event = others[otherOf(file)]! - 1
      return event < 0 ? undefined : event
    },
    set: (file, event) => {
      if (isInRun(file)) reassigned.set(file, event)
      else others[otherOf(file)] = event + 1
    },
    ownBallots: (ballots) => {
      owned = ballots
    },
  }
}
