/** A stranger without any key sends signed transactions again, or sends them after it has held them back. */
import { strict as assert } from 'node:assert'
import { validatorsAt } from '../../../core/ledger/state/amendments.ts'
import { governance } from '../../../core/ledger/state/state.ts'
import {
  aChange,
  aMotionFor,
  anApproval,
  upgradeToVersion4,
} from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  aGenesis,
  anOpenElection,
  aPreparation,
  aRoll,
  cast,
  closeElection,
  extend,
  recordOf,
  restart,
  type TestChain,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, aLongDecryption, anAnyBallot, aShuffle } from '../../support/ledger/mixing-builders.ts'
import { assertRefused } from '../../support/ledger/rejections.ts'
import { rollChunksBy, rollSignatureBy } from '../../support/ledger/roll-builders.ts'

/** Drafts an election that lacks only its roll. Two of three registrars must sign. */
function anElectionWithoutRoll(chain: TestChain): string {
  const draft = aDraft()
  const prepared = aPreparation(chain.networkId, draft, aRoll(1))
  extend(chain, [prepared.draft])
  extend(chain, prepared.keys)
  return draft.uuid
}

function aClosedRanking(
  chain: TestChain,
  { questions = 1, voters = 3, trustees = 4, threshold = 3 },
): string {
  const draft = { questions: Array(questions).fill(ALL_TYPES[2]), ...thresholdTrustees(trustees, threshold) }
  const uuid = anOpenElection(chain, { voters, draft })
  const rankings = Array(questions).fill([1, 2, 3])
  for (let voter = 0; voter < voters; voter++)
    extend(chain, [cast(anAnyBallot(chain, uuid, voter, rankings))], undefined, () => true)
  closeElection(chain, uuid)
  return uuid
}

function waitForTurn(chain: TestChain, uuid: string, turn: number): void {
  while (recordOf(chain, uuid).mixing?.turn !== turn) extend(chain, [], chain.state.head.time + 1000)
}

