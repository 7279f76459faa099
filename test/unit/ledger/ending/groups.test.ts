/** Polls and series, which are one election for people: rules R1, R2, C3 and C4. */
import { strict as assert } from 'node:assert'
import type { Companion } from '../../../../core/election/rules/companion.ts'
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import { restsUntil } from '../../../../core/ledger/blocks/idle.ts'
import type { AccompaniedDraft } from '../../../../core/ledger/record/companion.ts'
import { withdrawalsOf } from '../../../../core/ledger/record/course.ts'
import { listOriginals } from '../../../../core/ledger/record/group.ts'
import { requestId } from '../../../../core/ledger/record/requests-ssz.ts'
import { wholeRequest } from '../../../../core/ledger/requests/waiting.ts'
import type { Act, ElectionDraft } from '../../../../core/ledger/types.ts'
import {
  atSecond,
  credentialOf,
  frozenPoll,
  frozenWith,
  published,
  RANGE,
} from '../../../support/ledger/changes.ts'
import { aDraftWith, draftBy } from '../../../support/ledger/companions.ts'
import * as end from '../../../support/ledger/endings.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  aRequestSignature,
  aStrike,
  aTrustee,
  extend,
  keyOf,
  QUESTIONS,
  recordOf,
  restart,
  runUntil,
  signed,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'
import { rollChunksBy } from '../../../support/ledger/roll-builders.ts'
import { assertImpossible, DAY_MS, reach } from './stage.ts'

const PROVISIONS: Provisions = { closing: RANGE, releaseMs: 30_000, withdrawals: true }
const LONGER: Act = { kind: 'move', from: atSecond(20), to: atSecond(40) }
const WITHDRAW: Act = { kind: 'withdraw', question: 0, answer: 0 }
const NO_BALLOTS: Act = { kind: 'totals', totals: { ballots: 0, counts: [[0n, 0n]] } }

type Drafts = (chain: TestChain, provisions: Provisions) => readonly AccompaniedDraft[]

/** Opens a group of two members. */
function aGroup(provisions: Provisions = {}, draftsOf: Drafts = end.electorateDrafts) {
  const chain = aChain(aGenesis({ registrars: 5 }))
  const drafts = draftsOf(chain, { ...PROVISIONS, ...provisions })
  const both = frozenPoll(chain, drafts)
  reach(chain, 10)
  const standings = (uuids = both): string => uuids.map((uuid) => end.statusTextOf(chain, uuid)).join(', ')
  return { chain, first: both[0]!, second: both[1]!, both, standings }
}

/** Returns the draft of a copy that opens at second 30 and closes at second 40. */
function copyOf(corrects: string, changes: Partial<ElectionDraft> = {}): AccompaniedDraft {
  const times = { opensAt: atSecond(30), closesAt: atSecond(40) }
  return aDraftWith(
    { corrects, provisions: { releaseMs: 30_000, withdrawals: true } },
    { ...times, ...changes },
  )
}

for (const [kind, draftsOf] of [
  ['poll', end.electorateDrafts],
  ['series', end.paperDrafts],
] as const)
  describe(`the members of a ${kind}`, () => {
    it('T48 are counted in one block, once all of them are due', () => {
      const { chain, first, second, standings } = aGroup({ release: true }, draftsOf)
      reach(chain, 20)
      end.agreeOn(chain, first, end.RELEASE)
      extend(chain, [])
      assert.equal(standings(), 'closed: others, closed: release')
      restart(chain)
      end.agreeOn(chain, second, end.RELEASE)
      extend(chain, [])
      assert.equal(standings(), 'decrypting, decrypting')
    })

    it('are cancelled in one step, although one of them has closed', () => {
      const { chain, second, both, standings } = aGroup({}, draftsOf)
      end.agreeOn(chain, second, LONGER)
      reach(chain, 20)
      extend(chain, [end.requestedBy(chain, 'registrar 1', both, end.CANCEL)])
      assert.equal(standings(), 'closed: voting, open')
      extend(chain, [end.requestedBy(chain, 'registrar 2', both, end.CANCEL)])
      assert.equal(standings(), 'cancelled, cancelled')
    })
  })

