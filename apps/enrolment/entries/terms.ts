/**
 * Defines the terms: the settings that all enrolment servers of an election must share. Servers and
 * registrars that have the same terms accept the same entries.
 */

import * as z from 'zod'
import type { CertifiedExchange } from '../../../client/queries/exchanges.ts'
import { assert } from '../../../core/base/assert.ts'
import { checkedJson } from '../../../core/base/json/strict.ts'
import { sortByText } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { type ExchangeTerms, exchangeIn } from '../../../core/election/exchange/exchange.ts'
import { parseAnyElection } from '../../../core/election/formats/election-json.ts'
import type { AnyElection } from '../../../core/election/question-types.ts'
import { type PaperSeries, requireSeries } from '../../../core/election/rules/provisions.ts'
import { preparedElection } from '../../../core/ledger/record/exchange.ts'
import { hasEndedWithoutResult } from '../../../core/ledger/record/status.ts'
import type { TokenRule } from '../log-in/token.ts'
import type { EnrolmentSettings } from '../settings.ts'
import type { PersonRule } from './people.ts'

export interface EnrolmentTerms extends TokenRule {
  /** The network id in hexadecimal. */
  readonly network: string
  /** The id (UUID) of the election whose roll is being made. */
  readonly election: string
  /** When voters may log in, in milliseconds since 1970. */
  readonly opensAt: number
  readonly closesAt: number
  readonly person: PersonRule
  /** Whether e-mail addresses are accepted even if the identity provider does not mark them as verified. */
  readonly assignsAddresses?: boolean
  /**
   * Each exchange as a Belenios election in JSON. Empty if the election has no exchange: the tickets are then
   * the election's credentials.
   */
  readonly exchanges: readonly string[]
  /** Set if `election` is the id of several ballot papers. There are then no exchanges. */
  readonly series?: PaperSeries
}

/** Reads a series of ballot papers in a file. */
export const SERIES: z.ZodType<PaperSeries> = z.unknown().transform((json, context) => {
  const read = checkedJson('malformed', () => requireSeries(json))
  if (read.ok && read.value.kind === 'papers') return read.value
  context.addIssue('no series of ballot papers')
  return z.NEVER
})

/** An exchange with the key that is needed to verify its ballots. */
export interface KnownExchange extends ExchangeTerms {
  readonly election: string
  readonly belenios: AnyElection
}

/** Parses the exchanges in the terms, and maps each exchange's id to the exchange. */
export function indexExchanges({
  exchanges,
}: Pick<EnrolmentTerms, 'exchanges'>): ReadonlyMap<string, KnownExchange> {
  return new Map(
    exchanges.map((json) => {
      const exchange = parseExchange(json)
      assert(exchange !== undefined, 'terms have exchanges that were read before')
      return [exchange.belenios.uuid, exchange] as const
    }),
  )
}

/** Parses an exchange from Belenios JSON. Returns undefined if the JSON does not describe an exchange. */
export function parseExchange(json: string): KnownExchange | undefined {
  const parsed = parseAnyElection(json)
  if (!parsed.ok) return undefined

  const stated = exchangeIn(parsed.value.questions)
  return stated && { ...stated, belenios: parsed.value }
}

/**
 * Returns an election's exchanges as Belenios JSON, or undefined while the trustees are still making the key
 * for one of them. Includes exchanges that were abandoned after their key ceremony, because entries contain
 * tickets for those too.
 */
export function listPreparedExchanges(
  exchanges: readonly CertifiedExchange[],
): readonly string[] | undefined {
  const prepared: string[] = []
  for (const { read } of exchanges) {
    const { record, ceremony } = read
    // Treat the exchange as a draft, so that its key is read from the ceremony even if it was abandoned
    // later.
    const election = preparedElection({ ...record, phase: 'draft' }, ceremony)
    if (election !== undefined) prepared.push(election.json)
    else if (!hasEndedWithoutResult(record)) return undefined
  }

  return prepared
}

/**
 * Serialises the terms in a canonical form, so that the terms of several enrolment servers can be compared.
 */
export function encodeTerms(terms: EnrolmentTerms): string {
  const { network, election, opensAt, closesAt, issuer, person, audiences, acr, exchanges } = terms
  return JSON.stringify({
    network,
    election,
    opensAt,
    closesAt,
    issuer,
    audiences: audiences.toSorted(),
    acr: acr.toSorted(),
    person: sortByText(Object.entries(person), ([key]) => key),
    assignsAddresses: terms.assignsAddresses === true,
    exchanges: exchanges.toSorted(),
    backdatesTokens: terms.backdatesTokens === true,
    acceptsSessions: terms.acceptsSessions === true,
    signedUserinfo: terms.signedUserinfo === true,
    series: terms.series ?? null,
  })
}

/** Extracts the terms from an enrolment server's settings. */
export function buildTerms(
  { election, opensAt, closesAt, person, provider, desks: servers }: EnrolmentSettings,
  {
    network,
    exchanges = [],
    series,
  }: {
    readonly network: string
    readonly exchanges?: readonly string[] | undefined
    readonly series?: PaperSeries | undefined
  },
): EnrolmentTerms {
  const { issuer, clientId, acr } = provider
  return {
    network,
    election,
    opensAt,
    closesAt,
    acr,
    person,
    exchanges,
    ...present({ series }),
    ...(provider.assignsAddresses && { assignsAddresses: true }),
    ...(provider.kind === 'entra' && { backdatesTokens: true }),
    ...(provider.acceptsSessions && { acceptsSessions: true }),
    ...(provider.signedUserinfo && { signedUserinfo: true }),
    issuer: new URL(issuer).href,
    audiences: [clientId, ...servers.map((server) => server.clientId)],
  }
}
