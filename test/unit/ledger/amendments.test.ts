import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { MAX_NAME_LENGTH } from '../../../core/ledger/limits.ts'
import { proveGovernance } from '../../../core/ledger/proofs/proofs.ts'
import { verifyGovernance } from '../../../core/ledger/proofs/verify-proofs.ts'
import {
  decodeAmendments,
  encodeAmendments,
  genesisAt,
  hasBeenValidator,
  setEnds,
  validatorsAt,
} from '../../../core/ledger/state/amendments.ts'
import type { Amending, Measure, OfficeChange } from '../../../core/ledger/state/measure.ts'
import { governance, stateRoot, validatorsRoot } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction, encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { GenesisValidator } from '../../../core/ledger/types.ts'
import { evidenceAgainst } from '../../support/ledger/evidence-builders.ts'
import { aChange, aMotionFor, anAcceptance, anApproval } from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  anOpenElection,
  aRoll,
  extend,
  keyOf,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { splitRoll } from '../../support/ledger/plain-transactions.ts'
import { assertLastRefused, assertRefused } from '../../support/ledger/rejections.ts'
import { loadState } from '../../support/ledger/whole-state.ts'

const NOTICE = 3

/** Four validators, of whom three decide. */
const aNetwork = (validators = 4): TestChain => aChain(aGenesis({ validators, noticeBlocks: NOTICE }))
const offices = (from: number, ...changes: OfficeChange[]): Amending => ({ kind: 'offices', changes, from })
const namesAt = (chain: TestChain, height: number): readonly string[] =>
  genesisAt(chain.state, height).validators.map(({ name }) => name)
const nextHeight = (chain: TestChain): number => chain.state.head.height + 1

/** Decides a measure in one block, by the first validators that make a quorum. */
function decide(
  chain: TestChain,
  measure: Measure,
  movers = ['validator 1', 'validator 2', 'validator 3'],
): void {
  const [first = '', ...others] = movers
  const motion = aMotionFor(chain, first, measure)
  extend(chain, [motion, ...others.map((name) => anApproval(chain, name, motion))])
}

function growTo(chain: TestChain, height: number): void {
  while (chain.state.head.height < height) extend(chain, [])
}

/** The chain with a fifth validator in force. */
function withFifth(): TestChain {
  const chain = aNetwork()
  decide(chain, offices(6, aChange('validator', { joining: 'validator 5' })))
  extend(chain, [anAcceptance(chain, 'validator 5', 1)])
  growTo(chain, 5)
  return chain
}

