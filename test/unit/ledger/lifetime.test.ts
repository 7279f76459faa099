/**
 * Each limit that never frees up has a remedy. The states are filled directly, because years of blocks are
 * slow.
 */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { measureNetworkLifetimeUsage } from '../../../core/ledger/governance/lifetime.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import {
  MAX_AMENDMENTS,
  MAX_AMENDMENTS_EVER,
  MAX_QUOTA_EVER,
  MAX_VALIDATORS,
} from '../../../core/ledger/limits.ts'
import { proveGovernance } from '../../../core/ledger/proofs/proofs.ts'
import { decodeGovernanceProof, encodeGovernanceProof } from '../../../core/ledger/proofs/queries-ssz.ts'
import { verifyGovernance } from '../../../core/ledger/proofs/verify-proofs.ts'
import type { Amendment } from '../../../core/ledger/state/amendments.ts'
import type { Amending } from '../../../core/ledger/state/measure.ts'
import { type State, stateRoot, validatorsRoot } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { evidenceAgainst } from '../../support/ledger/evidence-builders.ts'
import { aChange, aMotion, aMotionFor } from '../../support/ledger/governance-builders.ts'
import { aChain, aGenesis, extend, type TestChain } from '../../support/ledger/ledger-builders.ts'

const ONE = 'validator 1'
const CLERK: Amending = { kind: 'offices', changes: [aChange('registrar', { joining: 'Clerk' })], from: 20 }
const FILLER: Amendment = {
  measure: { kind: 'parameters', values: {}, from: 1 },
  decided: 1,
  isAccepted: true,
}

function anOldChain(protocolVersion: number, inside: Partial<State['inside']>): TestChain {
  const chain = aChain(aGenesis({ validators: 1, noticeBlocks: 2, protocolVersion }))
  chain.state = { ...chain.state, inside: { ...chain.state.inside, ...inside } }
  return chain
}

function refusalOf({ state }: TestChain, transaction: Transaction): string {
  const checked = checkTransaction(state, transaction, state.head.time + 1)
  return checked.ok ? '' : checked.error.detail
}

describe('an old network', () => {
  it('gets room for more amendments by an upgrade, and proves them to clients', () => {
    const chain = anOldChain(5, { amendments: Array(MAX_AMENDMENTS).fill(FILLER) })
    assert.match(refusalOf(chain, aMotionFor(chain, ONE, CLERK)), /amended 512 times/)
    assert.deepEqual(measureNetworkLifetimeUsage(chain.state)[0], {
      limit: 'amendments',
      used: 512,
      max: 512,
    })
    extend(chain, [aMotion(chain, ONE, { version: 6, from: 4 })])
    while (chain.state.head.height < 4) extend(chain, [])
    extend(chain, [aMotionFor(chain, ONE, CLERK)])
    const header = {
      stateRoot: stateRoot(chain.state),
      nextValidatorsRoot: validatorsRoot(proveGovernance(chain.state).keys),
    }
    const proof = unwrap(decodeGovernanceProof(encodeGovernanceProof(proveGovernance(chain.state))))
    assert.equal(unwrap(verifyGovernance(header, proof)).amendments.length, 513)
    assert.equal(measureNetworkLifetimeUsage(chain.state)[0]?.limit, 'places')
  })

  it('takes the last amendment of protocol version 6, and no further one', () => {
    const chain = anOldChain(6, { amendments: Array(MAX_AMENDMENTS_EVER - 1).fill(FILLER) })
    extend(chain, [aMotionFor(chain, ONE, CLERK)])
    const further: Amending = { kind: 'parameters', values: { heartbeatMs: 2000 }, from: 20 }
    assert.match(refusalOf(chain, aMotionFor(chain, ONE, further)), /amended 8192 times/)
  })

  it('gives an administrator with a new key all places again', () => {
    const { name, publicKey } = aGenesis().administrators[0]!
    const chain = anOldChain(6, { usedPlaces: new Map([[toHex(publicKey), MAX_QUOTA_EVER]]) })
    assert.deepEqual(measureNetworkLifetimeUsage(chain.state)[0], {
      limit: 'places',
      name,
      used: 65_536,
      max: 65_536,
    })
    const changes = [aChange('administrator', { leaving: name, joining: 'new key' })]
    extend(chain, [aMotionFor(chain, ONE, { kind: 'offices', changes, from: 20 })])
    assert.equal(measureNetworkLifetimeUsage(chain.state)[0]?.used, 0)
  })

  it('refuses evidence for which the state has no room, instead of stopping', () => {
    const withConvictions = (count: number): string => {
      const chain = anOldChain(6, { convictions: Array(count).fill({ validator: new Uint8Array(32) }) })
      return refusalOf(chain, evidenceAgainst(chain.networkId, ONE))
    }
    assert.equal(withConvictions(MAX_VALIDATORS - 1), '')
    assert.match(withConvictions(MAX_VALIDATORS), /256 convictions/)
  })
})
