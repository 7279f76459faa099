/** The network carries what the other folders make: its limits hold theirs. */
import assert from 'node:assert/strict'
import { MAX_CERTIFICATE_BYTES } from '../../../consensus/certificate.ts'
import { MAX_MESSAGE_BYTES, SIGNED_BYTES } from '../../../consensus/message.ts'
import { encodeHeader } from '../../../core/ledger/blocks/block.ts'
import * as ledger from '../../../core/ledger/limits.ts'
import {
  MAX_ELECTION_PROOF_BYTES,
  MAX_PROVED_VOTERS,
  MAX_SMALL_PROOF_BYTES,
} from '../../../core/ledger/limits.ts'
import * as network from '../../../network/limits.ts'

describe('the limits of the network', () => {
  it('hold the largest transaction, block, record, proof and header of the ledger', () => {
    assert.ok(network.MAX_RECORD_BYTES >= ledger.MAX_RECORD_BYTES)
    assert.ok(network.MAX_PROOF_BYTES >= MAX_ELECTION_PROOF_BYTES)
    assert.ok(network.MAX_SMALL_PROOF_BYTES >= MAX_SMALL_PROOF_BYTES)
    assert.equal(network.MAX_ASKED_VOTERS, MAX_PROVED_VOTERS)
    assert.ok(network.MAX_TRANSACTION_BYTES >= ledger.MAX_TRANSACTION_BYTES)
    assert.ok(network.MAX_BLOCK_BYTES >= ledger.MAX_BLOCK_BYTES)
    const header = encodeHeader({
      networkId: new Uint8Array(32),
      height: Number.MAX_SAFE_INTEGER,
      time: Number.MAX_SAFE_INTEGER,
      parent: new Uint8Array(32),
      transactionsRoot: new Uint8Array(32),
      stateRoot: new Uint8Array(32),
      validatorsRoot: new Uint8Array(32),
      nextValidatorsRoot: new Uint8Array(32),
    })
    assert.ok(network.MAX_HEADER_BYTES >= header.length)
  })

  it('hold the largest set of validators', () => {
    assert.ok(network.MAX_VALIDATOR_KEYS >= ledger.MAX_VALIDATORS)
  })

  it('hold the largest message and certificate of agreement', () => {
    assert.ok(network.MAX_CONSENSUS_MESSAGE_BYTES >= MAX_MESSAGE_BYTES)
    assert.ok(network.MAX_CERTIFICATE_BYTES >= MAX_CERTIFICATE_BYTES)
    assert.ok(network.MAX_STATEMENT_BYTES >= SIGNED_BYTES)
  })
})