describe('validators that change', () => {
  it('count as validators only once they have accepted their own seat', () => {
    const chain = aNetwork()
    const known = (): boolean[] => [5, 6].map((i) => hasBeenValidator(chain.state, keyOf(`validator ${i}`)))
    decide(chain, offices(6, aChange('validator', { joining: 'validator 5' })))
    assert.deepEqual(known(), [false, false])
    extend(chain, [anAcceptance(chain, 'validator 5', 1)])
    assert.deepEqual(known(), [true, false])
  })

  it('may have a name of the greatest length, and no longer one', () => {
    const chain = aNetwork()
    const fits = [MAX_NAME_LENGTH, MAX_NAME_LENGTH + 1].map((length) => {
      const measure = offices(6, aChange('validator', { joining: 'v'.repeat(length) }))
      return checkTransaction(chain.state, aMotionFor(chain, 'validator 1', measure), chain.state.head.time)
        .ok
    })
    assert.deepEqual(fits, [true, false])
  })

  it('join at the height that was decided, once they have accepted, and headers announce them', () => {
    const chain = withFifth()
    assert.deepEqual(
      [4, 5, 6].map((height) => namesAt(chain, height).length),
      [4, 4, 5],
    )
    assert.deepEqual(validatorsAt(chain.state, 6).at(-1), keyOf('validator 5'))
    assert.deepEqual(setEnds(chain.state, 1, 100, 9), [5])
    const [before, last] = chain.blocks.slice(-2).map(({ header }) => header)
    assert.deepEqual(before?.nextValidatorsRoot, before?.validatorsRoot)
    assert.deepEqual(last?.nextValidatorsRoot, validatorsRoot(validatorsAt(chain.state, 6)))
    extend(chain, [])
    assert.deepEqual(chain.blocks.at(-1)!.header.validatorsRoot, last?.nextValidatorsRoot)
    // Four of five decide now, the new one among them.
    const measure = offices(20, aChange('registrar', { joining: 'registrar 9' }))
    decide(chain, measure, ['validator 5', 'validator 1', 'validator 2'])
    assert.equal(governance(chain.state).motions.length, 1)
  })

  it('do not join where they have not accepted in time, and all that was decided with it lapses', () => {
    const chain = aNetwork()
    const seat = aChange('validator', { leaving: 'validator 4', joining: 'validator 5' })
    decide(chain, offices(6, seat, aChange('trustee', { joining: 'validator 5' })))
    growTo(chain, 4)
    assertRefused(chain, anAcceptance(chain, 'validator 5', 1), 'unknown-validator', 'check')
    growTo(chain, 7)
    assert.deepEqual(namesAt(chain, 7), ['validator 1', 'validator 2', 'validator 3', 'validator 4'])
    assert.deepEqual(genesisAt(chain.state, 7), chain.genesis)
    assert.deepEqual(setEnds(chain.state, 1, 100, 9), [])
  })

  it('are replaced in place: a key is rotated', () => {
    const chain = aNetwork()
    decide(chain, offices(5, aChange('validator', { leaving: 'validator 2', joining: 'validator 2b' })))
    extend(chain, [anAcceptance(chain, 'validator 2b', 1)])
    assert.deepEqual(namesAt(chain, 5), ['validator 1', 'validator 2b', 'validator 3', 'validator 4'])
  })

  it('T31 that left sign for nothing any more, whatever they still hold', () => {
    const chain = aNetwork()
    const old = aMotionFor(
      chain,
      'validator 4',
      offices(40, aChange('registrar', { joining: 'registrar 9' })),
    )
    decide(chain, offices(5, aChange('validator', { leaving: 'validator 4' })))
    growTo(chain, 4)
    assert.deepEqual(namesAt(chain, 5), ['validator 1', 'validator 2', 'validator 3'])
    assertRefused(chain, old, 'unknown-validator', 'check')
    const motion = aMotionFor(
      chain,
      'validator 1',
      offices(40, aChange('registrar', { joining: 'registrar 9' })),
    )
    extend(chain, [motion])
    assertRefused(chain, anApproval(chain, 'validator 4', motion), 'unknown-validator', 'check')
  })

  it('T30 can still be convicted after they left, and then never come back', () => {
    const chain = aNetwork()
    decide(chain, offices(5, aChange('validator', { leaving: 'validator 4' })))
    growTo(chain, 6)
    extend(chain, [evidenceAgainst(chain.networkId, 'validator 4')])
    const back = offices(20, aChange('validator', { joining: 'validator 4' }))
    assertRefused(chain, aMotionFor(chain, 'validator 1', back), 'measure-invalid', 'check', /convicted/)
  })

  it('end open motions, whose approvals name places in the set before', () => {
    const chain = aNetwork()
    decide(chain, offices(6, aChange('validator', { leaving: 'validator 1' })))
    const motion = aMotionFor(
      chain,
      'validator 2',
      offices(40, aChange('registrar', { joining: 'registrar 9' })),
    )
    extend(chain, [motion, anApproval(chain, 'validator 3', motion)])
    growTo(chain, 5)
    assert.equal(governance(chain.state).motions.length, 1)
    assertLastRefused(chain, [anApproval(chain, 'validator 4', motion)], 'unknown-motion')
    extend(chain, [])
    assert.equal(governance(chain.state).motions.length, 0)
  })

  it('change one seat at a time, so that no more than f are new and untried', () => {
    const chain = aNetwork()
    const join = (name: string): OfficeChange => aChange('validator', { joining: name })
    const both = offices(9, join('validator 5'), join('validator 6'))
    assertRefused(chain, aMotionFor(chain, 'validator 1', both), 'measure-invalid', 'check', /at a time/)
    decide(chain, offices(6, join('validator 5')))
    const second = aMotionFor(chain, 'validator 1', offices(9, join('validator 6')))
    assertRefused(chain, second, 'measure-invalid', 'check', /height 6 already/)
    growTo(chain, 5)
    extend(chain, [aMotionFor(chain, 'validator 1', offices(9, join('validator 6')))])
  })

  it('T15 accept for themselves, in their network, and for this decision only', () => {
    const chain = aNetwork()
    assertRefused(chain, anAcceptance(chain, 'validator 5', 1), 'unknown-validator', 'check')
    decide(chain, offices(9, aChange('validator', { joining: 'validator 5' })))
    const elsewhere = { networkId: sha256('another') }
    assertRefused(chain, anAcceptance(elsewhere, 'validator 5', 1), 'bad-signature', 'verify')
    assertRefused(chain, anAcceptance(chain, 'validator 6', 1), 'unknown-validator', 'check')
    assertRefused(chain, anAcceptance(chain, 'validator 5', 2), 'unknown-validator', 'check')
    const acceptance = anAcceptance(chain, 'validator 5', 1)
    extend(chain, [acceptance])
    assertRefused(chain, acceptance, 'unknown-validator', 'check')
  })
})

