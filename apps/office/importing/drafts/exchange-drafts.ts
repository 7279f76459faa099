/** Builds the drafts of an election's exchanges, and the preview and warnings for the administrator. */

import { votesText } from '../../../../client/format/votes.ts'
import { bigEndian, toHex } from '../../../../core/base/bytes.ts'
import { compact, sortByText } from '../../../../core/base/lists.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import {
  type ExchangeTerms,
  exchangeQuestion,
  exchangeUuid,
} from '../../../../core/election/exchange/exchange.ts'
import { anyQuestionsJson } from '../../../../core/election/formats/questions-json.ts'
import { base58Digits } from '../../../../core/election/voters/base58.ts'
import type { AccompaniedDraft } from '../../../../core/ledger/record/companion.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { isKeyGapLong } from '../../base/diagnostics/key-gap.ts'
import { say } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { fieldTime } from '../../base/format/local-time.ts'
import { EXCHANGE_VOTERS_MIN } from '../../base/limits.ts'
import { ownVotes, scaleOf } from '../voters/scale.ts'
import type { ExchangeFields } from './exchange-field.ts'
import type { ExchangePlan, PlannedExchangeSize } from './exchange-plan.ts'

/**
 * Maximum number of characters that an exchange's name copies from the election's name. It keeps the
 * exchange's name within the ledger's limit.
 */
const NAME_CHARACTERS_MAX = 200
/** The length of a uuid in Belenios. */
const UUID_LENGTH = 14

/**
 * Derives a uuid from the contents of a draft file, for an election that has exchanges and no explicit uuid.
 * Running an interrupted command again therefore drafts the same exchanges, as long as the file has absolute
 * times.
 */
export function deriveUuid(
  draft: ElectionDraft,
  exchange: ExchangeFields,
  { networkId, administrator }: { readonly networkId: Uint8Array; readonly administrator: Uint8Array },
): string {
  return hashToUuid(
    [
      'psephos/exchanged/1',
      toHex(networkId),
      toHex(administrator),
      JSON.stringify(exchange),
      serialiseDraft({ ...draft, uuid: '' }),
    ].join('|'),
  )
}

/** Returns the uuid that follows from a text. */
export function hashToUuid(text: string, length: number = UUID_LENGTH): string {
  return base58Digits(bigEndian(sha256(text)), length)
}

/** Serialises a draft, so that two drafts can be compared. The description has the companion's hash. */
export function serialiseDraft({
  questions,
  companion: _,
  files: _files,
  ...draft
}: AccompaniedDraft): string {
  const fields = sortByText(Object.entries(draft), ([key]) => key)
  const json = JSON.stringify(fields, (_, value: unknown) =>
    value instanceof Uint8Array ? toHex(value) : value,
  )
  return json + anyQuestionsJson(questions)
}

/**
 * Builds the drafts of all exchanges in the order of their numbers: first the regular ones, then the
 * reserves.
 */
export function exchangeDrafts(
  { companion: _, files: _files, ...election }: AccompaniedDraft,
  { sizes, first, reserve }: ExchangePlan,
): readonly ElectionDraft[] {
  const rounds = compact([{ ...first, isReserve: false }, reserve && { ...reserve, isReserve: true }])
  const exchanges = rounds.flatMap((round) =>
    sizes.map(({ voters: _voters, ...size }) => ({ ...round, ...size })),
  )

  return exchanges.map(({ opensAt, closesAt, ...facts }, number) => {
    const exchange: ExchangeTerms = { ...facts, group: 0, groups: 1, isLarge: true, election: election.uuid }
    return {
      ...election,
      uuid: exchangeUuid(election.uuid, number),
      name: exchangeName(election.name, exchange, sizes),
      description: `Makes the roll of election ${election.uuid}. Nobody votes here.`,
      questions: [exchangeQuestion(exchange)],
      opensAt,
      closesAt,
    }
  })
}

/** Names an exchange after its election, and adds its weight and "in reserve" if they apply. */
function exchangeName(
  election: string,
  { weight, isReserve }: ExchangeTerms,
  sizes: readonly PlannedExchangeSize[],
): string {
  const characters = [...election]
  const isLong = characters.length > NAME_CHARACTERS_MAX
  const name = isLong ? `${characters.slice(0, NAME_CHARACTERS_MAX).join('')}…` : election
  const parts = compact([
    'exchange of credentials',
    sizes.length > 1 && `weight ${votesText(weight, scaleOf(sizes))}`,
    isReserve && 'in reserve',
  ])
  return `${name} (${parts.join(', ')})`
}

/** Returns the risks of a plan that the ledger would accept. */
export function exchangeProblems(
  { sizes, safeOpensAt, safeExchangeAt, signingMs, first }: ExchangePlan,
  { opensAt }: ElectionDraft,
  timeZone: string,
): readonly Problem[] {
  const few = sizes.filter(({ voters = EXCHANGE_VOTERS_MIN }) => voters < EXCHANGE_VOTERS_MIN)
  return compact<Problem>([
    few.length > 0 && {
      code: 'few-alike',
      message: say.publish.fewAlike({ sizes: few.map(({ voters }) => voters).join(', ') }),
      ...(sizes.length > 1 && { advice: `round the weights (${few.map(ownVotes).join(', ')})` }),
    },
    safeOpensAt !== undefined && {
      code: 'tight-exchange',
      message: say.publish.tightExchange({ time: fieldTime(safeOpensAt, timeZone) }),
      advice: tightText(safeOpensAt, safeExchangeAt),
    },
    signingMs !== undefined && { code: 'short-signing', message: say.publish.shortSigning },
    // Released programs accept both of these under one code.
    sizes.some(({ voters }) => voters === undefined) && {
      code: 'exchanges',
      message: say.publish.unsized,
      advice: 'say how many with "exchange": {"voters": 240}',
    },
    isKeyGapLong(first.opensAt, opensAt) && { code: 'exchanges', message: say.publish.times['key-gap'] },
  ])
}

function tightText(safeOpensAt: number, safeExchangeAt: number | undefined): string {
  const iso = (time: number): string => new Date(time).toISOString().replace('.000', '')
  const exchange = safeExchangeAt ? `the exchange's opensAt to ${iso(safeExchangeAt)} and ` : ''
  return `set ${exchange}the election's opensAt to ${iso(safeOpensAt)}`
}
