/** Runs exchanges of tickets for credentials on a test chain, from the drafts to the resulting roll. */

import { exchangeDrafts } from '../../../apps/office/importing/drafts/exchange-drafts.ts'
import type { ExchangePlan } from '../../../apps/office/importing/drafts/exchange-plan.ts'
import { createExchangeBallot } from '../../../core/election/exchange/ballot.ts'
import {
  exchangeIn,
  exchangeQuestion,
  exchangeUuid,
  groupOf,
} from '../../../core/election/exchange/exchange.ts'
import { publicCredential } from '../../../core/election/voters/credentials.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import {
  aDraft,
  anyBeleniosOf,
  aPreparation,
  aRoll,
  cast,
  closeElection,
  extend,
  GENESIS_TIME,
  secretOf,
  seededRandom,
  type TestChain,
  thresholdTrustees,
} from './ledger-builders.ts'
import { aLongDecryption, aShuffle } from './mixing-builders.ts'

const TRUSTEES = ['trustee 1', 'trustee 2']
const BALLOTS_IN_BLOCK = 1000

/** A voter of an exchange: the secrets of the ticket and of the credential. */
export interface ExchangingVoter {
  readonly ticket: bigint
  readonly credential: bigint
}

export interface TestExchanges {
  readonly election: ElectionDraft
  /** The exchanges, in the order of their numbers. */
  readonly exchanges: readonly ElectionDraft[]
}

interface GroupedSize {
  readonly weight: bigint
  readonly groups?: number
}

/** Builds exchanges that every protocol version takes, and that can divide a weight's voters, as no plan does. */
export function groupedExchanges(
  election: ElectionDraft,
  plan: ExchangePlan & { readonly sizes: readonly GroupedSize[] },
): readonly ElectionDraft[] {
  return exchangeDrafts(election, plan)
    .flatMap((draft, i) => {
      const { isLarge: _, ...terms } = exchangeIn(draft.questions)!
      const { groups = 1 }: GroupedSize = plan.sizes[i % plan.sizes.length]!
      return Array.from({ length: groups }, (_, group) => ({
        ...draft,
        questions: [exchangeQuestion({ ...terms, group, groups })],
      }))
    })
    .map((draft, number) => ({ ...draft, uuid: exchangeUuid(election.uuid, number) }))
}

/** Drafts an election with its exchanges. Two of three trustees can decrypt. All keys are made at once. */
export function draftExchanges(
  chain: TestChain,
  sizes: readonly GroupedSize[] = [{ weight: 1n }],
): TestExchanges {
  const at = (seconds: number): number => GENESIS_TIME + 1000 * seconds
  const election = aDraft({ ...thresholdTrustees(3, 2), opensAt: at(1000), closesAt: at(2000) })
  const first = { opensAt: at(100), closesAt: at(110) }
  const reserve = { opensAt: at(400), closesAt: at(410) }
  const exchanges = groupedExchanges(election, { sizes, first, reserve })
  for (const draft of [...exchanges, election]) {
    const { draft: transaction, keys } = aPreparation(chain.networkId, draft, aRoll(1))
    extend(chain, [transaction])
    extend(chain, keys)
  }
  return { election, exchanges }
}

/** Publishes the roll of an exchange, with the tickets of these voters, and opens it. */
export function openExchange(
  chain: TestChain,
  exchange: ElectionDraft,
  voters: readonly ExchangingVoter[],
): void {
  const roll = voters.map(({ ticket }) => ({ credential: publicCredential(ticket), weight: 1n }))
  const { chunks, signatures } = aPreparation(chain.networkId, exchange, roll)
  for (const chunk of chunks) extend(chain, [chunk])
  extend(chain, signatures)
  extend(chain, [], exchange.opensAt)
}

/** Casts the ballots of these voters in an open exchange. Trustees then shuffle and decrypt them. */
export function holdExchange(
  chain: TestChain,
  exchange: ElectionDraft,
  voters: readonly ExchangingVoter[],
): void {
  castInExchange(chain, exchange, voters)
  closeElection(chain, exchange.uuid)
  decryptExchange(chain, exchange)
}

/** Casts the ballots of these voters in an open exchange. */
export function castInExchange(
  chain: TestChain,
  { uuid }: ElectionDraft,
  voters: readonly ExchangingVoter[],
): void {
  const belenios = anyBeleniosOf(chain, uuid)
  for (let from = 0; from < voters.length; from += BALLOTS_IN_BLOCK)
    extend(
      chain,
      voters.slice(from, from + BALLOTS_IN_BLOCK).map(({ ticket, credential }) => {
        const random = seededRandom(`${uuid} ${ticket}`)
        return cast(createExchangeBallot(belenios, ticket, publicCredential(credential), random))
      }),
    )
}

/** Lets the trustees shuffle and decrypt a closed exchange. */
export function decryptExchange(chain: TestChain, { uuid }: ElectionDraft): void {
  for (const publish of [aShuffle, aLongDecryption])
    for (const name of TRUSTEES) for (const part of publish(chain, uuid, name)) extend(chain, [part])
}

/** Returns voters with different secrets. Their tickets belong to the group of the exchange. */
export function exchangingVoters(
  { questions, uuid }: ElectionDraft,
  count: number,
): readonly ExchangingVoter[] {
  const { group = 0, groups = 1 } = exchangeIn(questions) ?? {}
  const found: ExchangingVoter[] = []
  for (let number = 0; found.length < count; number++) {
    const ticket = secretOf(1_000_000 + number)
    if (groupOf(publicCredential(ticket), groups) === group)
      found.push({ ticket, credential: secretOf(2_000_000 + number + uuid.charCodeAt(0) * 1000) })
  }
  return found
}
