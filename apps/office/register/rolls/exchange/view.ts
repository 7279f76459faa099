/** Describes exchanges (`core/election/exchange/exchange.ts`) for the terminal and for scripts. */

import type { CertifiedExchange } from '../../../../../client/queries/exchanges.ts'
import { isoTime } from '../../../../../core/base/iso-time.ts'
import { compact } from '../../../../../core/base/lists.ts'
import {
  type ExchangeTerms,
  exchangeIn,
  isReserveOf,
} from '../../../../../core/election/exchange/exchange.ts'
import { type ElectionStatus, hasResult, statusOf } from '../../../../../core/ledger/record/status.ts'
import type { ElectionDraft } from '../../../../../core/ledger/types.ts'
import { clockTime } from '../../../base/format/local-time.ts'
import { table, toInteger } from '../../../base/format/text.ts'

/** An exchange in the output of `--json`. */
export interface ExchangeView {
  readonly weight: number
  /** The index of the group, from 0. */
  readonly group: number
  readonly groups: number
  readonly isReserve: boolean
}

export function exchangeView({ weight, group, groups, isReserve }: ExchangeTerms): ExchangeView {
  return { weight: toInteger(weight), group, groups, isReserve }
}

/**
 * Says which election and which voters an exchange is for. Returns undefined if the draft is not an exchange.
 */
export function exchangeText({ questions }: Pick<ElectionDraft, 'questions'>): string | undefined {
  const exchange = exchangeIn(questions)
  if (exchange === undefined) return undefined
  const { election, weight, group, groups, isReserve } = exchange
  const parts = compact([
    `makes the roll of election ${election}`,
    `weight ${weight}`,
    groups > 1 && `group ${group + 1} of ${groups}`,
    isReserve && 'in reserve',
  ])
  return `${parts.join(', ')}. Nobody votes here`
}

/** Returns the state of an exchange, including how many tickets and ballots it has. */
export function exchangeStatusView({ read, ...exchange }: CertifiedExchange): ListedExchange & {
  readonly phase: string
  readonly status: ElectionStatus
  readonly tickets: number
  readonly ballots: number
} {
  const { draft, phase, roll, voted } = read.record
  return {
    ...listed(draft, exchange),
    phase,
    status: statusOf(read.record),
    tickets: roll?.voters ?? 0,
    ballots: voted,
  }
}

export function exchangesTable(exchanges: readonly CertifiedExchange[]): string {
  return table([
    [...HEADINGS, 'phase', 'tickets', 'ballots'],
    ...exchanges.map((exchange) => {
      const view = exchangeStatusView(exchange)
      const isNeeded = !exchanges.some(
        (first) => isReserveOf(exchange, first) && hasResult(first.read.record),
      )
      return [...cellsOf(view), isNeeded ? view.status : 'not needed', view.tickets, view.ballots]
    }),
  ])
}

/** Draws a table of the exchanges that were drafted with an election. */
export function draftedTable(exchanges: readonly ListedExchange[]): string {
  return table([HEADINGS, ...exchanges.map(cellsOf)])
}

const HEADINGS = ['exchange', 'weight', 'group', 'opens', 'closes']

function cellsOf(exchange: ListedExchange): readonly (string | number)[] {
  const { uuid, isReserve, weight, group, groups, opensAt, closesAt } = exchange
  const times = [opensAt, closesAt].map((time) => clockTime(Date.parse(time)))
  return [isReserve ? `${uuid} (in reserve)` : uuid, weight, `${group + 1} of ${groups}`, ...times]
}

/** An exchange in the list of an election's exchanges. */
export interface ListedExchange extends ExchangeView {
  readonly uuid: string
  readonly opensAt: string
  readonly closesAt: string
}

/** Picks out the drafts that are exchanges, and returns a summary of each. */
export function listedExchanges(drafts: readonly ElectionDraft[]): readonly ListedExchange[] {
  return drafts.flatMap((draft) => {
    const exchange = exchangeIn(draft.questions)
    return exchange ? listed(draft, exchange) : []
  })
}

function listed({ uuid, opensAt, closesAt }: ElectionDraft, exchange: ExchangeTerms): ListedExchange {
  return { uuid, ...exchangeView(exchange), opensAt: isoTime(opensAt), closesAt: isoTime(closesAt) }
}
