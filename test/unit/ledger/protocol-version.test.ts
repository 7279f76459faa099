import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import {
  blockId,
  decodeBlock,
  decodeHeader,
  decodeHeaderOf,
  encodeBlock,
  encodeHeader,
} from '../../../core/ledger/blocks/block.ts'
import { executeBlock } from '../../../core/ledger/blocks/execute.ts'
import { RELEASE } from '../../../core/ledger/kinds/release.ts'
import { proveGovernance } from '../../../core/ledger/proofs/proofs.ts'
import { verifyGovernance } from '../../../core/ledger/proofs/verify-proofs.ts'
import {
  applies,
  NEWEST_VERSION,
  newestOf,
  OLDEST_VERSION,
  rulesOf,
} from '../../../core/ledger/protocol-version.ts'
import { governance, protocolVersionAt } from '../../../core/ledger/state/state.ts'
import { draftBy } from '../../support/ledger/companions.ts'
import { evidenceAgainst } from '../../support/ledger/evidence-builders.ts'
import {
  aMotion,
  anApproval,
  LATER_RELEASE,
  NEXT_RELEASE,
  OLD_RELEASE,
  upgradeToVersion4,
} from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  aGenesis,
  extend,
  inputsOf,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { buildBlock } from '../../support/ledger/plain-transactions.ts'
import { assertRefused } from '../../support/ledger/rejections.ts'
import { loadState } from '../../support/ledger/whole-state.ts'

const FROM = 5

/** Two validators who have decided that version 2 holds from height 5 on; the chain is at height 4. */
function beforeUpgrade(release = NEXT_RELEASE): TestChain {
  const chain = aChain(aGenesis({ protocolVersion: 1, noticeBlocks: 2 }), release)
  const motion = aMotion(chain, 'validator 1', { from: FROM })
  extend(chain, [motion, anApproval(chain, 'validator 2', motion)])
  while (chain.state.head.height < FROM - 1) extend(chain, [])
  return chain
}

describe('a release', () => {
  it('has rules for each version from the oldest to the newest that it knows, and for no other', () => {
    assert.equal(newestOf(RELEASE), NEWEST_VERSION)
    for (let version = OLDEST_VERSION; version <= NEWEST_VERSION; version++)
      assert.ok(rulesOf(RELEASE, version))
    assert.equal(rulesOf(RELEASE, OLDEST_VERSION - 1), undefined)
    assert.equal(rulesOf(RELEASE, NEWEST_VERSION + 1), undefined)
    assert.ok(rulesOf(LATER_RELEASE, NEWEST_VERSION + 1))
  })
})

describe('a network whose genesis file names version 2', () => {
  it('has that version from its first block on, also after a restart and for light clients', () => {
    const genesis = aGenesis({ protocolVersion: 2, noticeBlocks: 2 })
    const chain = aChain(genesis)
    extend(chain, [])
    const { header } = chain.blocks[0]!
    assert.equal(header.version, 2)
    assert.deepEqual(unwrap(decodeHeader(encodeHeader(header))), header)
    const loaded = unwrap(loadState(genesis, chain.networkId, chain.image.values()))
    assert.equal(protocolVersionAt(loaded, 2), 2)
    assert.equal(unwrap(verifyGovernance(header, proveGovernance(chain.state))).governance.version, 2)
    assertRefused(
      chain,
      aMotion(chain, 'validator 1', { version: 2 }),
      'measure-invalid',
      'check',
      /version 2 does not follow/,
    )
  })
})