describe('offices that change', () => {
  it('T12 let new administrators and registrars act from their height on, and no old ones', () => {
    const chain = aNetwork()
    const draftBy = (name: string) =>
      signed(
        chain.networkId,
        {
          kind: 'draft',
          draft: aDraft({
            opensAt: chain.state.head.time + 60_000,
            closesAt: chain.state.head.time + 90_000,
          }),
          administrator: keyOf(name),
        },
        name,
      )
    decide(
      chain,
      offices(5, aChange('administrator', { leaving: 'administrator 1', joining: 'administrator 2' })),
    )
    growTo(chain, 3)
    assertRefused(chain, draftBy('administrator 2'), 'unknown-administrator', 'check')
    growTo(chain, 4)
    assertRefused(chain, draftBy('administrator 1'), 'unknown-administrator', 'check')
    extend(chain, [draftBy('administrator 2')])
  })

  it('T11 leave the registrars of an election what its draft made them, whoever has the office by now', () => {
    const chain = aNetwork()
    const draft = aDraft({
      opensAt: chain.state.head.time + 60_000,
      closesAt: chain.state.head.time + 90_000,
    })
    const { networkId } = chain
    extend(chain, [
      signed(networkId, { kind: 'draft', draft, administrator: keyOf('administrator 1') }, 'administrator 1'),
    ])
    decide(chain, offices(6, aChange('registrar', { leaving: 'registrar 1', joining: 'registrar 9' })))
    growTo(chain, 6)
    const rollBy = (name: string): Transaction =>
      signed(networkId, splitRoll(draft.uuid, keyOf(name), aRoll(3), false)[0]!, name)
    assertRefused(chain, rollBy('registrar 9'), 'unknown-registrar', 'check')
    assertRefused(chain, rollBy('registrar 1'), 'unknown-registrar', 'check', /have removed/)
    extend(chain, [rollBy('registrar 2')])
  })

  it('are never left empty, doubled, or held by what is no key', () => {
    const chain = aNetwork(1)
    const named = (joining: Partial<GenesisValidator>): OfficeChange => ({
      office: 'validator',
      joining: { name: 'new', publicKey: keyOf('new'), addresses: [], ...joining },
    })
    const refused: readonly (readonly [OfficeChange, RegExp])[] = [
      [aChange('validator', { leaving: 'validator 1' }), /last validator cannot leave/],
      [aChange('administrator', { leaving: 'administrator 1' }), /last administrator cannot leave/],
      [aChange('registrar', { leaving: 'nobody' }), /no registrar has the key/],
      [aChange('registrar', { joining: 'registrar 1' }), /has the key .* already/],
      [aChange('validator', {}), /nobody leaves or joins/],
      [named({ name: 'validator 1' }), /is called "validator 1" already/],
      [named({ name: 'a\u202eb' }), /can be read/],
      [named({ name: '' }), /can be read/],
      [named({ publicKey: new Uint8Array(32) }), /is no key/],
      [named({ addresses: ['http://example.org'] }), /not a multiaddr/],
      [{ ...named({ addresses: ['/ip4/192.0.2.1/tcp/1/p2p/x'] }), office: 'registrar' }, /only validators/],
    ]
    for (const [change, detail] of refused) {
      const motion = aMotionFor(chain, 'validator 1', offices(nextHeight(chain) + NOTICE, change))
      assertRefused(chain, motion, 'measure-invalid', 'check', detail)
    }
  })

  it('are judged on top of what is decided and not in force yet', () => {
    const chain = aNetwork(1)
    const alone = ['validator 1']
    const leave = (name: string): OfficeChange => aChange('registrar', { leaving: name })
    decide(chain, offices(9, leave('registrar 1'), leave('registrar 2')), alone)
    for (const name of ['registrar 1', 'registrar 3'])
      assertRefused(
        chain,
        aMotionFor(chain, 'validator 1', offices(9, leave(name))),
        'measure-invalid',
        'check',
      )
    decide(chain, offices(7, aChange('registrar', { joining: 'registrar 4' })), alone)
    const registrars = (height: number): string =>
      genesisAt(chain.state, height)
        .registrars.map(({ name }) => name.slice(-1))
        .join('')
    assert.deepEqual([6, 7, 8, 9].map(registrars), ['123', '1234', '1234', '34'])
  })
})

