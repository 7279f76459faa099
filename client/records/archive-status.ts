/** Says what a count of rankings or grades must know about an election, but cannot find in its archive. */

import { utf8 } from '../../core/base/bytes.ts'
import { present } from '../../core/base/present.ts'
import { exchangeIn } from '../../core/election/exchange/exchange.ts'
import { isNumbers } from '../../core/election/question-types.ts'
import { MAX_ELECTORATES } from '../../core/ledger/limits.ts'
import { pollIdIn } from '../../core/ledger/record/poll-id.ts'
import { isCancelledAfterCount } from '../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import { turnoutFigures } from '../queries/record-figures.ts'

export interface ArchiveStatus {
  readonly uuid: string
  /** Whether the registrars have voided the result. */
  readonly isVoided: boolean
  /** Whether people voted on paper. */
  readonly hasPaper: boolean
  /** The number of electorates of the election's poll, from protocol version 5 on. */
  readonly electorates?: number
}

export function archiveStatusOf(record: ElectionRecord): ArchiveStatus {
  const { paper } = turnoutFigures(record)
  const electorates = record.ending?.electorates
  return present({
    uuid: record.draft.uuid,
    isVoided: isCancelledAfterCount(record),
    hasPaper: (paper?.totals?.ballots ?? paper?.struck ?? 0) > 0,
    electorates,
  })
}

/** Returns the content of `NAME.status`; undefined if a count of the archive does not need it. */
export function statusFileOf(record: ElectionRecord): Uint8Array<ArrayBuffer> | undefined {
  const { questions } = record.draft
  if (!questions.some(isNumbers) || exchangeIn(questions) !== undefined) return undefined

  const status = archiveStatusOf(record)
  const isNeeded = status.isVoided || status.hasPaper || status.electorates !== undefined
  return isNeeded ? utf8(`${JSON.stringify(status)}\n`).slice() : undefined
}

/** Whether a value is a possible number of electorates. */
export function isPollSize(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value > 1 && value <= MAX_ELECTORATES
}

/** The content of `NAME.poll`. */
export interface PollPlace {
  readonly poll: string
  readonly electorates: number
  /** The uuid with which the archive's electorate was first drafted. A copy of a copy does not show it. */
  readonly electorate: string
}

/** Checks the fields of `NAME.poll`. `known` is the electorate that the archive names. */
export function readPollPlace(
  { poll, electorates, electorate }: Readonly<Record<string, unknown>>,
  known?: string,
): PollPlace | false {
  const isElectorate = typeof electorate === 'string' && electorate === (known ?? electorate)
  return (
    isElectorate &&
    typeof poll === 'string' &&
    poll === pollIdIn(electorate) &&
    isPollSize(electorates) && { poll, electorates, electorate }
  )
}
