/**
 * Creates blocks, proposals and certificates of faulty validators, which sign anything with their own keys.
 */
import { strict as assert } from 'node:assert'
import {
  type Certificate,
  encodeCertificate,
  encodeMessage,
  statementBytes,
} from '../../../consensus/index.ts'
import { toHex } from '../../../core/base/index.ts'
import { type Block, blockId, encodeBlock, type State, type Transaction } from '../../../core/ledger/index.ts'
import { encodeCertifiedBlock, encodeEnvelope } from '../../../network/index.ts'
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