describe('the copy of a copy', () => {
  it('has each earlier election once among its originals, the latest first', () => {
    const chain = aChain()
    const corrected = (corrects: string, uuid: string): string => {
      end.agreeOn(chain, corrects, end.CANCEL)
      return frozenWith(chain, copyOf(corrects, { uuid }))
    }
    const first = frozenWith(chain, aDraft())
    const second = corrected(first, 'Second1Bridge2')
    const third = corrected(second, 'Third1Bridge22')
    const originals = listOriginals(recordOf(chain, third), (uuid) => recordOf(chain, uuid))
    assert.deepEqual(
      originals.map(({ draft }) => draft.uuid),
      [second, first],
    )
  })
})

describe('a request for several elections', () => {
  const OWN_REGISTRARS: Drafts = (chain, provisions) =>
    end.electorateDrafts(chain, provisions, [
      {},
      { registrars: [3, 4, 5].map((n) => keyOf(`registrar ${n}`)) },
    ])

  it('counts a signature wherever its signer has a seat, and waits for the threshold of each', () => {
    const { chain, both, standings } = aGroup({}, OWN_REGISTRARS)
    const request = end.requestOfAct(chain, both, end.CANCEL)
    end.agreeOn(chain, both, end.CANCEL, ['registrar 1', 'registrar 3'])
    const records = both.map((uuid) => recordOf(chain, uuid))
    assert.deepEqual(
      records.map(({ requests }) => requests?.waiting[0]?.signers),
      [[0, 2], [0]],
    )
    assert.deepEqual(wholeRequest(records, requestId(request)), request)
    assert.equal(wholeRequest(records.slice(1), requestId(request)), undefined)
    assertRefused(chain, aRequestSignature(chain, 'registrar 1', request), 'already-signed', 'check')
    restart(chain)
    assert.equal(standings(), 'open, open')
    end.agreeOn(chain, both, end.CANCEL, ['registrar 5'])
    assert.equal(standings(), 'cancelled, cancelled')
  })

  it('loses a retracted signature in all of them', () => {
    const { chain, both, standings } = aGroup({}, OWN_REGISTRARS)
    end.agreeOn(chain, both, end.CANCEL, ['registrar 3'])
    extend(chain, [end.requestedBy(chain, 'registrar 3', both, end.CANCEL, true)])
    end.agreeOn(chain, both, end.CANCEL, ['registrar 1', 'registrar 2', 'registrar 4'])
    assert.equal(standings(), 'open, open')
  })

  it('changes none of them if its act has become impossible in one', () => {
    const { chain, first, second, both } = aGroup()
    const request = end.requestOfAct(chain, both, LONGER)
    extend(chain, [aRequestSignature(chain, 'registrar 1', request)])
    end.agreeOn(chain, second, end.CANCEL)
    const last = aRequestSignature(chain, 'registrar 2', request)
    assertRefused(chain, last, 'change-invalid', 'check', new RegExp(`^election ${second}: .*cancelled`))
    extend(chain, [aRequestSignature(chain, 'registrar 1', request, true)])
    assert.equal(recordOf(chain, first).course?.closesAt, undefined)
  })

  it('names members of one group in order, with one kind of act that they can share', () => {
    const { chain, first, second } = aGroup()
    const stranger = frozenWith(chain, aDraft({ uuid: 'zzzzzzzzzzzzzz', opensAt: atSecond(19) }))
    const strike: Act = { kind: 'strike', voters: [credentialOf(0)], step: 0 }
    const cases: readonly (readonly [RegExp, ...(readonly [string, Act])[]])[] = [
      [/ascending/, [second, end.CANCEL], [first, end.CANCEL]],
      [/ascending/, [first, end.CANCEL], [first, end.CANCEL]],
      [/one kind/, [first, end.CANCEL], [second, LONGER]],
      [/one poll or series/, [first, end.CANCEL], [stranger, end.CANCEL]],
      [/belongs to one election/, [first, strike], [second, strike]],
      [/belongs to one election/, [first, NO_BALLOTS], [second, NO_BALLOTS]],
      [/all electorates/, [first, WITHDRAW]],
      [/the same in all/, [first, WITHDRAW], [second, { ...WITHDRAW, answer: 1 }]],
    ]
    for (const [detail, ...named] of cases) {
      const parts = named.map(([uuid, act]) => ({ uuid, act }))
      const request = { parts, reason: 'A storm', expiresAt: atSecond(99) }
      assertRefused(
        chain,
        aRequestSignature(chain, 'registrar 1', request),
        'change-invalid',
        'check',
        detail,
      )
    }
  })
})