describe('parameters that change', () => {
  it('hold from their height on, within the limits of a genesis file', () => {
    const chain = aNetwork(1)
    const parameters = (values: object): Measure => ({
      kind: 'parameters',
      values,
      from: nextHeight(chain) + NOTICE,
    })
    for (const values of [
      { heartbeatMs: 50 },
      { noticeBlocks: 1 },
      { roundTimeoutMs: 0 },
      { roundTimeoutCapMs: 10 },
    ])
      assertRefused(chain, aMotionFor(chain, 'validator 1', parameters(values)), 'measure-invalid', 'check')
    decide(chain, parameters({ heartbeatMs: 500, noticeBlocks: 5 }), ['validator 1'])
    const at = (height: number) => genesisAt(chain.state, height).parameters
    assert.deepEqual([at(3).heartbeatMs, at(4).heartbeatMs], [1000, 500])
    assert.deepEqual(at(4), { ...chain.genesis.parameters, heartbeatMs: 500, noticeBlocks: 5 })
    growTo(chain, 3)
    const soon = aMotionFor(
      chain,
      'validator 1',
      offices(8, aChange('registrar', { joining: 'registrar 9' })),
    )
    assertRefused(chain, soon, 'measure-invalid', 'check', /height 8 is too early: 9/)
  })
})

describe('amendments in the state', () => {
  it('are loaded again from the image, and damage shows', () => {
    const chain = withFifth()
    const loaded = unwrap(loadState(chain.genesis, chain.networkId, chain.image.values()))
    assert.equal(toHex(stateRoot(loaded)), toHex(stateRoot(chain.state)))
    assert.deepEqual(validatorsAt(loaded, 6), validatorsAt(chain.state, 6))
    const [key, value] = chain.image.get('61')!
    for (const damaged of [value.with(-1, 0), value.slice(1), undefined]) {
      const image = new Map(chain.image)
      if (damaged === undefined) image.delete('61')
      else image.set('61', [key, damaged])
      const other = loadState(chain.genesis, chain.networkId, image.values())
      assert.ok(!other.ok && other.error.code === 'state-damaged')
    }
  })

  it('T26 are proved with governance, and no byte of them can be changed', () => {
    const chain = withFifth()
    const { header } = chain.blocks.at(-1)!
    const proof = proveGovernance(chain.state)
    const { amendments } = unwrap(verifyGovernance(header, proof))
    assert.deepEqual(amendments, chain.state.inside.amendments)
    for (const [at, byte] of proof.amendments.entries()) {
      const changed = { ...proof, amendments: proof.amendments.with(at, byte ^ 1) }
      assert.equal(verifyGovernance(header, changed).ok, false, `byte ${at}`)
    }
    assert.equal(verifyGovernance(header, { ...proof, amendments: new Uint8Array() }).ok, false)
  })

  it('have one encoding, and none for an upgrade', () => {
    const chain = withFifth()
    const list = chain.state.inside.amendments
    assert.deepEqual(unwrap(decodeAmendments(encodeAmendments(list))), list)
    const upgrade = {
      measure: { kind: 'upgrade', version: 2, from: 9 } as never,
      decided: 1,
      isAccepted: true,
    }
    assert.equal(decodeAmendments(encodeAmendments([upgrade])).ok, false)
  })

  it('have measures of a limited size', () => {
    const chain = aNetwork(1)
    const address = `/dns4/${'a'.repeat(200)}/tcp/1/p2p/x`
    const seat = (count: number): OfficeChange => ({
      office: 'validator',
      joining: {
        name: 'new',
        publicKey: keyOf('new'),
        addresses: Array.from({ length: count }, () => address),
      },
    })
    extend(chain, [aMotionFor(chain, 'validator 1', offices(9, seat(4)))])
    const tooLarge = aMotionFor(chain, 'validator 1', offices(9, seat(5)))
    const checked = checkTransaction(chain.state, tooLarge, chain.state.head.time + 1)
    assert.ok(!checked.ok && /at most 1024 bytes: name fewer addresses/.test(checked.error.detail))
    assert.equal(decodeTransaction(encodeTransaction(tooLarge)).ok, false)
  })
})

