/**
 * Computes the roll that an election's exchanges produce. No private key is needed. The module reads each
 * exchange's archive and verifies every proof in it. The archive is authentic because a quorum has certified
 * its last event.
 */

import { storedCause } from '../../../../../client/causes/stored-cause.ts'
import { storedCauseText } from '../../../../../client/causes/text.ts'
import type { Client } from '../../../../../client/connection/client.ts'
import type { CertifiedExchange } from '../../../../../client/queries/exchanges.ts'
import { equalBytes } from '../../../../../core/base/bytes.ts'
import { collect, compact, countWhere } from '../../../../../core/base/lists.ts'
import { payloadHash } from '../../../../../core/election/archive/events.ts'
import { isReserveOf } from '../../../../../core/election/exchange/exchange.ts'
import type { RollEntry } from '../../../../../core/election/types.ts'
import { publicCredentialsJson } from '../../../../../core/election/voters/roll.ts'
import { hasEndedWithoutResult, hasResult } from '../../../../../core/ledger/record/status.ts'
import { ALL_TEXTS as CAUSES } from '../../../../locales/compiled/causes-eager.ts'
import type { Texts } from '../../../../locales/compiled/office.ts'
import { auditFailure, type VerifyOptions, verifyElection } from '../../../audit/verify.ts'
import { say, type TranslatableMessage, warn } from '../../../base/diagnostics/message.ts'
import { Refusal } from '../../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../../base/diagnostics/reporter.ts'
import { localTime } from '../../../base/format/local-time.ts'
import { canHaveResult } from '../../../network/queries/records.ts'
import { byCredential } from '../../codes/credentials.ts'
import { type ExchangeView, exchangeView } from './view.ts'
import { groupsWithoutExchange, weightsWithoutExchange } from './weights.ts'

export interface ExchangedRollOptions extends Pick<VerifyOptions, 'threads'> {
  /**
   * Whether to go on without the voters of a failed exchange. An exchange has failed if it has no ballots, or
   * if both it and its reserve were abandoned.
   */
  readonly withoutAbandoned?: boolean
}

/** Adds the people on the registrar's list of voters to the options, if that list was given. */
export interface ListedExchangeOptions extends ExchangedRollOptions {
  readonly listed?: ListedPeople | undefined
}

/** An exchange that took place, with its public counts: tickets >= ballots >= credentials. */
export interface HeldExchange extends ExchangeView {
  readonly uuid: string
  /** The number of voters on the roll of the exchange. */
  readonly tickets: number
  /** The number of voters who handed in a credential. */
  readonly ballots: number
  readonly credentials: number
}

/** The roll of an election, computed from its exchanges. */
export interface ExchangedRoll {
  /** The entries, sorted as in a roll. */
  readonly entries: readonly RollEntry[]
  readonly isWeighted: boolean
  readonly exchanges: readonly HeldExchange[]
}

/**
 * Computes the roll of an election from its exchanges. Fails if an exchange has no result yet, or has no
 * ballots.
 */
export async function exchangedRoll(
  client: Client,
  uuid: string,
  exchanges: readonly CertifiedExchange[],
  options: ListedExchangeOptions,
  reporter: Reporter,
): Promise<ExchangedRoll> {
  const held: HeldExchange[] = []
  const claims: Claim[] = []

  const { listed } = options
  for (const weight of weightsWithoutExchange(exchanges, listed ?? []))
    warn(reporter, (t) => t.weightWithoutExchange(describeWeight(weight, listed, t)))
  for (const { weight, ...counts } of groupsWithoutExchange(exchanges))
    warn(reporter, (t) => t.groupsWithoutExchange({ ...describeWeight(weight, listed, t), ...counts }))
  const wanted = chooseHeld(uuid, exchanges, options)
  for (const message of abandonedMessages(exchanges, listed))
    warn(reporter, (t) => t.cannotVote({ abandoned: message(t) }))

  for (const [i, exchange] of wanted.entries()) {
    const { draft, roll } = exchange.read.record
    const position = wanted.length === 1 ? '' : ` (${i + 1} of ${wanted.length})`
    reporter.progress(`exchange ${draft.uuid}${position}`)
    const { certified, audit, problem } = await verifyElection(
      (use) => use({ client }),
      draft.uuid,
      options,
      reporter,
    )
    const exchanged = audit.report.credentials
    if (problem !== undefined) throw auditFailure(`exchange ${draft.uuid}: ${problem}`)
    if (exchanged === undefined) throw auditFailure(`exchange ${draft.uuid} has no result`)

    held.push({
      uuid: draft.uuid,
      ...exchangeView(exchange),
      tickets: roll?.voters ?? 0,
      ballots: certified.record.voted,
      credentials: exchanged.length,
    })
    claims.push({ credentials: exchanged, weight: exchange.weight, closesAt: draft.closesAt })
  }

  const entries = joinClaims(claims)
  // Skip this check if no exchange produced a credential. Its error suggests --without-abandoned, which would
  // not help then.
  if (entries.length > 0) requireBallots(held, options, reporter)
  return { entries, isWeighted: exchanges.some(({ weight }) => weight !== 1n), exchanges: held }
}