describe('a poll', () => {
  it('is marked in all electorates when the last one is drafted, in any order', () => {
    const chain = aChain()
    const drafts = end.electorateDrafts(chain, PROVISIONS, [{}, {}, {}])
    const marks = [2, 0, 1].map((number) => {
      extend(chain, [draftBy(chain, drafts[number]!)])
      return recordOf(chain, drafts[2]!.uuid).ending?.electorates
    })
    assert.deepEqual(marks, [undefined, undefined, 3])
    restart(chain)
    assert.equal(recordOf(chain, drafts[0]!.uuid).ending?.electorates, 3)
  })

  it('takes no roll, request or copy until it is complete', () => {
    const chain = aChain()
    const [first, second] = end.electorateDrafts(chain, PROVISIONS)
    const { uuid } = second!
    const early = /not drafted all electorates/
    extend(chain, [draftBy(chain, second!)])
    assertRefused(chain, rollChunksBy(chain, uuid, 'registrar 1', 3)[0]!, 'roll-invalid', 'check', early)
    assertImpossible(chain, uuid, end.CANCEL, early)
    const withdrawal = {
      kind: 'draftWithdrawal',
      uuid,
      reason: 'No',
      administrator: keyOf('administrator 1'),
    } as const
    extend(chain, [signed(chain.networkId, withdrawal, 'administrator 1')])
    assertRefused(chain, draftBy(chain, copyOf(uuid)), 'draft-invalid', 'check', early)
    extend(chain, [draftBy(chain, first!)])
    frozenWith(chain, copyOf(uuid))
  })

  it('loses a candidate in all electorates, also in one that has closed', () => {
    const { chain, second, both } = aGroup()
    end.agreeOn(chain, second, LONGER)
    reach(chain, 20)
    end.agreeOn(chain, both, WITHDRAW)
    assert.deepEqual(
      both.map((uuid) => withdrawalsOf(recordOf(chain, uuid))),
      [[WITHDRAW], [WITHDRAW]],
    )
  })

  it('gives a closed electorate its whole time after the last closing, whatever stood still before', () => {
    const { chain, first, second, standings } = aGroup({ closing: { ...RANGE, reopenMs: 0 } })
    end.agreeOn(chain, second, { ...LONGER, to: atSecond(200) })
    reach(chain, 100)
    assert.equal(recordOf(chain, first).course?.heldUntil, atSecond(230))
    runUntil(chain, atSecond(200))
    assert.equal(standings(), 'decrypting, decrypting')
  })

  it('lets the network rest while one electorate is past its deadline, and another one is not', () => {
    const { chain, first, second, standings } = aGroup()
    end.agreeOn(chain, second, end.CANCEL)
    const provisions = { release: true } as const
    const copy = frozenWith(chain, aDraftWith({ corrects: second, provisions }, { opensAt: atSecond(15) }))
    runUntil(chain, atSecond(200))
    assert.equal(standings([first, copy]), 'closed: others, closed: release')
    assert.notEqual(restsUntil(chain.state), undefined)
  })

  it('takes no paper totals while an electorate votes, and no reopening after them', () => {
    const { chain, first, second } = aGroup({ release: true })
    end.agreeOn(chain, second, { ...LONGER, to: atSecond(22) })
    reach(chain, 20)
    const early = end.requestedBy(chain, 'registrar 1', first, NO_BALLOTS)
    assertRefused(chain, early, 'totals-invalid', 'check', /still votes/)
    reach(chain, 22)
    end.agreeOn(chain, first, NO_BALLOTS)
    assertImpossible(chain, first, LONGER, /cannot reopen/)
    assertImpossible(chain, second, { ...LONGER, from: atSecond(22) }, /cannot reopen/)
  })

  it('is declared as a whole, with the same lots', () => {
    const { chain, first, second, both, standings } = aGroup()
    reach(chain, 20)
    end.decryptBy(chain, first)
    assertImpossible(chain, first, end.declaring(), /all electorates/)
    assertImpossible(chain, both, end.declaring(), /count has begun/)
    end.decryptBy(chain, second)
    const lot = { question: 0, order: [1, 0] }
    const differing: end.RequestedAct = (record) =>
      end.declaring(...(record.draft.uuid === first ? [lot] : []))(record)
    assertImpossible(chain, both, differing, /the same in all/)
    end.agreeOn(chain, both, end.declaring(lot))
    assert.equal(standings(), 'declared, declared')
  })

  it('is declared without a void electorate, which then gets no copy', () => {
    const { chain, first, second } = aGroup()
    end.agreeOn(chain, second, end.CANCEL)
    const signature = published(chain, copyOf(second))
    reach(chain, 20)
    end.agreeOn(chain, first, end.RELEASE)
    extend(chain, [])
    end.decryptBy(chain, first)
    end.agreeOn(chain, first, end.declaring())
    assertRefused(chain, signature(1), 'roll-invalid', 'check', /is declared/)
    const another = draftBy(chain, copyOf(second, { uuid: 'Second1Bridge2' }))
    assertRefused(chain, another, 'draft-invalid', 'check', /is declared/)
  })
})

