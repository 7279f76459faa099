import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { MAX_AHEAD_BLOCKS, MAX_MOTIONS_PER_VALIDATOR, MAX_VALIDATORS } from '../../../core/ledger/limits.ts'
import { type GovernanceProof, proveGovernance, proveRecord } from '../../../core/ledger/proofs/proofs.ts'
import { verifyGovernance, verifyRecord } from '../../../core/ledger/proofs/verify-proofs.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import {
  decodeGovernance,
  encodeGovernance,
  type Governance,
} from '../../../core/ledger/state/governance-ssz.ts'
import { governance, stateRoot } from '../../../core/ledger/state/state.ts'
import { transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { evidenceAgainst } from '../../support/ledger/evidence-builders.ts'
import { aMotion, anApproval } from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aChainOfVersion,
  aFrozenElection,
  aGenesis,
  extend,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { assertLastRefused, assertRefused, executeForged } from '../../support/ledger/rejections.ts'
import { loadState } from '../../support/ledger/whole-state.ts'

const NOTICE = 4
const FROM = 10

/** Four validators, of whom three decide. */
function aNetwork(noticeBlocks: number = NOTICE): TestChain {
  return aChain(aGenesis({ validators: 4, noticeBlocks }))
}

function headersOf(chain: TestChain): Parameters<typeof verifyGovernance>[0] {
  return chain.blocks.at(-1)!.header
}

/** Grows the chain by empty blocks up to a height. */
function growTo(chain: TestChain, height: number): void {
  while (chain.state.head.height < height) extend(chain, [])
}

describe('governance', () => {
  it('decides with the approvals of a quorum, of whom the mover is one', () => {
    const chain = aNetwork()
    const motion = aMotion(chain, 'validator 1', { from: FROM })
    extend(chain, [motion])
    extend(chain, [anApproval(chain, 'validator 3', motion)])
    const open: Governance = {
      decisions: 0,
      version: NEWEST_VERSION,
      motions: [{ id: transactionId(motion), height: 1, measure: motion.measure, approvals: [0, 2] }],
    }
    assert.deepEqual(governance(chain.state), open)
    extend(chain, [anApproval(chain, 'validator 2', motion)])
    const upgrade = { version: NEWEST_VERSION + 1, from: FROM, decided: 3 }
    assert.deepEqual(governance(chain.state), { decisions: 1, version: NEWEST_VERSION, upgrade, motions: [] })
  })

  it('decides within one block, and at once where one validator is a quorum', () => {
    const chain = aNetwork()
    const motion = aMotion(chain, 'validator 1', { from: FROM })
    const approvals = ['validator 2', 'validator 3'].map((name) => anApproval(chain, name, motion))
    extend(chain, [motion, ...approvals])
    assert.equal(governance(chain.state).decisions, 1)
    const alone = aChain(aGenesis({ validators: 1, noticeBlocks: NOTICE }))
    extend(alone, [aMotion(alone, 'validator 1', { from: FROM })])
    assert.equal(governance(alone.state).decisions, 1)
  })

  it('hears no strangers: neither other offices nor keys of nobody', () => {
    const chain = aNetwork()
    const motion = aMotion(chain, 'validator 1', { from: FROM })
    for (const name of ['validator 5', 'administrator 1', 'registrar 1'])
      assertRefused(chain, aMotion(chain, name, { from: FROM }), 'unknown-validator', 'check')
    extend(chain, [motion])
    for (const name of ['validator 5', 'administrator 1'])
      assertRefused(chain, anApproval(chain, name, motion), 'unknown-validator', 'check')
  })

  it('T30 hears no convicted validator, and no longer counts what it approved before', () => {
    const chain = aNetwork()
    const motion = aMotion(chain, 'validator 4', { from: FROM })
    extend(chain, [motion])
    extend(chain, [evidenceAgainst(chain.networkId, 'validator 4')])
    assertRefused(chain, aMotion(chain, 'validator 4', { from: FROM + 1 }), 'convicted', 'check')
    extend(chain, [anApproval(chain, 'validator 1', motion), anApproval(chain, 'validator 2', motion)])
    assert.equal(governance(chain.state).decisions, 0)
    extend(chain, [anApproval(chain, 'validator 3', motion)])
    assert.equal(governance(chain.state).decisions, 1)
    extend(chain, [evidenceAgainst(chain.networkId, 'validator 3')])
    const next = aMotion(chain, 'validator 1', { from: FROM + 5 })
    extend(chain, [next])
    assertRefused(chain, anApproval(chain, 'validator 3', next), 'convicted', 'check')
  })

  it('T15 takes nothing that was signed for another network, or by somebody else', () => {
    const chain = aNetwork()
    const elsewhere = { ...chain, networkId: sha256('another') }
    assertRefused(chain, aMotion(elsewhere, 'validator 1', { from: FROM }), 'bad-signature', 'verify')
    const motion = aMotion(chain, 'validator 1', { from: FROM })
    extend(chain, [motion])
    assertRefused(chain, anApproval(elsewhere, 'validator 2', motion), 'bad-signature', 'verify')
    const { signature } = anApproval(chain, 'validator 2', motion)
    const borrowed = { ...anApproval(chain, 'validator 3', motion), signature }
    assertRefused(chain, borrowed, 'bad-signature', 'verify')
  })

  it('counts each validator once', () => {
    const chain = aNetwork()
    const motion = aMotion(chain, 'validator 1', { from: FROM })
    const approval = anApproval(chain, 'validator 2', motion)
    extend(chain, [motion])
    assertRefused(chain, anApproval(chain, 'validator 1', motion), 'already-approved', 'check')
    const twice = executeForged(chain, [approval, approval])
    assert.ok(!twice.ok && /already-approved/.test(twice.error.detail))
    extend(chain, [approval])
    assertRefused(chain, approval, 'already-approved', 'check')
    assertRefused(chain, motion, 'motion-exists', 'check')
    assertRefused(
      chain,
      aMotion(chain, 'validator 3', { from: FROM }),
      'motion-exists',
      'check',
      /approve it/,
    )
  })

  it('never decides two motions of one block that contradict each other', () => {
    const chain = aNetwork()
    const [one, other] = [FROM, FROM + 1].map((from, i) => aMotion(chain, `validator ${i + 1}`, { from }))
    assert.ok(one && other)
    const all = [
      one,
      other,
      anApproval(chain, 'validator 3', one),
      anApproval(chain, 'validator 3', other),
      anApproval(chain, 'validator 4', one),
    ]
    assertLastRefused(chain, [...all, anApproval(chain, 'validator 4', other)], 'unknown-motion')
    extend(chain, all)
    assert.deepEqual(governance(chain.state).upgrade, { version: NEWEST_VERSION + 1, from: FROM, decided: 1 })
  })

  it('cannot be brought back to a former decision by replaying its motion, nor one that was dropped', () => {
    const chain = aNetwork(2)
    const [first, dropped] = [20, 30].map((from) => aMotion(chain, 'validator 1', { from }))
    assert.ok(first && dropped)
    const approvalsOf = (motion: typeof first) =>
      ['validator 2', 'validator 3'].map((name) => anApproval(chain, name, motion))
    extend(chain, [first, dropped, ...approvalsOf(first)])
    const postponed = aMotion(chain, 'validator 1', { from: 40 })
    extend(chain, [postponed, ...approvalsOf(postponed)])
    assert.deepEqual(governance(chain.state).upgrade, { version: NEWEST_VERSION + 1, from: 40, decided: 2 })
    for (const old of [first, dropped]) {
      assertRefused(chain, old, 'stale-motion', 'check')
      assertRefused(chain, approvalsOf(old)[0]!, 'unknown-motion', 'check')
    }
    assertRefused(chain, aMotion(chain, 'validator 1', { from: 50 }, 3), 'stale-motion', 'check')
  })

  it('gives a validator room for two open motions, whatever others do', () => {
    const chain = aNetwork()
    const flood = Array.from({ length: MAX_MOTIONS_PER_VALIDATOR + 1 }, (_, i) =>
      aMotion(chain, 'validator 4', { from: FROM + i }),
    )
    assertLastRefused(chain, flood, 'too-many-motions')
    extend(chain, flood.slice(0, -1))
    extend(chain, [aMotion(chain, 'validator 1', { from: FROM + 9 })])
  })

  it('forgets a motion when it is too late for it, and takes none that is', () => {
    const chain = aNetwork()
    const motion = aMotion(chain, 'validator 1', { from: FROM })
    extend(chain, [motion])
    growTo(chain, FROM - NOTICE - 1)
    assert.equal(governance(chain.state).motions.length, 1)
    const last = { ...chain }
    extend(last, [anApproval(chain, 'validator 2', motion), anApproval(chain, 'validator 3', motion)])
    assert.equal(governance(last.state).decisions, 1)
    extend(chain, [])
    assertRefused(
      chain,
      aMotion(chain, 'validator 2', { from: FROM }),
      'measure-invalid',
      'check',
      /too early/,
    )
    assertLastRefused(chain, [anApproval(chain, 'validator 2', motion)], 'unknown-motion')
    extend(chain, [])
    assert.deepEqual(governance(chain.state).motions, [])
  })

  it('takes an upgrade to the next version only, within a year', () => {
    const chain = aNetwork()
    for (const version of [0, NEWEST_VERSION, NEWEST_VERSION + 2, 65_535])
      assertRefused(
        chain,
        aMotion(chain, 'validator 1', { version }),
        'measure-invalid',
        'check',
        /does not follow/,
      )
    const last = chain.state.head.height + 1 + MAX_AHEAD_BLOCKS
    const tooFar = aMotion(chain, 'validator 1', { from: last + 1 })
    assertRefused(chain, tooFar, 'measure-invalid', 'check', /too far/)
    extend(chain, [aMotion(chain, 'validator 1', { from: last })])
  })
})

describe('governance in the state', () => {
  it('has room for all motions that there can be, approved by everybody, and for none more', () => {
    const approvals = Array.from({ length: MAX_VALIDATORS }, (_, place) => place)
    const { measure } = aMotion(aNetwork(), 'validator 1')
    const full = (count: number): Governance => ({
      decisions: 1,
      version: NEWEST_VERSION,
      upgrade: { version: NEWEST_VERSION + 1, from: 9, decided: 1 },
      motions: Array.from({ length: count }, (_, i) => ({
        id: sha256(`${i}`),
        height: 1,
        measure,
        approvals,
      })),
    })
    const largest = full(MAX_MOTIONS_PER_VALIDATOR * MAX_VALIDATORS)
    assert.deepEqual(unwrap(decodeGovernance(encodeGovernance(largest))), largest)
    const more = full(MAX_MOTIONS_PER_VALIDATOR * MAX_VALIDATORS + 1)
    assert.equal(decodeGovernance(encodeGovernance(more)).ok, false)
  })

  it('leaves the root of version 1 as it is until somebody moves something, and again when nothing came of it', () => {
    const chain = aChainOfVersion(1)
    const before = toHex(stateRoot(chain.state))
    extend(chain, [aMotion(chain, 'validator 1', { from: FROM })])
    assert.notEqual(toHex(stateRoot(chain.state)), before)
    growTo(chain, FROM)
    assert.equal(toHex(stateRoot(chain.state)), before)
  })

  it('is loaded again from the image, and damage shows', () => {
    const chain = aNetwork()
    const motion = aMotion(chain, 'validator 1', { from: FROM })
    for (const transactions of [[motion], [anApproval(chain, 'validator 2', motion)]]) {
      extend(chain, transactions)
      const loaded = unwrap(loadState(chain.genesis, chain.networkId, chain.image.values()))
      assert.deepEqual(governance(loaded), governance(chain.state))
    }
    const [key, value] = chain.image.get('67')!
    for (const damaged of [value.with(-1, value.at(-1)! ^ 1), value.slice(1), undefined]) {
      const image = new Map(chain.image)
      if (damaged === undefined) image.delete('67')
      else image.set('67', [key, damaged])
      const loaded = loadState(chain.genesis, chain.networkId, image.values())
      assert.ok(!loaded.ok && loaded.error.code === 'state-damaged')
    }
  })

  it('is proved whole, also that there is none, and leaves proofs of records good', () => {
    const chain = aNetwork()
    extend(chain, [])
    const nothing = unwrap(verifyGovernance(headersOf(chain), proveGovernance(chain.state)))
    assert.deepEqual(nothing.governance, { decisions: 0, version: NEWEST_VERSION, motions: [] })
    const uuid = aFrozenElection(chain)
    extend(chain, [aMotion(chain, 'validator 1')])
    const proved = unwrap(verifyGovernance(headersOf(chain), proveGovernance(chain.state)))
    assert.deepEqual(proved.governance, governance(chain.state))
    assert.ok(verifyRecord(stateRoot(chain.state), proveRecord(chain.state, uuid)!).ok)
  })

  it('T26 is refused with any byte flipped, in another shape, or for another state', () => {
    const chain = aNetwork()
    extend(chain, [])
    const before = proveGovernance(chain.state)
    extend(chain, [aMotion(chain, 'validator 1')])
    const proof = proveGovernance(chain.state)
    const flip = (bytes: Uint8Array, at: number): Uint8Array => bytes.with(at, bytes[at]! ^ 1)
    const wrong: GovernanceProof[] = [
      ...Array.from(proof.governance, (_, at) => ({ ...proof, governance: flip(proof.governance, at) })),
      ...proof.branch.map((sibling, i) => ({ ...proof, branch: proof.branch.with(i, flip(sibling, i)) })),
      ...proof.keys.map((key, i) => ({ ...proof, keys: proof.keys.with(i, flip(key, i)) })),
      { ...proof, branch: proof.branch.slice(1) },
      { ...proof, governance: new Uint8Array() },
      before,
    ]
    for (const one of wrong) assert.equal(verifyGovernance(headersOf(chain), one).ok, false)
  })

  it('T26 says of a network that decided nothing that version 1 holds, and nothing else can be shown of it', () => {
    const chain = aChainOfVersion(1)
    extend(chain, [])
    const proof = proveGovernance(chain.state)
    // `decisions` (4 bytes), then the version.
    const other = { ...proof, governance: proof.governance.with(4, 2) }
    assert.equal(verifyGovernance(headersOf(chain), other).ok, false)
  })
})