/** The credentials that came out of one exchange. */
interface Claim {
  readonly credentials: readonly Uint8Array[]
  readonly weight: bigint
  readonly closesAt: number
}

/**
 * Joins the credentials of all exchanges into a sorted roll. A voter in a reserve exchange can copy a
 * credential from an earlier exchange, so a credential keeps the weight from the exchange that closes first.
 * If it got the copying voter's weight, the result could reveal the true owner's vote.
 */
function joinClaims(claims: readonly Claim[]): readonly RollEntry[] {
  return claims
    .toSorted((a, b) => a.closesAt - b.closesAt || Number(b.weight - a.weight))
    .flatMap(({ credentials, weight }) => credentials.map((credential) => ({ credential, weight })))
    .sort(byCredential)
    .filter(({ credential }, i, sorted) => i === 0 || !equalBytes(credential, sorted[i - 1]!.credential))
}

/** Fails if an exchange has tickets but no ballots, because none of its voters would get onto the roll. */
function requireBallots(
  held: readonly HeldExchange[],
  options: ExchangedRollOptions,
  reporter: Reporter,
): void {
  const messages = held
    .filter(({ tickets, ballots }) => tickets > 0 && ballots === 0)
    .map(
      ({ uuid, weight, tickets }): TranslatableMessage =>
        say.noBallot({ exchange: uuid, weight: String(weight), tickets }),
    )
  if (messages.length > 0 && !options.withoutAbandoned)
    throw new Refusal(
      'exchange-abandoned',
      say.exchanges.withoutBallots({ exchanges: inOneLine(messages) }),
      'without-abandoned',
    )
  for (const message of messages) warn(reporter, message)
}

function inOneLine(messages: readonly TranslatableMessage[]): TranslatableMessage {
  return (texts) => messages.map((message) => message(texts)).join('; ')
}

/** Returns the Belenios credentials hash of a roll. */
export function rollHash({ entries, isWeighted }: Pick<ExchangedRoll, 'entries' | 'isWeighted'>): Uint8Array {
  return payloadHash(publicCredentialsJson(entries, isWeighted))
}

/**
 * Returns one tallied exchange for each weight and group: the first exchange, or its reserve if the first was
 * abandoned.
 */
function chooseHeld(
  uuid: string,
  exchanges: readonly CertifiedExchange[],
  { withoutAbandoned, listed }: ListedExchangeOptions,
): readonly CertifiedExchange[] {
  return exchanges
    .filter(({ isReserve }) => !isReserve)
    .flatMap((first) => {
      const reserve = exchanges.find((exchange) => isReserveOf(exchange, first))
      const next = hasEndedWithoutResult(first.read.record) ? reserve : first
      if (next && canHaveResult(next.read.record)) {
        const { record } = next.read
        if (hasResult(record)) return [next]

        const { draft, roll } = record
        const about = { election: uuid, exchange: draft.uuid }
        throw new Refusal(
          'not-tallied',
          next.isReserve && roll === undefined
            ? say.exchanges.reserveWithoutRoll({ ...about, time: localTime(draft.opensAt) })
            : say.exchanges.undecrypted({ ...about, time: localTime(draft.closesAt) }),
        )
      }
      if (withoutAbandoned) return []
      throw new Refusal(
        'exchange-abandoned',
        say.exchanges.abandoned({ exchanges: inOneLine(abandonedMessages(exchanges, listed)) }),
        'copy-or-go-on',
      )
    })
}

/** The people on a registrar's own list of voters. */
export type ListedPeople = readonly { readonly weight: bigint }[]

/** Describes each group whose exchange and reserve were both abandoned. */
function abandonedMessages(
  exchanges: readonly CertifiedExchange[],
  listed?: ListedPeople,
): readonly TranslatableMessage[] {
  return exchanges.flatMap((first): TranslatableMessage | [] => {
    if (first.isReserve) return []
    const reserve = exchanges.find((exchange) => isReserveOf(exchange, first))?.read.record
    const records = compact([first.read.record, reserve])
    if (records.some(canHaveResult)) return []

    const { draft } = first.read.record
    const cause = storedCause(first.read.record)
    const tickets = collect(records, ({ roll }) => roll?.voters)
    return (t) =>
      t.abandoned({
        exchange: draft.uuid,
        reason: storedCauseText(cause, { causes: CAUSES[t.tag], name: String }),
        hasReserve: reserve !== undefined,
        reserve: reserve?.draft.uuid ?? '',
        ...describeWeight(first.weight, listed, t),
        group: first.group + 1,
        groups: first.groups,
        hasRoll: tickets.length > 0,
        tickets: Math.max(0, ...tickets),
      })
  })
}

/** Returns a weight, and how many people on the list have it, as the values of a message. */
function describeWeight(
  weight: bigint,
  list: ListedPeople | undefined,
  t: Texts,
): Record<'weight' | 'listed', string> {
  const listed = list ? t.listed({ people: countWhere(list, (person) => person.weight === weight) }) : ''
  return { weight: String(weight), listed }
}
