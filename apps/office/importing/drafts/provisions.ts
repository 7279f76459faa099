/** Reads the fields of a draft file that say what registrars may change, and how the election ends. */

import { objectFrom } from '../../../../core/base/collections.ts'
import { throwJsonError } from '../../../../core/base/json/strict.ts'
import { present } from '../../../../core/base/present.ts'
import { type CodedError, ok, type Result } from '../../../../core/base/result.ts'
import {
  MAX_KEEP_MS,
  MAX_REOPEN_MS,
  MAX_SPARES,
  MAX_WAIT_MS,
  MIN_EARLY_VOTERS,
  MIN_WAIT_MS,
} from '../../../../core/election/rules/limits.ts'
import type { ClosingRange, Provisions } from '../../../../core/election/rules/provisions.ts'
import type { AccompaniedDraft } from '../../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { readTime } from '../tables/times.ts'
import { collectProblems, type DraftField } from './draft-field.ts'
import { type PROVISIONS, SWITCH_NAMES } from './schema.ts'
import { whole } from './shares.ts'

type Field = keyof typeof PROVISIONS
export type WrittenProvisions = { readonly [Name in Field]?: unknown } & {
  readonly timeZone?: string | undefined
  readonly paperPlace?: string | undefined
}
type Times = Pick<ElectionDraft, 'opensAt' | 'closesAt'> & { readonly now: number }

const DAY_MS = 86_400_000

/** The default of `leastVoters`. Fewer ballots are too often all alike, which reveals each vote. */
export const DEFAULT_MIN_VOTERS = 10

/** Returns the provisions that a draft file states. `spares: 0`, `leastBallots: 1` and `false` state none, except for `paper`. */
export function writtenProvisions(
  file: WrittenProvisions,
  times: Times | undefined,
  draft: DraftField,
): Provisions {
  const closing = times && parseClosingRange(file, times, draft)
  const most = MAX_SPARES
  const spares = draft.at('spares').read(whole(file.spares ?? 0, 0, most), 'spares-invalid', { most })
  return {
    ...(closing && { closing }),
    ...(spares && { spares }),
    ...objectFrom(
      SWITCH_NAMES.filter((name) => isSet(file, name)),
      () => true,
    ),
    ...parseReturnCodes(file, spares, draft),
    ...parseEnding(file, draft),
    ...parseRetention(file, draft),
    ...(!isNo(file.maker ?? false) && { maker: true as const }),
  }
}

/** Returns the registrar that `maker` names. If it only says "true", the printer is the maker. */
export function makerNameOf({ maker }: WrittenProvisions): string | undefined {
  return isYes(maker) || isNo(maker ?? false) ? undefined : String(maker)
}

/** Reads how the election ends. An election with paper waits for a release, unless it says no. */
function parseEnding(file: WrittenProvisions, draft: DraftField): Provisions {
  const paper = file.paper === undefined ? undefined : isSet(file, 'paper')
  if (paper === false && paperLocationOf({ ...file, paper: undefined }) !== undefined)
    draft.at('paper').note('paper-contradicts')
  const needsRelease = file.release === undefined ? paper : isSet(file, 'release')

  const reconcile = isSet(file, 'reconcile')
  if (reconcile && !(paper && needsRelease))
    throwJsonError('"reconcile"', 'needs "paper: true", and does not work with "release: false"')
  if (reconcile && file.releaseWithin !== undefined)
    throwJsonError('"reconcile"', 'sets no deadline; leave out "releaseWithin" or "reconcile"')

  const waitOf = (name: 'releaseWithin' | 'countWithin'): number | undefined => {
    if (file[name] === undefined) return undefined
    const ms = parseDuration(file[name]) ?? 0
    return ms >= MIN_WAIT_MS && ms <= MAX_WAIT_MS
      ? ms
      : draft.at(name).note('wait-invalid', { days: MAX_WAIT_MS / DAY_MS })
  }
  const least = draft
    .at('leastBallots')
    .read(whole(file.leastBallots ?? 1, 1, 2 ** 32 - 1), 'least-ballots-invalid')
  if (isSet(file, 'countEveryBallot') && least !== 1)
    throwJsonError('"countEveryBallot"', 'allows no minimum; leave out "leastBallots" or "countEveryBallot"')
  return present({
    paper,
    release: needsRelease || undefined,
    releaseMs: waitOf('releaseWithin'),
    countMs: waitOf('countWithin'),
    leastBallots: least === 1 ? undefined : least,
    reconcile: reconcile || undefined,
  })
}

function parseRetention({ keepDays }: WrittenProvisions, draft: DraftField): Provisions {
  if (keepDays === undefined) return {}
  const most = MAX_KEEP_MS / DAY_MS
  const days = draft.at('keepDays').read(whole(keepDays, 1, most), 'keep-invalid', { most })
  return days === undefined ? {} : { keepMs: days * DAY_MS }
}

/** Returns the days for which a draft's records must be kept, rounded up; undefined if it states none. */
export function keepDaysOf({ keepMs }: Provisions): number | undefined {
  return keepMs && Math.ceil(keepMs / DAY_MS)
}

