/** Reads the fields of a draft file that say what registrars may change after the election is published. */

import * as z from 'zod'
import { ok, type Refusal, type Result, refuse } from '../../../core/base/index.ts'
import { checkedJson, fault } from '../../../core/base/json/index.ts'
import {
  type ClosingRange,
  MAX_REOPEN_MS,
  MAX_SPARES,
  MIN_EARLY_VOTERS,
  type Provisions,
} from '../../../core/election/rules/index.ts'
import { type AccompaniedDraft, type ElectionDraft, provisionsOf } from '../../../core/ledger/index.ts'
import { textOf } from '../message.ts'
import { readTime } from '../reading/times.ts'
import { wholeIn } from './shares.ts'

const NAMES = [
  'earliestClosing',
  'latestClosing',
  'reopenWithin',
  'leastVoters',
  'spares',
  'withdrawals',
  'oneBallot',
  'returnCodes',
  'votingOnPaper',
] as const
type Field = (typeof NAMES)[number]
type Written = { readonly [Name in Field]?: unknown } & { readonly timeZone?: string | undefined }
type Times = Pick<ElectionDraft, 'opensAt' | 'closesAt'>

/** The fields, for the schema of a draft file. {@link writtenProvisions} checks their values. */
export const PROVISION_FIELDS = Object.fromEntries(
  NAMES.map((name) => [name, z.unknown().optional()]),
) as Record<Field, z.ZodOptional<z.ZodUnknown>>

/** The default of `leastVoters`. Fewer ballots are too often all alike, which reveals each vote. */
const LEAST_VOTERS = 10

/** Returns the provisions that a draft file states. `spares: 0` and `false` state none. */
export function writtenProvisions(
  file: Written,
  times: Times,
  now: number,
  opensByHand: boolean,
): Result<Provisions, Refusal<'draft-invalid'>> {
  return checkedJson('draft-invalid', () => {
    const closing = closingRange(file, times, now)
    if (closing && closing.earliest <= times.opensAt && !opensByHand)
      fault('"earliestClosing"', 'must be after opensAt')
    const spares = wholeIn(file.spares ?? 0)
    if (spares === undefined || spares > MAX_SPARES)
      fault('"spares"', `must be a whole number from 0 to ${MAX_SPARES}`)
    return {
      ...(closing && { closing }),
      ...(spares > 0 && { spares }),
      ...(isSet(file, 'withdrawals') && { withdrawals: true as const }),
      ...(isSet(file, 'oneBallot') && { oneBallot: true as const }),
      ...returnCodesIn(file, spares),
    }
  })
}

/** Returns the provisions that `returnCodes` stands for. `votingOnPaper` is only the writer's statement. */
function returnCodesIn(file: Written, spares: number): Provisions {
  const hasPaper = isSet(file, 'votingOnPaper')
  if (!isSet(file, 'returnCodes')) return {}
  if (file.oneBallot !== undefined && !isSet(file, 'oneBallot'))
    fault('"returnCodes"', 'allow one ballot only; leave out "oneBallot" or "returnCodes"')
  if (spares === 0 && !hasPaper)
    fault('"returnCodes"', `need "spares" or "votingOnPaper: true". ${textOf((t) => t.returnCodes.noRemedy)}`)
  return { oneBallot: true, returnCodes: true }
}

/** Refuses spare codes and return codes with exchanges, whose roll only has the voters' own credentials. */
export function checkSpares(
  draft: AccompaniedDraft,
  hasExchange: boolean,
): Result<undefined, Refusal<'draft-invalid'>> {
  const { spares, returnCodes } = provisionsOf({ ...draft, draft })
  if (hasExchange && returnCodes)
    return refuse(
      'draft-invalid',
      `${textOf((t) => t.returnCodes.onlyLetters)} Leave out "returnCodes" or "exchange"`,
    )
  return hasExchange && spares !== undefined
    ? refuse('draft-invalid', '"spares" need codes that a registrar makes; leave out "spares" or "exchange"')
    : ok(undefined)
}

/** Whether a value in a draft file switches a provision on. */
export function isYes(value: unknown): boolean {
  return /^(?:true|yes)$/i.test(String(value))
}

function isSet(file: Written, field: Field): boolean {
  const value = String(file[field] ?? false)
  if (isYes(value)) return true
  return /^(?:false|no)$/i.test(value) ? false : fault(`"${field}"`, 'must be true or false')
}

function closingRange(file: Written, { closesAt }: Times, now: number): ClosingRange | undefined {
  const timeOf = (field: Field): number => {
    if (file[field] === undefined) return closesAt
    const time = readTime(String(file[field]), now, file.timeZone)
    return time.ok ? time.value : fault(`"${field}"`, time.error.detail)
  }
  const [earliest, latest] = [timeOf('earliestClosing'), timeOf('latestClosing')]
  if (earliest > closesAt) fault('"earliestClosing"', 'must not be after closesAt')
  if (latest < closesAt) fault('"latestClosing"', 'must not be before closesAt')
  const reopenMs = reopenTime(file.reopenWithin ?? '0s')
  if (reopenMs > 0 && latest === closesAt)
    fault('"reopenWithin"', 'needs a latestClosing after closesAt, until which voting can reopen')
  if (file.leastVoters !== undefined && earliest === closesAt)
    fault('"leastVoters"', 'only limits an early closing; add an earliestClosing, or state a quorum instead')
  const leastVoters = wholeIn(file.leastVoters ?? LEAST_VOTERS) ?? 0
  if (leastVoters < MIN_EARLY_VOTERS)
    fault('"leastVoters"', `must be a whole number from ${MIN_EARLY_VOTERS} on, to keep the votes secret`)
  return earliest === latest ? undefined : { earliest, latest, reopenMs, leastVoters }
}

function reopenTime(written: unknown): number {
  const time = readTime(`+${String(written).replace(/^\+| (?=\D)/g, '')}`, 0)
  return time.ok && time.value <= MAX_REOPEN_MS
    ? time.value
    : fault('"reopenWithin"', 'must be a duration of at most a week, such as 90m, 2h or 1d')
}