describe('a protocol version', () => {
  it('holds from its height on, with its rules, and is in the headers', () => {
    const chain = beforeUpgrade()
    assert.deepEqual(
      [FROM - 1, FROM, FROM + 1].map((height) => protocolVersionAt(chain.state, height)),
      [1, 2, 2],
    )
    assert.ok(chain.blocks.every(({ header }) => header.version === undefined))
    const evidence = evidenceAgainst(chain.networkId, 'validator 1')
    assertRefused(chain, evidence, 'wrong-version', 'check')
    extend(chain, [])
    assert.deepEqual(governance(chain.state), { decisions: 1, version: 2, motions: [] })
    assert.equal(chain.blocks.at(-1)!.header.version, 2)
    extend(chain, [aMotion(chain, 'validator 1', { version: 3, from: 20 })])
  })

  it('ends motions for itself that are still open when it begins to hold', () => {
    const chain = beforeUpgrade()
    extend(chain, [])
    const early = aChain(aGenesis({ protocolVersion: 1, noticeBlocks: 2 }), NEXT_RELEASE)
    const motion = aMotion(early, 'validator 1', { from: FROM })
    extend(early, [motion, anApproval(early, 'validator 2', motion)])
    const later = aMotion(early, 'validator 1', { from: 50 })
    extend(early, [later])
    while (early.state.head.height < FROM - 1) extend(early, [])
    assert.equal(governance(early.state).motions.length, 1)
    extend(early, [])
    assert.deepEqual(governance(early.state).motions, [])
  })

  it('cannot be gone past by a release that does not know it: it takes no block and builds none', () => {
    const chain = beforeUpgrade()
    const old = beforeUpgrade(OLD_RELEASE)
    assert.equal(toHex(old.state.head.id), toHex(chain.state.head.id))
    extend(chain, [])
    const refused = executeBlock(old.state, chain.blocks.at(-1)!, inputsOf(old, []))
    assert.ok(!refused.ok && refused.error.code === 'wrong-version')
    const time = old.state.head.time + 1
    assert.throws(() => buildBlock(old.state, [], time, inputsOf(old, [])), /version/)
  })

  it('is refused in a header where another one holds', () => {
    const chain = beforeUpgrade()
    const { block } = buildBlock(chain.state, [], chain.state.head.time + 1, inputsOf(chain, []))
    const { version: _, ...first } = block.header
    for (const header of [first, { ...first, version: 3 }]) {
      const refused = executeBlock(chain.state, { ...block, header }, inputsOf(chain, []))
      assert.ok(!refused.ok && refused.error.code === 'wrong-version')
    }
  })
})

describe('the header of a later version', () => {
  const chain = beforeUpgrade()
  extend(chain, [evidenceAgainst(chain.networkId, 'validator 1')].slice(1))
  const block = chain.blocks.at(-1)!

  it('is two bytes longer and read back, alone and in its block', () => {
    const bytes = encodeHeader(block.header)
    assert.equal(bytes.length, 210)
    assert.deepEqual(unwrap(decodeHeader(bytes)), block.header)
    assert.deepEqual(unwrap(decodeBlock(encodeBlock(block))), block)
    assert.deepEqual(unwrap(decodeHeaderOf(encodeBlock(block))), block.header)
  })

  it('does not say version 0 or 1, and has an id of its own', () => {
    const bytes = encodeHeader(block.header)
    const encoded = encodeBlock(block)
    for (const version of [0, 1]) {
      assert.equal(decodeHeader(bytes.with(208, version)).ok, false)
      assert.equal(decodeBlock(encoded.with(208, version)).ok, false)
      assert.throws(() => encodeHeader({ ...block.header, version }), /version 1/)
    }
    const { version: _, ...first } = block.header
    assert.notEqual(toHex(blockId(block.header)), toHex(blockId(first)))
  })
})

describe('an election that was drafted before version 4', () => {
  it('gets steps with the upgrade, but its plans can never change', () => {
    const chain = aChainOfVersion(3)
    const rules = () =>
      (['steps', 'changes'] as const).filter((rule) => applies(rule, recordOf(chain, aDraft().uuid)))
    extend(chain, [draftBy(chain, aDraft())])
    assert.deepEqual(rules(), [])
    upgradeToVersion4(chain)
    extend(chain, [])
    assert.deepEqual(rules(), ['steps'])
  })
})
