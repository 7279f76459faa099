/** The companion of a draft: how it reaches the ledger, and what it costs there. */
import { strict as assert } from 'node:assert'
import { unwrap } from '../../../core/base/result.ts'
import { exchangeQuestion, exchangeUuid } from '../../../core/election/exchange/exchange.ts'
import { MAX_COMPANION_BYTES } from '../../../core/election/rules/limits.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { MAX_DRAFT_BYTES } from '../../../core/ledger/limits.ts'
import { proveRecord } from '../../../core/ledger/proofs/proofs.ts'
import { proveBallot } from '../../../core/ledger/proofs/queries.ts'
import { encodeBallotProof } from '../../../core/ledger/proofs/queries-ssz.ts'
import { verifyRecord } from '../../../core/ledger/proofs/verify-proofs.ts'
import { verifyBallot } from '../../../core/ledger/proofs/verify-queries.ts'
import { toAnnexedRecord } from '../../../core/ledger/record/annex.ts'
import { type AccompaniedDraft, companionOf, lacksCompanion } from '../../../core/ledger/record/companion.ts'
import { measureElectionQuotaCost } from '../../../core/ledger/record/quota-usage.ts'
import { draftCodec, encodeRecord } from '../../../core/ledger/record/record.ts'
import { pollDrafts, verifyPoll } from '../../../core/ledger/record/verify-poll.ts'
import { electionRecord, elections, stateRoot } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction, encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { aDraftWith, COMPANION, draftBy, RULED_QUESTIONS } from '../../support/ledger/companions.ts'
import { upgradeToVersion4 } from '../../support/ledger/governance-builders.ts'
import {
  aBallot,
  aChain,
  aChainOfVersion,
  aDraft,
  anOpenElection,
  beleniosOf,
  cast,
  extend,
  keyOf,
  QUESTIONS,
  recordOf,
  restart,
} from '../../support/ledger/ledger-builders.ts'
import { assertRefused, executeForged } from '../../support/ledger/rejections.ts'
import { loadState } from '../../support/ledger/whole-state.ts'

const ATHENS = aDraftWith({ timeZone: 'Europe/Athens' })
const TOKYO = aDraftWith({ timeZone: 'Asia/Tokyo' })
const { uuid } = ATHENS
const ONLY_NAMED = aDraft({ description: ATHENS.description })

function companionOfSize(bytes: number): string {
  return `${'{"format":1,"translations":[["de",[["Yes","'.padEnd(bytes - 6, 'a')}"]]]]}`
}

