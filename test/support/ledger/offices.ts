/** Builds what a named administrator or registrar sends. */

import { type SteppedTransaction, withStep } from '../../../core/ledger/transactions/steps.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { extend, keyOf, recordOf, signed, type TestChain } from './ledger-builders.ts'
import { splitRoll } from './plain-transactions.ts'

/** Signs a draft as this administrator. */
export function draftBy(
  { networkId }: Pick<TestChain, 'networkId'>,
  draft: ElectionDraft,
  name = 'administrator 1',
): Transaction {
  return signed(networkId, { kind: 'draft', draft, administrator: keyOf(name) }, name)
}

/** Adds a block with this transaction of a registrar, at the election's current step. */
export function sendAs(chain: TestChain, name: string, body: SteppedTransaction): void {
  const stepped = withStep(recordOf(chain, body.uuid), { ...body, registrar: keyOf(name) })
  extend(chain, [signed(chain.networkId, stepped, name)])
}

/** Adds the signatures of these registrars on a published roll. */
export function signRollAs(
  chain: TestChain,
  uuid: string,
  rollHash: Uint8Array,
  ...names: readonly string[]
): void {
  for (const name of names)
    sendAs(chain, name, { kind: 'rollSignature', uuid, registrar: keyOf(name), rollHash })
}

/** Lets the first of these registrars publish a roll of one chunk, and all of them sign it. */
export function publishRollAs(
  chain: TestChain,
  uuid: string,
  entries: Parameters<typeof splitRoll>[2],
  ...names: readonly string[]
): void {
  const hasWeights = entries.some(({ weight }) => weight !== 1n)
  const chunk = splitRoll(uuid, keyOf(names[0]!), entries, hasWeights)[0]!
  sendAs(chain, names[0]!, chunk)
  signRollAs(chain, uuid, chunk.rollHash, ...names)
}
