/** Decides from records whether a group can be disposed of. Clients use it to explain a refusal before a signature. */
import { exchangeIn } from '../../election/exchange/exchange.ts'
import { MAX_TOTALS_MS } from '../limits.ts'
import { lacksRequiredPaperTotals } from '../paper/paper-totals.ts'
import { applies } from '../protocol-version.ts'
import { companionOf } from '../record/companion.ts'
import { closingOf, provisionsOf } from '../record/course.ts'
import { disposalDueAt, isDisposed, standingHoldsOf } from '../record/disposal.ts'
import { listDisposalGroup } from '../record/disposal-group.ts'
import type { FindRecord } from '../record/group.ts'
import { hasEnded, statusOf } from '../record/status.ts'
import type { DisposalHold, ElectionRecord } from '../types.ts'

/** Why a group cannot be disposed of. `uuid` is the election that is in the way. */
export type DisposalError = { readonly uuid: string; readonly detail: string } & (
  | { readonly code: 'disposed' }
  /** A disposal takes effect at `time`. */
  | { readonly code: 'scheduled'; readonly time: number }
  | { readonly code: 'held'; readonly hold: DisposalHold }
  /** A member or exchange has not ended. */
  | { readonly code: 'not-ended' }
  /** A copy that waits for its roll has not ended. */
  | { readonly code: 'live-copy' }
  | { readonly code: 'undeclared' }
  /** The draft demands that the records are kept until `time`. */
  | { readonly code: 'retained'; readonly time: number }
)

/**
 * Says why an election's group cannot be disposed of at `time`; undefined if it can. A copy that waits for its
 * roll is found only among `live`, because its original does not name it.
 */
export function findDisposalError(
  record: ElectionRecord,
  find: FindRecord,
  time: number,
  live: readonly ElectionRecord[] = [],
): DisposalError | undefined {
  if (isDisposed(record))
    return { code: 'disposed', ...blame(record, (uuid) => `election ${uuid} was disposed of`) }
  const group = listDisposalGroup(record, find).filter((election) => !isDisposed(election))

  for (const election of group) {
    const dueAt = disposalDueAt(election)
    if (dueAt !== undefined)
      return {
        code: 'scheduled',
        time: dueAt,
        ...blame(election, (uuid) => `election ${uuid} is scheduled for disposal already`),
      }
    const [hold] = standingHoldsOf(election)
    if (hold !== undefined)
      return {
        code: 'held',
        hold,
        ...blame(election, (uuid) => `election ${uuid} is under a hold: ${hold.reason}`),
      }
  }

  const running = group.find((election) => !hasEnded(election))
  if (running !== undefined)
    return { code: 'not-ended', ...blame(running, (uuid) => `election ${uuid} has not ended`) }
  const uuids = new Set<string | undefined>(group.map(({ draft }) => draft.uuid))
  const copy = live.find((election) => !hasEnded(election) && uuids.has(companionOf(election).corrects))
  if (copy !== undefined)
    return { code: 'live-copy', ...blame(copy, (uuid) => `election ${uuid} is a copy that has not ended`) }

  const undeclared = findUndeclared(group, time)
  if (undeclared !== undefined)
    return { code: 'undeclared', ...blame(undeclared, (uuid) => `election ${uuid} has no declared result`) }

  const keepMs = group.reduce((max, election) => Math.max(max, provisionsOf(election).keepMs ?? 0), 0)
  const until = group.reduce((last, election) => Math.max(last, endTimeOf(election)), 0) + keepMs
  const kept = group.find((election) => provisionsOf(election).keepMs === keepMs)
  if (kept === undefined || time >= until) return undefined
  const days = Math.ceil((until - time) / 86_400_000)
  return {
    code: 'retained',
    time: until,
    ...blame(kept, (uuid) => `election ${uuid} must be kept; the days that remain are ${days}`),
  }
}

function blame(
  { draft: { uuid } }: ElectionRecord,
  describe: (uuid: string) => string,
): Pick<DisposalError, 'uuid' | 'detail'> {
  return { uuid, detail: describe(uuid) }
}

/** Finds a result that can still be declared. None can be once paper totals are missing for good. */
function findUndeclared(group: readonly ElectionRecord[], time: number): ElectionRecord | undefined {
  const provisional = group.filter(
    (election) =>
      statusOf(election) === 'tallied' &&
      applies('endings', election) &&
      exchangeIn(election.draft.questions) === undefined,
  )
  const open = provisional.find(({ ending }) => time < (ending?.count?.begunAt ?? 0) + MAX_TOTALS_MS)
  return open ?? (provisional.some(lacksRequiredPaperTotals) ? undefined : provisional[0])
}

/** Returns the time from which `keepMs` counts. A record lacks the time of a failure, so its deadline stands in. */
function endTimeOf(record: ElectionRecord): number {
  const { ending, course } = record
  return ending?.declaration?.time ?? course?.cancelledAt ?? ending?.count?.failsAt ?? closingOf(record)
}