describe('T44 a stranger who sends a signed transaction again', () => {
  it('cannot bring back a roll that its registrar has replaced', () => {
    const chain = aChain()
    const uuid = anElectionWithoutRoll(chain)
    const wrong = rollChunksBy(chain, uuid, 'registrar 1', 3)
    extend(chain, wrong)
    extend(chain, rollChunksBy(chain, uuid, 'registrar 1', 4))
    extend(chain, [rollSignatureBy(chain, uuid, 'registrar 1', 4)])
    restart(chain)
    assertRefused(chain, wrong[0]!, 'wrong-step', 'check')
    extend(chain, [rollSignatureBy(chain, uuid, 'registrar 2', 4)])
    assert.equal(recordOf(chain, uuid).roll?.voters, 4)
  })

  it('cannot replace a roll by one that it has held back', () => {
    const chain = aChain()
    const uuid = anElectionWithoutRoll(chain)
    const [heldBack] = rollChunksBy(chain, uuid, 'registrar 1', 3)
    extend(chain, rollChunksBy(chain, uuid, 'registrar 1', 4))
    assertRefused(chain, heldBack!, 'wrong-step', 'check')
  })

  it('cannot put the signature under a replaced roll under a copy of that roll', () => {
    const chain = aChain()
    const uuid = anElectionWithoutRoll(chain)
    extend(chain, rollChunksBy(chain, uuid, 'registrar 1', 3))
    const signature = rollSignatureBy(chain, uuid, 'registrar 1', 3)
    extend(chain, [signature])
    extend(chain, rollChunksBy(chain, uuid, 'registrar 1', 4))
    extend(chain, rollChunksBy(chain, uuid, 'registrar 3', 3))
    extend(chain, [rollSignatureBy(chain, uuid, 'registrar 3', 3)])
    assertRefused(chain, signature, 'wrong-step', 'check')
  })

  it('cannot have a trustee blamed for a shuffle that came too late', () => {
    const chain = aChain()
    const uuid = aClosedRanking(chain, {})
    const [late] = aShuffle(chain, uuid, 'trustee 1')
    waitForTurn(chain, uuid, 2)
    for (const name of ['trustee 2', 'trustee 3']) extend(chain, aShuffle(chain, uuid, name))
    waitForTurn(chain, uuid, 1)
    assertRefused(chain, late!, 'wrong-step', 'check')
    extend(chain, aShuffle(chain, uuid, 'trustee 1'))
    assert.equal(recordOf(chain, uuid).mixing?.turn, 0)
  })

  it('cannot pass off the first part of a shuffle as a decryption', () => {
    const chain = aChain()
    const uuid = aClosedRanking(chain, { questions: 2, voters: 4, trustees: 1, threshold: 1 })
    const shuffle = aShuffle(chain, uuid, 'trustee 1')
    for (const part of shuffle) extend(chain, [part])
    assertRefused(chain, shuffle[0]!, 'wrong-step', 'check')
    extend(chain, aLongDecryption(chain, uuid, 'trustee 1'))
    assert.equal(recordOf(chain, uuid).phase, 'tallied')
  })

  it('cannot decide a failed motion with its old approvals once the quorum is smaller', () => {
    const chain = aChain(aGenesis({ validators: 5, noticeBlocks: 2 }))
    const approvalsOf = (motion: ReturnType<typeof aMotionFor>, numbers: readonly number[]) =>
      numbers.map((number) => anApproval(chain, `validator ${number}`, motion))
    const leaving = aChange('validator', { leaving: 'validator 5' })
    const smaller = aMotionFor(chain, 'validator 1', { kind: 'offices', changes: [leaving], from: 5 })
    extend(chain, [smaller, ...approvalsOf(smaller, [2, 3, 4])])
    const joining = aChange('registrar', { joining: 'a friend' })
    const failed = aMotionFor(chain, 'validator 1', { kind: 'offices', changes: [joining], from: 100 })
    extend(chain, [failed, ...approvalsOf(failed, [2, 3])])
    while (chain.state.head.height < 5) extend(chain, [])
    assert.equal(validatorsAt(chain.state, 6).length, 4)
    assertRefused(chain, failed, 'wrong-step', 'check')
    const again = aMotionFor(chain, 'validator 1', failed.measure)
    extend(chain, [again])
    assertRefused(chain, approvalsOf(failed, [2])[0]!, 'unknown-motion', 'check')
    extend(chain, approvalsOf(again, [2, 3]))
    assert.equal(governance(chain.state).decisions, 2)
  })
})

describe('the upgrade to protocol version 4', () => {
  it('lets a half-published roll go on, and ends the replays of older ones', () => {
    const chain = aChainOfVersion(3)
    const uuid = anElectionWithoutRoll(chain)
    const replaced = rollChunksBy(chain, uuid, 'registrar 1', 3)
    extend(chain, replaced)
    const [first, second] = rollChunksBy(chain, uuid, 'registrar 1', 513)
    extend(chain, [first!])
    upgradeToVersion4(chain)
    assertRefused(chain, replaced[0]!, 'wrong-step', 'check')
    extend(chain, [second!])
    restart(chain)
    extend(
      chain,
      ['registrar 1', 'registrar 2'].map((name) => rollSignatureBy(chain, uuid, name, 513)),
    )
    assert.equal(recordOf(chain, uuid).phase, 'frozen')
  })

  it('lets a mixnet go on, and asks only later decryptions for the proof of their factors', () => {
    const chain = aChainOfVersion(3)
    const uuid = aClosedRanking(chain, { trustees: 2, threshold: 2 })
    for (const name of ['trustee 1', 'trustee 2']) extend(chain, aShuffle(chain, uuid, name))
    extend(chain, aLongDecryption(chain, uuid, 'trustee 1'))
    const [withoutProof] = aLongDecryption(chain, uuid, 'trustee 2')
    upgradeToVersion4(chain)
    extend(chain, [])
    assertRefused(chain, withoutProof!, 'wrong-step', 'check')
    extend(chain, aLongDecryption(chain, uuid, 'trustee 2'))
    restart(chain)
    const { phase, safeguards } = recordOf(chain, uuid)
    assert.equal(phase, 'tallied')
    assert.deepEqual(
      safeguards?.factorProofs.map(({ owner }) => owner),
      [2],
    )
  })
})
