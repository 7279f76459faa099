import { strict as assert } from 'node:assert'
import { statementBytes } from '../../../../consensus/statement.ts'
import type { Evidence, Statement } from '../../../../consensus/types.ts'
import { sign } from '../../../../core/crypto/signatures.ts'
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { EvidenceSubmitter } from '../../../../node/consensus/evidence.ts'
import { type Logger, SILENT } from '../../../../node/system/log/logger.ts'
import { fixedValidatorSets } from '../../../support/consensus/fixed-validator-sets.ts'
import { CONTRADICTIONS, evidenceAgainst } from '../../../support/ledger/evidence-builders.ts'
import { aDraft, aPreparation, aRoll, privateKeyOf } from '../../../support/ledger/ledger-builders.ts'
import { aCollectedLog } from '../../../support/node/collected-log.ts'
import { aNodeChain, type NodeChain } from '../../../support/node/node-chain.ts'

const [PROPOSALS, PREPARES] = CONTRADICTIONS as readonly [
  readonly [Statement, Statement],
  readonly [Statement, Statement],
]

/** What agreement hands out about a validator, by index. */
function evidenceOf(on: NodeChain, validator: number, two: readonly [Statement, Statement]): Evidence {
  const [first, second] = two.map((statement) => ({
    statement,
    validator,
    signature: sign(statementBytes(on.networkId, statement), privateKeyOf(`validator ${validator + 1}`)),
  }))
  assert.ok(first && second)
  return { first, second }
}

function aSubmitter(
  on: NodeChain,
  self?: number,
  logger: Logger = SILENT,
): { submitter: EvidenceSubmitter; failures: readonly unknown[] } {
  const failures: unknown[] = []
  const validatorSets = fixedValidatorSets(
    on.genesis,
    self === undefined ? undefined : privateKeyOf(`validator ${self + 1}`),
  )
  const submitter = new EvidenceSubmitter(
    { networkId: on.networkId, validatorSets },
    { chain: on.chain, mempool: on.mempool, logger, onFailure: (error) => failures.push(error) },
  )
  on.chain.onCommit((committed) => submitter.afterCommit(committed))
  return { submitter, failures }
}

/** What waits in the mempool, encoded. */
function waiting(on: NodeChain): readonly Uint8Array[] {
  return [...on.mempool.entries()].map(({ bytes }) => bytes)
}

describe('a node that saw a validator contradict itself', () => {
  it('T30 offers evidence as its own, once a validator', async () => {
    const on = await aNodeChain()
    const { submitter, failures } = aSubmitter(on)
    submitter.submit(evidenceOf(on, 0, PROPOSALS))
    submitter.submit(evidenceOf(on, 0, PREPARES))
    submitter.submit(evidenceOf(on, 1, PREPARES))
    await on.clock.settle()
    assert.deepEqual(waiting(on), [
      encodeTransaction(evidenceAgainst(on.networkId, 'validator 1', PROPOSALS)),
      encodeTransaction(evidenceAgainst(on.networkId, 'validator 2', PREPARES)),
    ])
    assert.ok([...on.mempool.entries()].every(({ isOurs }) => isOurs))
    assert.deepEqual(failures, [])
  })

  it('says nothing against itself', async () => {
    const on = await aNodeChain()
    const { submitter } = aSubmitter(on, 1)
    submitter.submit(evidenceOf(on, 1, PROPOSALS))
    await on.clock.settle()
    assert.deepEqual(waiting(on), [])
    submitter.submit(evidenceOf(on, 0, PROPOSALS))
    await on.clock.settle()
    assert.equal(waiting(on).length, 1)
  })

  it('offers again after a block what the mempool had no room for', async () => {
    const on = await aNodeChain({ mempool: { maxTransactions: 1 } })
    const { draft } = aPreparation(on.networkId, aDraft(), aRoll(1))
    assert.equal((await on.mempool.add(encodeTransaction(draft), 'a', false)).code, 'accepted')
    const { submitter } = aSubmitter(on)
    submitter.submit(evidenceOf(on, 0, PROPOSALS))
    await on.clock.settle()
    assert.deepEqual(waiting(on), [encodeTransaction(draft)])
    await on.extend([draft])
    await on.clock.settle()
    const evidence = evidenceAgainst(on.networkId, 'validator 1', PROPOSALS)
    assert.deepEqual(waiting(on), [encodeTransaction(evidence)])
    await on.extend([evidence])
    await on.clock.settle()
    assert.deepEqual(waiting(on), [])
  })

  it('tells its operator of each conviction once, whoever brought the evidence', async () => {
    const on = await aNodeChain()
    const { logger, lines } = aCollectedLog()
    aSubmitter(on, undefined, logger)
    await on.extend([])
    await on.extend([evidenceAgainst(on.networkId, 'validator 2', PREPARES)])
    await on.extend([])
    assert.equal(lines.length, 1)
    assert.match(
      lines[0]!,
      /"validator":"validator 2",.*"kind":"prepare","height":7,"round":0,"since":2,.*a validator is convicted on the chain/,
    )
  })

  it('offers nothing once the validator is convicted, by whatever evidence', async () => {
    const on = await aNodeChain()
    const { submitter } = aSubmitter(on)
    submitter.submit(evidenceOf(on, 0, PROPOSALS))
    await on.extend([evidenceAgainst(on.networkId, 'validator 1', PREPARES)])
    await on.clock.settle()
    assert.deepEqual(waiting(on), [])
    submitter.submit(evidenceOf(on, 0, PROPOSALS))
    await on.extend([])
    await on.clock.settle()
    assert.deepEqual(waiting(on), [])
  })
})
