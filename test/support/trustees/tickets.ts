/**
 * Brings an exchange and its election onto a node's chain, with keys that trustees make themselves, and lets
 * them open tickets.
 */
import { strict as assert } from 'node:assert'
import { createExchangeBallot } from '../../../core/election/exchange/ballot.ts'
import { exchangeQuestion, exchangeUuid } from '../../../core/election/exchange/exchange.ts'
import { compareCredentials } from '../../../core/election/voters/credential-order.ts'
import { electionOf } from '../../../core/ledger/record/belenios-election.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { aDraft, aPreparation, aRoll, cast, secretOf, seededRandom } from '../ledger/ledger-builders.ts'
import { aTicketStrike, credentialOf, ELECTION } from '../ledger/ticket-builders.ts'
import { chainViewOf, type NodeChain } from '../node/node-chain.ts'
import { heldBy } from './material.ts'
import { finaliseWaiting, passTo, recordOn, waitingOn } from './on-chain.ts'

const HELD = heldBy(2, ['A', 'B', 'C'])
export const EXCHANGE: string = exchangeUuid(ELECTION, 0)

/** Holds an exchange and opens its election. The trustees A, B and C of the chain must be running. */
export async function openExchangedOn(on: NodeChain, voters: number): Promise<void> {
  const question = exchangeQuestion({
    election: ELECTION,
    weight: 1n,
    group: 0,
    groups: 1,
    isReserve: false,
  })
  await freezeOn(on, { uuid: EXCHANGE, questions: [question] }, aRoll(voters))
  await passTo(on, recordOn(on, EXCHANGE).draft.opensAt)
  const exchange = electionOf(recordOn(on, EXCHANGE))!
  await on.extend(
    Array.from({ length: voters }, (_, voter) =>
      cast(createExchangeBallot(exchange, secretOf(voter), credentialOf(voter), seededRandom(`b ${voter}`))),
    ),
  )
  await passTo(on, recordOn(on, EXCHANGE).draft.closesAt)
  for (let blocks = 0; recordOn(on, EXCHANGE).phase === 'decrypting'; blocks++) {
    assert.ok(blocks < 10, 'the exchange ends')
    await finaliseWaiting(on)
  }
  const credentials = Array.from({ length: voters }, (_, voter) => credentialOf(voter))
  const roll = credentials.sort(compareCredentials).map((credential) => ({ credential, weight: 1n }))
  await freezeOn(on, { uuid: ELECTION }, roll)
  await passTo(on, recordOn(on, ELECTION).draft.opensAt)
}

async function freezeOn(
  on: NodeChain,
  changes: Partial<ElectionDraft>,
  roll: ReturnType<typeof aRoll>,
): Promise<void> {
  const now = on.clock.now()
  const draft = aDraft({ ...HELD, opensAt: now + 60_000, closesAt: now + 120_000, ...changes })
  const { draft: first, chunks, signatures } = aPreparation(on.networkId, draft, roll)
  await on.extend([first])
  await on.clock.settle()
  await on.extend([...chunks, ...signatures])
  for (let step = 0; step < 4; step++) await finaliseWaiting(on)
  assert.equal(recordOn(on, draft.uuid).phase, 'frozen')
}

/** Lets enough registrars name the tickets of these voters. */
export async function strikeOn(on: NodeChain, voters: readonly number[]): Promise<void> {
  await on.extend(['registrar 1', 'registrar 2'].map((name) => aTicketStrike(chainViewOf(on), name, voters)))
  await on.clock.settle()
}

/**
 * Finalises one transaction from the mempool, because a batch accepts only one shuffle or decryption at a
 * time.
 */
export async function finaliseOne(on: NodeChain): Promise<Transaction | undefined> {
  await on.clock.settle()
  const [first] = waitingOn(on)
  await on.extend(first === undefined ? [] : [first])
  await on.clock.settle()
  return first
}
