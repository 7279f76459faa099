import { strict as assert } from 'node:assert'
import { toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import { openRequests } from '../../../../core/ledger/changes/allowed.ts'
import {
  MAX_CHANGE_ACTS,
  MAX_ENDING_ACTS,
  MAX_OTHER_REQUESTS,
  MAX_PENDING_REQUESTS,
  MAX_REQUEST_MS,
} from '../../../../core/ledger/limits.ts'
import { cancellationOf, withdrawalsOf } from '../../../../core/ledger/record/course.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction, encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import {
  agreed,
  aRequest,
  aSignature,
  atSecond,
  aVote,
  credentialOf,
  frozenWith,
  published,
  replacing,
} from '../../../support/ledger/changes.ts'
import { aDraftWith, COMPANION, draftBy, RULED_QUESTIONS } from '../../../support/ledger/companions.ts'
import { upgradeToVersion4 } from '../../../support/ledger/governance-builders.ts'
import {
  aChain,
  aChainOfVersion,
  aDecryption,
  aDraft,
  aGenesis,
  anOpenElection,
  aStrike,
  closeElection,
  extend,
  keyOf,
  recordOf,
  restart,
  signed,
} from '../../../support/ledger/ledger-builders.ts'
import { assertLastRefused, assertRefused } from '../../../support/ledger/rejections.ts'
import { boardEntries } from '../../../support/ledger/whole-state.ts'
import { assertImpossible, openInVersion4, openWith } from './stage.ts'

const CANCEL = aRequest({ kind: 'cancel' })

for (const version of [4, 5])
  describe(`requests for a change of plans in version ${version}`, () => {
    const open = (provisions: Provisions) => openWith(provisions, undefined, aChainOfVersion(version))

    it('T46 change nothing until enough registrars have signed the same one', () => {
      const { chain, uuid } = open({})
      extend(chain, [
        aSignature(chain, uuid, 1, CANCEL),
        aSignature(chain, uuid, 2, { ...CANCEL, reason: 'Rain' }),
      ])
      assertRefused(chain, aSignature(chain, uuid, 1, CANCEL), 'already-signed', 'check')
      assertRefused(chain, aSignature(chain, uuid, 4, CANCEL), 'unknown-registrar', 'check')
      assert.equal(recordOf(chain, uuid).phase, 'open')
      restart(chain)
      extend(chain, [aSignature(chain, uuid, 3, CANCEL)])
      const made = cancellationOf(recordOf(chain, uuid))
      assert.deepEqual([made?.signers, made?.request], [[0, 2], CANCEL])
      assert.deepEqual(openRequests(recordOf(chain, uuid), chain.state.head.time), [])
    })

    it('T46 cannot be completed after they expire, or with a retracted signature that is sent again', () => {
      const chain = aChainOfVersion(version)
      const uuid = anOpenElection(chain, { draft: { registrarThreshold: 3 } })
      const request = { ...CANCEL, expiresAt: atSecond(12) }
      extend(chain, [aSignature(chain, uuid, 1, request), aSignature(chain, uuid, 2, request)])
      extend(chain, [aSignature(chain, uuid, 1, request, true)])
      assertRefused(chain, aSignature(chain, uuid, 1, request), 'already-signed', 'check')
      assertRefused(chain, aSignature(chain, uuid, 1, request, true), 'change-invalid', 'check')
      assertLastRefused(
        chain,
        [aSignature(chain, uuid, 3, request)],
        'change-invalid',
        /expired/,
        atSecond(12),
      )
      extend(chain, [aSignature(chain, uuid, 3, request)])
      assert.equal(recordOf(chain, uuid).phase, 'open')
    })

    it('need a reason of one line, and expire within the limit', () => {
      const { chain, uuid } = open({})
      for (const reason of ['', '  ', 'two\nlines', '\u202eesrever'])
        assertRefused(
          chain,
          aSignature(chain, uuid, 1, { ...CANCEL, reason }),
          'change-invalid',
          'check',
          /reason/,
        )
      const expiresAt = chain.state.head.time + 2 + MAX_REQUEST_MS
      const late = aSignature(chain, uuid, 1, { ...CANCEL, expiresAt })
      assertRefused(chain, late, 'change-invalid', 'check', /four days/)
      extend(chain, [late], chain.state.head.time + 2)
    })

    it('T45 of one registrar leave room for those of the others', () => {
      const { chain, uuid } = open({ spares: 2 })
      for (const [change, most] of [
        [replacing(0, 5), MAX_PENDING_REQUESTS],
        [CANCEL.change, MAX_OTHER_REQUESTS],
      ] as const) {
        extend(
          chain,
          Array.from({ length: most }, (_, i) =>
            aSignature(chain, uuid, 3, aRequest(change, { reason: `${i}` })),
          ),
        )
        assertImpossible(chain, uuid, change, /neither made nor expired/)
      }
      extend(chain, agreed(chain, uuid, CANCEL.change))
      assert.equal(recordOf(chain, uuid).phase, 'abandoned')
    })

    it('T45 of one registrar are limited even if they expire at once', () => {
      const { chain, uuid } = open({})
      // From version 5 on, a cancellation has further room.
      const most = MAX_CHANGE_ACTS + (version === 4 ? 0 : MAX_ENDING_ACTS)
      for (let sent = 0; sent < most; sent += MAX_OTHER_REQUESTS) {
        const expiresAt = chain.state.head.time + 101
        extend(
          chain,
          Array.from({ length: MAX_OTHER_REQUESTS }, (_, i) =>
            aSignature(chain, uuid, 3, { ...CANCEL, reason: `${i}`, expiresAt }),
          ),
        )
      }
      assertImpossible(chain, uuid, CANCEL.change, new RegExp(`signed or retracted ${most} `))
    })

    it('are refused unless the draft provides for the change', () => {
      const { chain, uuid } = open({})
      assertImpossible(chain, uuid, { kind: 'move', from: atSecond(20), to: atSecond(30) }, /does not allow/)
      assertImpossible(chain, uuid, { kind: 'close' }, /does not allow/)
      assertImpossible(chain, uuid, { kind: 'withdraw', question: 0, answer: 0 }, /does not allow/)
      assertImpossible(chain, uuid, { kind: 'remove', credential: credentialOf(0) }, /no spare codes/)
      const frozen = aChainOfVersion(version)
      assertImpossible(frozen, frozenWith(frozen, aDraft()), { kind: 'open' }, /by hand/)
    })
  })

