/**
 * Asserts that the ledger refuses transactions. Tests every party that could accept one, including validators
 * that get it from a dishonest proposer.
 */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { executeBlock } from '../../../core/ledger/blocks/execute.ts'
import { transactionsRoot } from '../../../core/ledger/blocks/transactions-root.ts'
import { checkTransaction, verifyTransaction } from '../../../core/ledger/kinds/check.ts'
import { stateRoot } from '../../../core/ledger/state/state.ts'
import type { RejectionCode, Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { Block } from '../../../core/ledger/types.ts'
import { inputsOf, type TestChain } from './ledger-builders.ts'
import { buildBlock } from './plain-transactions.ts'

/**
 * Where a refusal is first detected: in the cheap checks, in the proofs, or only in the execution of a block.
 */
export type RejectionStage = 'check' | 'verify' | 'execution'

/**
 * Creates the block of a dishonest proposer: these transactions with a matching header, built by a ledger
 * that treats all proofs as valid.
 */
export function forgedBlock(
  chain: TestChain,
  transactions: readonly Transaction[],
  time: number = chain.state.head.time + 1,
): Block {
  const everything = inputsOf(chain, transactions, () => true)
  const { block } = buildBlock(chain.state, transactions, time, everything)
  if (block.transactions.length === transactions.length) return block
  const bytes = transactions.map(encodeTransaction)
  return { header: { ...block.header, transactionsRoot: transactionsRoot(bytes) }, transactions: bytes }
}

/**
 * Asserts that all transactions except the last are accepted in one block at `time`, and that the last one is
 * refused there with a code. A proposer must continue without it, and a validator must refuse the whole
 * block. The state must be unchanged afterwards.
 */
export function assertLastRefused(
  chain: TestChain,
  transactions: readonly Transaction[],
  code: RejectionCode,
  detail: RegExp = /./,
  time: number = chain.state.head.time + 1,
): void {
  const before = toHex(stateRoot(chain.state))
  const inputs = inputsOf(chain, transactions)
  const { rejected, block } = buildBlock(chain.state, transactions, time, inputs)
  assert.equal(block.transactions.length, transactions.length - 1, rejected[0]?.rejection.detail)
  assert.equal(rejected[0]?.rejection.code, code, rejected[0]?.rejection.detail ?? 'a proposer took it')
  assert.match(rejected[0].rejection.detail, detail)
  const executed = executeBlock(chain.state, forgedBlock(chain, transactions, time), inputs)
  assert.ok(!executed.ok, 'a validator took it')
  assert.equal(executed.error.code, 'rejected-transaction')
  assert.match(executed.error.detail, new RegExp(`^transaction ${transactions.length - 1} \\(.*: ${code}: `))
  assert.equal(toHex(stateRoot(chain.state)), before)
}

/** Asserts that a transaction is refused in the next block with a code, and which check detects it first. */
export function assertRefused(
  chain: TestChain,
  transaction: Transaction,
  code: RejectionCode,
  by: RejectionStage,
  detail?: RegExp,
): void {
  const checked = checkTransaction(chain.state, transaction, chain.state.head.time + 1)
  assert.equal(checked.ok, by !== 'check', checked.ok ? 'not refused' : checked.error.detail)
  if (checked.ok) {
    const verified = verifyTransaction(chain.state, transaction)
    assert.equal(verified.ok ? undefined : verified.error.code, by === 'verify' ? code : undefined)
  }
  assertLastRefused(chain, [transaction], code, detail)
}

/**
 * Returns how a validator that treats all proofs as valid answers a block of these transactions, including
 * those that an honest proposer would leave out.
 */
export function executeForged(
  chain: TestChain,
  transactions: readonly Transaction[],
): ReturnType<typeof executeBlock> {
  return executeBlock(
    chain.state,
    forgedBlock(chain, transactions),
    inputsOf(chain, transactions, () => true),
  )
}