describe('a cancelled member', () => {
  it('holds the others until their deadline, so that they can be cancelled, too, or it gets a copy', () => {
    const { chain, second, standings } = aGroup()
    end.agreeOn(chain, second, end.CANCEL)
    reach(chain, 20)
    runUntil(chain, atSecond(50) - 1)
    assert.equal(standings(), 'closed: copy, cancelled')
    reach(chain, 50)
    assert.equal(standings(), 'decrypting, cancelled')
  })

  it('drops the release of the others', () => {
    const { chain, first, second, standings } = aGroup({ release: true })
    reach(chain, 20)
    end.agreeOn(chain, first, end.RELEASE)
    end.agreeOn(chain, second, end.CANCEL)
    extend(chain, [])
    assert.equal(standings(), 'closed: release, cancelled')
  })

  it('holds no member that closes long afterwards', () => {
    const { chain, second, standings } = aGroup({ releaseMs: 9000 })
    end.agreeOn(chain, second, end.CANCEL)
    reach(chain, 20)
    assert.equal(standings(), 'decrypting, cancelled')
  })
})

describe('the copy of a member', () => {
  /** Cancels the second member. */
  function aBrokenGroup(before: (group: ReturnType<typeof aGroup>) => void = () => {}) {
    const group = aGroup()
    before(group)
    end.agreeOn(group.chain, group.second, end.CANCEL)
    return group
  }

  it('T48 is counted together with the others, and is declared in the place of its original', () => {
    const { chain, first, second, standings } = aBrokenGroup()
    const both = [first, frozenWith(chain, copyOf(second))]
    runUntil(chain, atSecond(39))
    assert.equal(standings(both), 'closed: voting, open')
    reach(chain, 40)
    for (const uuid of both) end.decryptBy(chain, uuid)
    assertImpossible(chain, first, end.declaring(), /all electorates/)
    end.agreeOn(chain, both, end.declaring())
    assert.equal(standings(both), 'declared, declared')
  })

  it('puts off the deadline of the others by at most 60 days, and does not hold them once they are released', () => {
    const { chain, first, second } = aBrokenGroup()
    frozenWith(chain, copyOf(second, { closesAt: atSecond(20) + 61 * DAY_MS }))
    reach(chain, 20)
    assert.equal(recordOf(chain, first).course?.heldUntil, atSecond(50) + 60 * DAY_MS)
    end.agreeOn(chain, first, end.RELEASE)
    extend(chain, [])
    assert.equal(end.statusTextOf(chain, first), 'decrypting')
  })

  it('asks what its poll asks, and takes over the withdrawals', () => {
    const { chain, second } = aBrokenGroup((group) => end.agreeOn(group.chain, group.both, WITHDRAW))
    const other = copyOf(second, { questions: [{ ...QUESTIONS[0]!, question: 'Shall it go?' }] })
    assertRefused(chain, draftBy(chain, other), 'draft-invalid', 'check', /questions and rules of its poll/)
    const copy = frozenWith(chain, copyOf(second))
    restart(chain)
    const record = recordOf(chain, copy)
    assert.deepEqual([withdrawalsOf(record), record.ending?.electorates], [[WITHDRAW], 2])
  })

  it('keeps the texts of its poll, but may have another name and other trustees', () => {
    const { chain, second: corrects } = aBrokenGroup()
    const copy = (companion: Companion, changes: Partial<ElectionDraft> = {}) =>
      draftBy(chain, aDraftWith({ corrects, ...companion }, { opensAt: atSecond(15), ...changes }))
    const booklet = { bytes: 9, pieces: ['0'.repeat(64)] }
    for (const other of [
      copy({}, { description: 'Yes means no' }),
      copy({ translations: { de: { Yes: 'Nein', No: 'Ja' } } }),
      copy({ appearance: { booklet, questions: [{ pictures: [0] }] } }),
    ])
      assertRefused(chain, other, 'draft-invalid', 'check', /must keep its description, translations/)
    const changes = { name: 'Again', mandatoryTrustees: [aTrustee('Notary')] }
    extend(chain, [copy({ translations: { de: { Again: 'Nochmals' } } }, changes)])
  })

  it('waits for the strikes of the first original if the copy between them had none', () => {
    const { chain, second, standings } = aBrokenGroup((group) => end.strikeOff(group.chain, group.second, 0))
    const between = frozenWith(chain, copyOf(second))
    end.agreeOn(chain, between, end.CANCEL)
    const copy = frozenWith(chain, copyOf(between, { uuid: 'Third11Bridge3' }))
    runUntil(chain, atSecond(40))
    assert.equal(standings([copy]), 'closed: strikes')
  })

  it('waits for a strike that was half signed in its original', () => {
    const { chain, second, standings } = aBrokenGroup((group) =>
      extend(group.chain, [aStrike(group.chain, group.second, 'registrar 1', [0])]),
    )
    const copy = frozenWith(chain, copyOf(second))
    runUntil(chain, atSecond(40))
    assert.equal(standings([copy]), 'closed: strikes')
  })

  it('cannot correct a copy that never had a roll, because the group would not find it', () => {
    const { chain, second } = aBrokenGroup()
    const between = copyOf(second)
    published(chain, between)
    end.agreeOn(chain, between.uuid, end.CANCEL)
    const copy = draftBy(chain, copyOf(between.uuid, { uuid: 'Third11Bridge3' }))
    assertRefused(chain, copy, 'draft-invalid', 'check', /never had a roll/)
  })

  it('waits for as many strikes as its original had, and notes those that the deadline cuts off', () => {
    const { chain, first, second, standings } = aBrokenGroup((group) =>
      end.strikeOff(group.chain, group.second, 0, 1, 2),
    )
    const copy = frozenWith(chain, copyOf(second))
    end.strikeOff(chain, copy, 0)
    runUntil(chain, atSecond(40))
    assert.equal(standings([first, copy]), 'closed: others, closed: strikes')
    runUntil(chain, atSecond(70))
    assert.equal(standings([first, copy]), 'decrypting, decrypting')
    assert.equal(recordOf(chain, copy).ending?.unfinishedStrikes, 2)
  })
})