describe('transactions of kind change', () => {
  it('do not apply to an election of an older protocol version', () => {
    const chain = aChainOfVersion(3)
    const uuid = anOpenElection(chain)
    assertRefused(chain, aSignature(chain, uuid, 1, CANCEL), 'wrong-version', 'check')
    upgradeToVersion4(chain)
    assertImpossible(chain, uuid, CANCEL.change, /before protocol version 4/)
  })

  it('have one encoding', () => {
    const chain = aChainOfVersion(4)
    const signature = aSignature(
      chain,
      aDraft().uuid,
      1,
      aRequest({ kind: 'withdraw', question: 1, answer: 2 }),
    )
    const bytes = encodeTransaction(signature)
    assert.equal(bytes[0], 29)
    assert.deepEqual(unwrap(decodeTransaction(bytes)), signature)
    const kindAt = bytes.length - CANCEL.reason.length - 9
    assert.equal(bytes[kindAt], 9)
    for (const kind of [0, 1, 4, 10]) assert.equal(decodeTransaction(bytes.with(kindAt, kind)).ok, false)
  })
})

describe('a cancellation', () => {
  it('keeps the board, and ends all ballots and decryptions', async () => {
    const { chain, uuid } = openWith({})
    extend(chain, [aVote(chain, uuid, 0), aVote(chain, uuid, 1)])
    extend(chain, [
      ...['registrar 1', 'registrar 2'].map((name) => aStrike(chain, uuid, name, [0])),
      ...agreed(chain, uuid, CANCEL.change),
    ])
    assertRefused(chain, aVote(chain, uuid, 2), 'not-open', 'check')
    closeElection(chain, uuid)
    restart(chain)
    assertRefused(chain, aDecryption(chain, uuid, 'validator 1'), 'wrong-phase', 'check')
    const events: string[] = []
    for await (const entry of boardEntries(chain.state, uuid, async (id) => chain.ballots.get(toHex(id))!))
      if (entry.kind === 'event') events.push(JSON.parse(entry.json).type)
    assert.deepEqual(events, ['Setup', 'Ballot', 'Ballot'])
  })

  it('of a ranked election survives a restart', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain, { draft: { questions: RULED_QUESTIONS } })
    extend(chain, agreed(chain, uuid, CANCEL.change))
    restart(chain)
    assert.equal(recordOf(chain, uuid).course?.cancelledAt, chain.state.head.time)
  })

  it('is too late once the tally is on the board, in version 4', () => {
    const { chain, uuid } = openInVersion4({})
    extend(chain, [aSignature(chain, uuid, 1, CANCEL)])
    assertLastRefused(
      chain,
      [aSignature(chain, uuid, 2, CANCEL)],
      'change-invalid',
      /count has begun/,
      atSecond(20),
    )
  })

  it('by the administrator is possible only until the roll is accepted', () => {
    const chain = aChain(aGenesis({ administrators: 2 }))
    const { uuid } = aDraft()
    const signature = published(chain, aDraft())
    const by = (name: string): Transaction =>
      signed(
        chain.networkId,
        { kind: 'draftWithdrawal', uuid, administrator: keyOf(name), reason: 'A typo' },
        name,
      )
    assertRefused(chain, by('administrator 2'), 'unknown-administrator', 'check')
    assertLastRefused(chain, [signature(1), signature(2), by('administrator 1')], 'change-invalid')
    extend(chain, [signature(1), by('administrator 1')])
    restart(chain)
    assert.deepEqual(cancellationOf(recordOf(chain, uuid))?.signers, [])
  })

  it('leads to one corrected copy, once the same registrars accept its roll', () => {
    const chain = aChain()
    const uuid = frozenWith(chain, aDraft())
    const [copy, rival] = ['A', 'B'].map((end) => aDraftWith({ corrects: uuid }, { uuid: uuid + end }))
    assertRefused(chain, draftBy(chain, copy!), 'draft-invalid', 'check', /must be cancelled/)
    extend(chain, agreed(chain, uuid, CANCEL.change))
    assertRefused(
      chain,
      draftBy(chain, { ...copy!, registrarThreshold: 1 }),
      'draft-invalid',
      'check',
      /same/,
    )
    const [signCopy, signRival] = [published(chain, copy!), published(chain, rival!)]
    extend(chain, [signCopy(1), signRival(1)])
    assert.equal(recordOf(chain, uuid).course?.successor, undefined)
    assertLastRefused(chain, [signCopy(2), signRival(2)], 'roll-invalid', /already/)
    extend(chain, [signCopy(2)])
    restart(chain)
    assert.equal(recordOf(chain, uuid).course?.successor, copy!.uuid)
  })
})

