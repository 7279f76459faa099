/** Builds elections whose voters enrol with a log-in and an exchange. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { ORDER } from '../../../core/crypto/group.ts'
import { decodePoint } from '../../../core/crypto/points.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import { listBallotFaults } from '../../../core/election/ballots/verify-ballot.ts'
import {
  type ExchangeTerms,
  exchangedCredentials,
  exchangeQuestion,
  exchangeUuid,
} from '../../../core/election/exchange/exchange.ts'
import { type AnyBallot, isNumbersAnswer } from '../../../core/election/question-types.ts'
import { preparedElection } from '../../../core/ledger/record/exchange.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { aCopy } from '../client/certified-peers.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  extend,
  recordOf,
  type TestChain,
  trusteeScalar,
} from './ledger-builders.ts'

/** The election that voters enrol for. */
export const ENROLLED: ElectionDraft = aDraft({
  opensAt: aDraft().opensAt + 600_000,
  closesAt: aDraft().closesAt + 600_000,
})

/** Returns the draft of the exchange with this number for {@link ENROLLED}. */
export function anExchangeDraft(
  number: number,
  stated: Partial<ExchangeTerms> = {},
  changes: Partial<ElectionDraft> = {},
): ElectionDraft {
  const { uuid: election } = ENROLLED
  const first = aDraft()
  return {
    ...first,
    // A reserve counts only if it follows its first exchange.
    ...(stated.isReserve && { opensAt: first.closesAt, closesAt: 2 * first.closesAt - first.opensAt }),
    uuid: exchangeUuid(election, number),
    name: `Exchange ${number}`,
    questions: [exchangeQuestion({ election, weight: 1n, group: 0, groups: 1, isReserve: false, ...stated })],
    ...changes,
  }
}

/**
 * Creates a chain with {@link ENROLLED} and these exchanges, all in the phase `draft`. The trustees have made
 * the keys, unless `withKeys` is false.
 */
export function aChainWithExchanges(exchanges: readonly ElectionDraft[], withKeys = true): TestChain {
  const chain = aCopy(emptyChain())
  for (const one of [...exchanges, ENROLLED]) {
    const { draft, keys } = aPreparation(chain.networkId, one, aRoll(1))
    extend(chain, [draft])
    if (withKeys) extend(chain, keys)
  }
  return chain
}

/** Returns, in hexadecimal, the value that an exchange's trustees decrypt from a valid ballot. */
export function exchangedBy(chain: TestChain, ballot: AnyBallot): string {
  const { uuid } = ballot
  const exchange = preparedElection(recordOf(chain, uuid), electionCeremony(chain.state, uuid)!)!
  assert.deepEqual(listBallotFaults(exchange, [ballot]), [[]])
  const [answer] = ballot.answers
  assert.ok(answer !== undefined && isNumbersAnswer(answer))
  const { alpha, beta } = answer.choices
  const secret = ['validator 1', 'validator 2'].reduce((sum, name) => sum + trusteeScalar(uuid, name), 0n)
  const mask = multiplySecret(unwrap(decodePoint(alpha)), secret % ORDER)
  return exchangedCredentials([unwrap(decodePoint(beta)).subtract(mask)])
    .map(toHex)
    .join()
}

let made: TestChain | undefined

function emptyChain(): TestChain {
  made ??= aChain(aGenesis({ validators: 4 }))
  return made
}