/** Returns the provisions that `returnCodes` stands for. */
function parseReturnCodes(
  file: WrittenProvisions,
  spares: number | undefined,
  draft: DraftField,
): Provisions {
  const hasPaper = isSet(file, 'votingOnPaper') || isSet(file, 'paper')
  if (!isSet(file, 'returnCodes')) return {}
  if (file.oneBallot !== undefined && !isSet(file, 'oneBallot'))
    throwJsonError('"returnCodes"', 'allow one ballot only; leave out "oneBallot" or "returnCodes"')
  if (spares === 0 && !hasPaper)
    draft.at('votingOnPaper').add({ code: 'no-remedy', message: say.returnCodes.noRemedy })
  return { oneBallot: true, returnCodes: true }
}

/** Refuses spare codes, return codes and a maker if voters make their own credentials. */
export function checkSpares(
  draft: AccompaniedDraft,
  makesOwn: boolean,
): Result<undefined, CodedError<'draft-invalid'>> {
  return makesOwn
    ? collectProblems((root) => checkWithoutLetters(provisionsOf({ ...draft, draft }), root))
    : ok(undefined)
}

/** Checks the provisions of an election whose voters get no codes from a registrar. */
export function checkWithoutLetters(
  { spares, returnCodes, maker }: Provisions,
  draft: DraftField,
): undefined {
  if (returnCodes) draft.at('exchange').add({ code: 'only-letters', message: say.returnCodes.onlyLetters })
  if (spares)
    draft
      .at('spares')
      .refuse(
        'spares-need-letters',
        'need codes that a registrar makes; leave out "spares" if voters log in or exchange tickets',
      )
  if (maker)
    draft
      .at('maker')
      .refuse(
        'maker-needs-letters',
        'needs codes that a registrar makes; leave out "maker" if voters log in or exchange tickets',
      )
}

/** Whether a value in a draft file switches a provision on. */
export function isYes(value: unknown): boolean {
  return /^(?:true|yes)$/i.test(String(value))
}

/** Whether a value in a draft file switches a provision off. */
export function isNo(value: unknown): boolean {
  return /^(?:false|no)$/i.test(String(value))
}

/** Returns where and until when people vote on paper: empty if a draft does not say, undefined if they do not. */
export function paperLocationOf(file: {
  paper?: unknown
  votingOnPaper?: unknown
  paperPlace?: string | undefined
}): string | undefined {
  return file.paperPlace || (isYes(file.votingOnPaper) || isYes(file.paper) ? '' : undefined)
}

function isSet(file: WrittenProvisions, field: Field): boolean {
  const value = file[field] ?? false
  return isYes(value) || isNo(value) ? isYes(value) : throwJsonError(`"${field}"`, 'must be true or false')
}

function parseClosingRange(
  file: WrittenProvisions,
  { opensAt, closesAt, now }: Times,
  draft: DraftField,
): ClosingRange | undefined {
  const timeOf = (name: Field): number | undefined =>
    isNo(file[name] ?? false) ? closesAt : timeIn(String(file[name]), now, file.timeZone, draft.at(name))
  const earliest = timeOf('earliestClosing')
  const latest = timeOf('latestClosing')
  if (earliest === undefined || latest === undefined) return undefined
  if (earliest > closesAt || earliest <= opensAt) draft.at('earliestClosing').note('earliest-invalid')
  if (latest < closesAt) draft.at('latestClosing').note('latest-invalid')

  const reopenMs = parseDuration(file.reopenWithin ?? '0s') ?? Infinity
  if (reopenMs > MAX_REOPEN_MS)
    throwJsonError('"reopenWithin"', 'must be a duration of at most a week, such as 90m, 2h or 1d')
  if (reopenMs > 0 && latest === closesAt)
    draft.at('latestClosing').refuse('reopening-invalid', 'reopenWithin needs a latestClosing after closesAt')
  if (file.leastVoters !== undefined && earliest === closesAt)
    draft.at('earliestClosing').refuse('earliest-invalid', 'leastVoters needs one before closesAt')

  const least = MIN_EARLY_VOTERS
  const readLeast = whole(file.leastVoters ?? DEFAULT_MIN_VOTERS, least)
  const leastVoters = draft.at('leastVoters').read(readLeast, 'least-voters-invalid', { least }) ?? least
  return earliest === latest ? undefined : { earliest, latest, reopenMs, leastVoters }
}

/** Reads a time of a draft (see `apps/office/importing/tables/times.ts`). */
export function timeIn(
  text: string,
  now: number,
  zone: string | undefined,
  field: DraftField,
): number | undefined {
  const time = readTime(text, now, zone)
  // A form's complete local time is unclear only if a change of the clocks skips or repeats it.
  const code = /\d \d/.test(text) ? 'time-unclear' : 'time-missing'
  return time.ok ? time.value : field.refuse(code, time.error.detail)
}

function parseDuration(written: unknown): number | undefined {
  const time = readTime(`+${String(written).replace(/^\+| (?=\D)/g, '')}`, 0)
  return time.ok ? time.value : undefined
}

/** Writes a duration as a draft file has it: in this unit if that is exact, and otherwise in seconds. */
export function writtenDuration(ms: number, unit: 'm' | 'h' = 'h'): string {
  const size = unit === 'h' ? 3_600_000 : 60_000
  return ms % size === 0 ? `${ms / size}${unit}` : `${Math.ceil(ms / 1000)}s`
}