describe('the companion of a draft', () => {
  it('is in the proved record, also after a restart', () => {
    const chain = aChain()
    anOpenElection(chain, { draft: aDraftWith(COMPANION, { questions: RULED_QUESTIONS }) })
    restart(chain)
    const record = unwrap(verifyRecord(stateRoot(chain.state), proveRecord(chain.state, uuid)!))
    assert.deepEqual(companionOf(record), COMPANION)
    assert.ok(!lacksCompanion(record))
  })

  it('cannot be withheld or replaced by a peer', () => {
    const chain = aChain()
    extend(chain, [draftBy(chain, ATHENS)])
    const { companion: _, ...bare } = recordOf(chain, uuid)
    for (const record of [bare, { ...bare, companion: TOKYO.companion }]) {
      const proof = { ...proveRecord(chain.state, uuid)!, record: encodeRecord(record) }
      assert.ok(!verifyRecord(stateRoot(chain.state), proof).ok)
    }
  })

  it('is missed if the disk has lost it', () => {
    const chain = aChain()
    extend(chain, [draftBy(chain, ATHENS)])
    assert.ok(chain.image.delete('6f00000000'))
    assert.ok(!loadState(chain.genesis, chain.networkId, chain.image.values()).ok)
  })

  const exchange = {
    uuid: exchangeUuid(uuid, 0),
    questions: [exchangeQuestion({ election: uuid, weight: 1n, group: 0, groups: 1, isReserve: false })],
  }
  const refused: readonly (readonly [string, AccompaniedDraft, RegExp])[] = [
    ['is named but missing', ONLY_NAMED, /the draft has none/],
    ['is not named', { ...aDraft(), companion: ATHENS.companion }, /does not name its hash/],
    ['has another hash', { ...ATHENS, companion: TOKYO.companion }, /does not name its hash/],
    ['is empty', aDraftWith(''), /not JSON/],
    ['has a key twice', aDraftWith('{"format":1,"timeZone":"UTC","timeZone":"CET"}'), /canonical/],
    ['has a long unknown key', aDraftWith(`{"${'k'.repeat(9000)}":1}`), /^companion: unknown key.{234}$/],
    [
      'is deeply nested',
      aDraftWith(`{"format":1,"rules":${'['.repeat(60_000)}${']'.repeat(60_000)}}`),
      /object/,
    ],
    ['does not fit the questions', aDraftWith('{"format":1,"rules":{"questions":[]}}'), /0 elements/],
    ['belongs to an exchange', aDraftWith({ timeZone: 'UTC' }, exchange), /exchange cannot have/],
  ]
  for (const [fault, draft, detail] of refused)
    it(`is refused if it ${fault}`, () => {
      const chain = aChain()
      assertRefused(chain, draftBy(chain, draft), 'draft-invalid', 'check', detail)
    })

  it('needs protocol version 4', () => {
    const chain = aChainOfVersion(3)
    assertRefused(chain, draftBy(chain, ATHENS), 'wrong-version', 'check')
    upgradeToVersion4(chain)
    extend(chain, [draftBy(chain, ATHENS)])
  })

  it('can be missing in a block of version 3, but not in a mempool', () => {
    const chain = aChainOfVersion(3)
    const draft = draftBy(chain, ONLY_NAMED)
    assert.ok(!checkTransaction(chain.state, draft, chain.state.head.time + 1).ok)
    const { state } = unwrap(executeForged(chain, [draft]))
    assert.ok(lacksCompanion(electionRecord(state, uuid)!))
  })

  it('can have its largest size beside the largest draft, and not a byte more', () => {
    const chain = aChain()
    const questions = [
      { ...QUESTIONS[0]!, answers: Array.from({ length: 125 }, (_, i) => `${i}`.padEnd(1024, 'a')) },
    ]
    const left = MAX_DRAFT_BYTES - draftCodec.encode(aDraftWith('', { questions, description: 'a' })).length
    const sized = (bytes: number): Transaction =>
      draftBy(chain, aDraftWith(companionOfSize(bytes), { questions, description: 'a'.repeat(1 + left) }))
    assert.ok(!decodeTransaction(encodeTransaction(sized(MAX_COMPANION_BYTES + 1))).ok)
    extend(chain, [sized(MAX_COMPANION_BYTES)])
    restart(chain)
    assert.equal(recordOf(chain, uuid).companion?.length, MAX_COMPANION_BYTES)
  })

  it("counts towards the administrator's places", () => {
    const room = 4096 - draftCodec.encode(ATHENS).length
    assert.equal(measureElectionQuotaCost({ draft: ATHENS, companion: companionOfSize(room - 1) }), 1)
    const chain = aChain()
    extend(chain, [draftBy(chain, aDraftWith(companionOfSize(room)))])
    assert.deepEqual([...chain.state.inside.usedPlaces.values()], [2])
    restart(chain)
    assert.deepEqual([...chain.state.inside.usedPlaces.values()], [2])
  })

  it('adds nothing to a receipt, or to the writes of a block of ballots', () => {
    const [plain, large] = [
      aDraft({ description: 'a'.repeat(ATHENS.description.length) }),
      aDraftWith(companionOfSize(MAX_COMPANION_BYTES)),
    ].map((draft) => {
      const chain = aChain()
      anOpenElection(chain, { draft })
      const hashed = toAnnexedRecord(recordOf(chain, uuid)).annex?.companion
      const { changes } = extend(chain, [cast(aBallot(beleniosOf(chain, uuid), 0))])
      assert.equal(
        toAnnexedRecord(recordOf(chain, uuid)).annex?.companion,
        hashed,
        'the cached root is used again',
      )
      const proof = proveBallot(chain.state, { uuid })
      unwrap(verifyBallot(stateRoot(chain.state), { uuid }, proof))
      return {
        writes: changes.map(({ value }) => value?.length),
        proof: encodeBallotProof(proof).length,
      }
    })
    assert.deepEqual(large, plain)
  })

  it("is covered by a poll's id, so that no electorate can have other rules", () => {
    const isPoll = (companions: readonly (typeof ATHENS)[]): boolean => {
      const chain = aChain()
      const names = { poll: 'The bridge', electorates: ['North', 'South'] }
      const { id, drafts } = pollDrafts(chain.networkId, keyOf('administrator 1'), names, [ATHENS, ATHENS])
      extend(
        chain,
        drafts.map(({ uuid, name }, i) => draftBy(chain, { ...companions[i]!, uuid, name })),
      )
      return verifyPoll(chain.networkId, id, elections(chain.state)).ok
    }
    assert.ok(isPoll([ATHENS, ATHENS]))
    assert.ok(!isPoll([ATHENS, TOKYO]))
    assert.ok(!isPoll([TOKYO, ATHENS]))
    assert.ok(!isPoll([TOKYO, TOKYO]))
  })
})