describe('an admission with a latest height', () => {
  const latest = (from: number, ...changes: OfficeChange[]): Amending => ({
    kind: 'offices',
    changes,
    from,
    isLatest: true,
  })
  const fifth = aChange('validator', { joining: 'validator 5' })
  const clerk = aChange('registrar', { joining: 'registrar 9' })
  const heightsOf = (chain: TestChain): readonly number[] =>
    chain.state.inside.amendments.map(({ measure }) => measure.from)

  it('makes four validators of one within 200 blocks, although each leaves an hour for approvals', () => {
    const chain = aChain(aGenesis({ validators: 1, noticeBlocks: 60 }))
    for (const name of ['validator 2', 'validator 3', 'validator 4']) {
      const decided = nextHeight(chain)
      const measure = latest(decided + 3660, aChange('validator', { joining: name }))
      decide(chain, measure, namesAt(chain, decided).slice(0, 2))
      extend(chain, [anAcceptance(chain, name, decided)])
      growTo(chain, decided + 60)
    }
    assert.deepEqual([heightsOf(chain), namesAt(chain, nextHeight(chain)).length], [[62, 123, 184], 4])
  })

  it('counts the notice from the acceptance, and headers announce the seat also with the least notice', () => {
    const chain = aChain(aGenesis({ validators: 4, noticeBlocks: 2 }))
    decide(chain, latest(100, fifth))
    growTo(chain, 9)
    assert.deepEqual(chain.state.inside.amendments[0]!.measure, latest(100, fifth))
    extend(chain, [anAcceptance(chain, 'validator 5', 1)])
    assert.deepEqual(chain.state.inside.amendments[0]!.measure, offices(12, fifth))
    growTo(chain, 12)
    const [four, five] = [11, 12].map((height) => validatorsRoot(validatorsAt(chain.state, height)))
    assert.deepEqual(
      chain.blocks.slice(-3).map(({ header }) => [header.validatorsRoot, header.nextValidatorsRoot]),
      [
        [four, four],
        [four, five],
        [five, five],
      ],
    )
  })

  it('applies at that height after a late acceptance, and lapses without one', () => {
    for (const isAccepted of [true, false]) {
      const chain = aNetwork()
      decide(chain, latest(10, fifth))
      growTo(chain, 7)
      extend(chain, isAccepted ? [anAcceptance(chain, 'validator 5', 1)] : [])
      growTo(chain, 10)
      assert.deepEqual(heightsOf(chain), isAccepted ? [10] : [])
    }
  })

  it('of a clerk counts from the decision, and waits neither for a newcomer nor for other changes', () => {
    const chain = aNetwork()
    decide(chain, { kind: 'parameters', values: { heartbeatMs: 500 }, from: 50 })
    decide(chain, offices(60, aChange('administrator', { joining: 'administrator 9' })))
    decide(chain, latest(100, fifth, aChange('registrar', { joining: 'validator 5' })))
    decide(chain, latest(101, clerk))
    assert.deepEqual(heightsOf(chain), [4 + NOTICE, 50, 60, 100])
    extend(chain, [anAcceptance(chain, 'validator 5', 3)])
    assert.deepEqual(heightsOf(chain), [4 + NOTICE, 5 + NOTICE, 50, 60])
  })

  it('does not overtake an accepted change of the same office', () => {
    const chain = aNetwork()
    decide(chain, offices(50, aChange('registrar', { leaving: 'registrar 1' })))
    decide(chain, latest(100, aChange('registrar', { joining: 'registrar 1' })))
    const isRegistrar = genesisAt(chain.state, 50).registrars.some(({ name }) => name === 'registrar 1')
    assert.deepEqual([heightsOf(chain), isRegistrar], [[50, 50], true])
  })

  it('is not moved by an election that opens meanwhile', () => {
    const chain = aNetwork()
    decide(chain, latest(100, fifth))
    anOpenElection(chain)
    const accepted = nextHeight(chain)
    extend(chain, [anAcceptance(chain, 'validator 5', 1)])
    assert.deepEqual(heightsOf(chain), [accepted + NOTICE])
  })

  it('has bytes of its own, which protocol version 4 refuses', () => {
    const chain = aChain(aGenesis({ validators: 4, noticeBlocks: NOTICE, protocolVersion: 4 }))
    const motion = aMotionFor(chain, 'validator 1', latest(100, clerk))
    assert.deepEqual(unwrap(decodeTransaction(encodeTransaction(motion))), motion)
    assertRefused(chain, motion, 'wrong-version', 'check')
    decide(chain, offices(100, clerk))
    assert.deepEqual(heightsOf(chain), [100])
  })
})
