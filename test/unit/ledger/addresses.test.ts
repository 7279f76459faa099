import { strict as assert } from 'node:assert'
import { unwrap } from '../../../core/base/result.ts'
import { motionStep } from '../../../core/ledger/governance/governance.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { ADDRESS_INTERVAL_BLOCKS, MAX_AMENDMENTS, MAX_MEASURE_BYTES } from '../../../core/ledger/limits.ts'
import { proveGovernance } from '../../../core/ledger/proofs/proofs.ts'
import { verifyGovernance } from '../../../core/ledger/proofs/verify-proofs.ts'
import {
  type Amendment,
  decodeAmendments,
  encodeAmendments,
  genesisAt,
  setEnds,
} from '../../../core/ledger/state/amendments.ts'
import { type Amending, encodeMeasure } from '../../../core/ledger/state/measure.ts'
import { governance, stateRoot } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { evidenceAgainst } from '../../support/ledger/evidence-builders.ts'
import {
  aChange,
  aMotionFor,
  anAcceptance,
  anApproval,
  aPublication,
  changeOffices,
  withAddresses,
} from '../../support/ledger/governance-builders.ts'
import { aChain, aGenesis, extend, keyOf, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { assertLastRefused, assertRefused } from '../../support/ledger/rejections.ts'
import { loadState } from '../../support/ledger/whole-state.ts'

const [ONE, TWO] = ['validator 1', 'validator 2']
const at = (host: string, peer = 'One'): string[] => [`/dns4/${host}.example/tcp/7000/p2p/${peer}`]
const CLERK: Amending = { kind: 'offices', changes: [aChange('registrar', { joining: 'Clerk' })], from: 900 }

/** Two validators with addresses, and a third without if `validators` is 3. */
function aNetwork(options: Parameters<typeof aGenesis>[0] = {}): TestChain {
  return aChain(withAddresses(aGenesis({ noticeBlocks: 2, ...options }), at('one'), at('two', 'Two')))
}

function addressesIn({ state }: TestChain): readonly (readonly string[])[] {
  return genesisAt(state, state.head.height + 1).validators.map(({ addresses }) => addresses)
}

function grow(chain: TestChain, blocks: number): void {
  for (let i = 0; i < blocks; i++) extend(chain, [])
}

function refused(chain: TestChain, motion: Transaction, detail: RegExp): void {
  assertRefused(chain, motion, 'measure-invalid', 'check', detail)
}

describe("a validator's new addresses", () => {
  it('hold at once without an approval, and leave the set, the headers and open motions as they are', () => {
    const chain = aNetwork()
    const open = aMotionFor(chain, TWO, CLERK)
    extend(chain, [open])
    const before = governance(chain.state)
    extend(chain, [aPublication(chain, ONE, at('new'))])
    assert.deepEqual(addressesIn(chain), [at('new'), at('two', 'Two')])
    assert.deepEqual(governance(chain.state), before)
    assert.deepEqual([motionStep(chain.state.inside, 3), setEnds(chain.state, 1, 99, 9)], [0, []])
    const { header } = chain.blocks.at(-1)!
    assert.deepEqual(header.nextValidatorsRoot, header.validatorsRoot)
    extend(chain, [anApproval(chain, ONE, open)])
    assert.equal(governance(chain.state).decisions, 1)
  })

  it('replace the last ones in the state, which loads and is proved', () => {
    const chain = aNetwork()
    for (const host of ['a', 'b', 'a']) {
      grow(chain, ADDRESS_INTERVAL_BLOCKS)
      extend(chain, [aPublication(chain, ONE, at(host))])
    }
    const { state } = chain
    assert.deepEqual([state.inside.amendments.length, addressesIn(chain)[0]], [1, at('a')])
    const proved = unwrap(verifyGovernance(chain.blocks.at(-1)!.header, proveGovernance(state)))
    assert.deepEqual(proved.amendments, state.inside.amendments)
    const loaded = unwrap(loadState(chain.genesis, chain.networkId, chain.image.values()))
    assert.deepEqual(stateRoot(loaded), stateRoot(state))
  })

  it('T15 are not replaced by a replayed or an older list', () => {
    const chain = aNetwork()
    const [first, heldBack] = [aPublication(chain, ONE, at('a')), aPublication(chain, ONE, at('b'))]
    assertLastRefused(chain, [first, heldBack], 'measure-invalid')
    extend(chain, [first])
    grow(chain, ADDRESS_INTERVAL_BLOCKS)
    for (const motion of [first, heldBack]) refused(chain, motion, /older than those of height 1/)
    extend(chain, [aPublication(chain, ONE, at('b'), 1)])
  })

  it('give way to the card with which it returns, and hold although they are dated before its seat', () => {
    const chain = aNetwork()
    const old = aPublication(chain, TWO, at('old', 'Two'))
    extend(chain, [old])
    changeOffices(chain, aChange('validator', { leaving: TWO }))
    assertRefused(chain, aPublication(chain, TWO, at('a', 'Two')), 'unknown-validator', 'check')
    grow(chain, ADDRESS_INTERVAL_BLOCKS)
    const joining = { name: TWO, publicKey: keyOf(TWO), addresses: at('card', 'Two') }
    const decided = chain.state.head.height + 1
    const measure = {
      kind: 'offices',
      changes: [{ office: 'validator', joining }],
      from: decided + 2,
    } as const
    extend(chain, [aMotionFor(chain, ONE, measure), anAcceptance(chain, TWO, decided)])
    extend(chain, [])
    assert.deepEqual(addressesIn(chain)[1], at('card', 'Two'))
    assertRefused(chain, old, 'stale-motion', 'check')
    extend(chain, [aPublication(chain, TWO, at('new', 'Two'))])
    assert.deepEqual(addressesIn(chain)[1], at('new', 'Two'))
  })

  it('are its own, keep its peer id, and name a block that exists', () => {
    const chain = aNetwork({ validators: 3 })
    const foreign = { kind: 'addresses', validator: keyOf(TWO), addresses: at('a', 'Two'), from: 0 } as const
    refused(chain, aMotionFor(chain, ONE, foreign), /only its own/)
    for (const other of [...at('a', 'Two'), `${at('a')}/p2p/Two`, ...at('a', 'SomeOne')])
      refused(chain, aPublication(chain, ONE, [...at('a'), other]), /another peer id/)
    for (const none of [[], at('a b')]) refused(chain, aPublication(chain, ONE, none), /give multiaddrs/)
    refused(chain, aPublication(chain, 'validator 3', at('a')), /has no address/)
    refused(chain, aPublication(chain, ONE, at('a'), 1), /height 1, which has no block yet/)
  })

  it('are refused of a convicted validator, and before protocol version 5', () => {
    const chain = aNetwork()
    extend(chain, [evidenceAgainst(chain.networkId, ONE)])
    assertRefused(chain, aPublication(chain, ONE, at('a')), 'convicted', 'check')
    const older = aNetwork({ protocolVersion: 4 })
    assertRefused(older, aPublication(older, ONE, at('a')), 'wrong-version', 'check')
  })

  for (const [heartbeatMs, interval] of [
    [1000, ADDRESS_INTERVAL_BLOCKS],
    [5000, 12],
  ] as const)
    it(`can change again after ${interval} blocks of ${heartbeatMs} ms, before the network rests`, () => {
      const chain = aNetwork({ heartbeatMs })
      extend(chain, [aPublication(chain, ONE, at('a'))])
      extend(chain, [aPublication(chain, TWO, at('a', 'Two'))])
      grow(chain, interval - 3)
      refused(chain, aPublication(chain, ONE, at('b')), new RegExp(`again from height ${1 + interval} on`))
      grow(chain, 1)
      extend(chain, [aPublication(chain, ONE, at('b'))])
    })

  it('may fill a measure, and no more', () => {
    const chain = aNetwork()
    const full = (last: number): string[] => [220, 220, 220, last].flatMap((length) => at('a'.repeat(length)))
    const short = aPublication(chain, ONE, full(0))
    const room = MAX_MEASURE_BYTES - encodeMeasure(short.measure).length
    const tooLong = { ...short, measure: { ...short.measure, addresses: full(room + 1) } }
    const checked = checkTransaction(chain.state, tooLong, chain.state.head.time)
    assert.match(checked.ok ? '' : checked.error.detail, /at most 1024 bytes/)
    extend(chain, [aPublication(chain, ONE, full(room))])
  })

  it('leave room for the amendment of an open motion, and need none if they replace others', () => {
    const chain = aNetwork({ protocolVersion: 5 })
    extend(chain, [aPublication(chain, ONE, at('a'))])
    const filler: Amendment = {
      measure: { kind: 'parameters', values: {}, from: 1 },
      decided: 1,
      isAccepted: true,
    }
    const fill = (length: number): void => {
      const { inside } = chain.state
      const amendments = [
        ...Array<Amendment>(length - inside.amendments.length).fill(filler),
        ...inside.amendments,
      ]
      chain.state = { ...chain.state, inside: { ...inside, amendments } }
    }
    grow(chain, ADDRESS_INTERVAL_BLOCKS)
    fill(MAX_AMENDMENTS - 2)
    assert.ok(
      checkTransaction(chain.state, aPublication(chain, TWO, at('a', 'Two')), chain.state.head.time).ok,
    )
    fill(MAX_AMENDMENTS - 1)
    const open = aMotionFor(chain, ONE, CLERK)
    extend(chain, [open])
    refused(chain, aPublication(chain, TWO, at('a', 'Two')), /no room/)
    extend(chain, [anApproval(chain, TWO, open)])
    extend(chain, [aPublication(chain, ONE, at('b'))])
    assert.equal(
      unwrap(decodeAmendments(encodeAmendments(chain.state.inside.amendments))).length,
      MAX_AMENDMENTS,
    )
  })
})
