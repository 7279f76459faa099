/** The type of a loaded election. The steps of `load-election.ts`, which loads it, import it from here. */
import type { ElectionProgress } from '../store/election.ts'
import type { KnownVoter } from '../store/paper.ts'
import type { PublishedElection } from './members.ts'
import type { ElectionSnapshot } from './tasks/task.ts'

/** An election with its files and its certified record. */
export interface DeskElection extends PublishedElection {
  readonly uuid: string
  readonly progress: ElectionProgress
  readonly snapshot: ElectionSnapshot
  /** The id of the poll, if this draft has several groups and was published as a poll. */
  readonly poll?: string | undefined
  /** The election's name; empty if the draft has none yet. */
  readonly name: string
  readonly timeZone: string
  /** The signed ticks that `paper.json` still has, although their strikes were taken back. */
  readonly takenBack?: readonly KnownVoter[]
}