describe('the withdrawal of a candidate', () => {
  it('names an existing candidate once, but no side of a motion and not the last answer', () => {
    const chain = aChain()
    const uuid = frozenWith(
      chain,
      aDraftWith({ ...COMPANION, provisions: { withdrawals: true } }, { questions: RULED_QUESTIONS }),
    )
    const list = { kind: 'withdraw', question: 1, answer: 0 } as const
    for (const wrong of [{ question: 3 }, { answer: 2 }, { candidate: 2 }, { question: 2, candidate: 0 }])
      assertImpossible(chain, uuid, { ...list, ...wrong }, /no such/)
    assertImpossible(chain, uuid, { ...list, question: 0 }, /motion/)
    extend(chain, agreed(chain, uuid, list))
    assertImpossible(chain, uuid, { ...list, candidate: 0 }, /already/)
    assertImpossible(chain, uuid, { ...list, answer: 1 }, /no other answer/)
    assert.deepEqual(withdrawalsOf(recordOf(chain, uuid)), [list])
  })

  it('does not treat abstentions as a candidate', () => {
    const chain = aChain()
    const questions = [{ question: 'Who?', answers: ['Ada', 'Bo', 'Abstain'], blank: false, min: 1, max: 1 }]
    const rules = { questions: [{ kind: 'seats', seats: 1, cannotWin: [2] }] } as const
    const uuid = frozenWith(chain, aDraftWith({ rules, provisions: { withdrawals: true } }, { questions }))
    const ada = { kind: 'withdraw', question: 0, answer: 0 } as const
    extend(chain, agreed(chain, uuid, ada))
    assertImpossible(chain, uuid, { ...ada, answer: 1 }, /no other answer/)
    assertImpossible(chain, uuid, { ...ada, answer: 2 }, /is an abstention/)
  })
})
