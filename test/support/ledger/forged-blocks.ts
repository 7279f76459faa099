/**
 * Creates blocks, proposals and certificates of faulty validators, which sign anything with their own keys.
 */
import { strict as assert } from 'node:assert'
import { encodeCertificate } from '../../../consensus/certificate.ts'
import { encodeMessage } from '../../../consensus/message.ts'
import { statementBytes } from '../../../consensus/statement.ts'
import type { Certificate } from '../../../consensus/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { blockId, encodeBlock } from '../../../core/ledger/blocks/block.ts'
import type { State } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { Block } from '../../../core/ledger/types.ts'
import { encodeCertifiedBlock, encodeEnvelope } from '../../../network/messages/blocks.ts'
import { nameOf } from '../node/node-network.ts'
import { signAs } from './ledger-builders.ts'
import { buildBlock } from './plain-transactions.ts'

export { aCertificate } from './certificates.ts'

/**
 * Creates the next block on a state with these transactions, without verifying their proofs. Fails if the
 * ledger's cheap rules refuse one.
 */
export function aForgedBlock(state: State, transactions: readonly Transaction[], time: number): Block {
  const { block } = buildBlock(state, transactions, time, { isVerified: () => true, ballots: new Map() })
  assert.equal(block.transactions.length, transactions.length)
  return block
}

/** Returns the gossip payload in which a validator proposes a block in round 0. */
export function aProposal(networkId: Uint8Array, validator: number, block: Block): Uint8Array {
  const statement = {
    kind: 'proposal' as const,
    height: block.header.height,
    round: 0,
    blockId: toHex(blockId(block.header)),
  }
  const signature = signAs(nameOf(validator), statementBytes(networkId, statement))
  const message = encodeMessage({
    kind: 'proposal',
    signed: { statement, validator, signature },
    roundChanges: [],
    prepares: [],
  })
  return encodeEnvelope({ message, block: encodeBlock(block) })
}

/** Encodes a block and its certificate for sending. */
export function certified(block: Block, certificate: Certificate): Uint8Array {
  return encodeCertifiedBlock({ block: encodeBlock(block), certificate: encodeCertificate(certificate) })
}
