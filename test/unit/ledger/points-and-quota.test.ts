/**
 * The points of a transaction and the places of an election, by the formulas of
 * docs/specification.
 */
import { strict as assert } from 'node:assert'
import { findQuotaError } from '../../../core/ledger/drafts/draft-quota.ts'
import { rulesOfKind } from '../../../core/ledger/kinds/kinds.ts'
import { measureElectionQuotaCost } from '../../../core/ledger/record/quota-usage.ts'
import { withElectionRecordFields } from '../../../core/ledger/state/election-state.ts'
import { requireElectionLists, withElection } from '../../../core/ledger/state/state.ts'
import type { CeremonySize } from '../../../core/ledger/transactions/kind.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { draftBy } from '../../support/ledger/companions.ts'
import {
  aChain,
  aDraft,
  aRoll,
  extend,
  GENESIS_TIME,
  keyOf,
  QUESTIONS,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'

const bytes = (length: number): Uint8Array => new Uint8Array(length)
const list = (length: number): readonly Uint8Array[] => Array.from({ length }, () => bytes(32))

/** `fields` needs only the kind, and the fields that cost points. */
function pointsOf(fields: Partial<Transaction>, size?: CeremonySize): number {
  const { cost } = rulesOfKind(fields.kind!)
  return cost === 'none' ? 0 : cost(fields as Transaction, { rollEntriesPerPoint: 4, ceremonyOf: () => size })
}

describe('the points of a transaction', () => {
  const BY_SIZE: readonly (readonly [number, Partial<Transaction>])[] = [
    [1, { kind: 'rollChunk', entries: aRoll(4) }],
    [2, { kind: 'rollChunk', entries: aRoll(5) }],
    [24, { kind: 'rollStrike', credentials: list(3) }],
    [8, { kind: 'ceremonyDealing', shares: list(3), polynomial: bytes(95) }],
    [12, { kind: 'partialDecryption', decryption: bytes(287) }],
    [14, { kind: 'partialDecryption', decryption: bytes(288) }],
    [1024, { kind: 'partialDecryption', decryption: bytes(96 * 509) }],
    [10, { kind: 'mixingPart', index: 0, content: bytes(95) }],
    [1024, { kind: 'mixingPart', index: 0, content: bytes(32 * 1017) }],
    [1024, { kind: 'mixingPart', index: 1, content: bytes(1) }],
    [3, { kind: 'ticketStrike', tickets: list(3) }],
    [10, { kind: 'ticketShuffle', shuffle: bytes(95) }],
    [30, { kind: 'ticketDecryption', decryption: bytes(288), credentials: list(2) }],
    [1024, { kind: 'ticketDecryption', decryption: bytes(96 * 128), credentials: list(128) }],
  ]
  it('follow from its size', () => {
    for (const [points, fields] of BY_SIZE)
      assert.equal(pointsOf(fields), points, `${fields.kind}: ${points}`)
  })

  it('follow from the size and the progress of the ceremony', () => {
    const kinds = ['ceremonyKey', 'ceremonyComplaint', 'rollSignature', 'returnKey'] as const
    for (const [size, ...points] of [
      [undefined, 0, 0, 0, 0],
      [{ threshold: 9, members: 10, keys: 0 }, 21, 10, 0, 21],
      [{ threshold: 9, members: 10, keys: 1 }, 10, 10, 0, 21],
      [{ threshold: 9, members: 10, keys: 9 }, 21, 10, 0, 21],
      [{ threshold: 9, members: 10, keys: 10 }, 10, 10, 11, 21],
      [{ threshold: 100, members: 100, keys: 0 }, 1024, 33, 0, 1024],
      [{ threshold: 100, members: 100, keys: 100 }, 33, 33, 1024, 1024],
    ] as const)
      assert.deepEqual(
        kinds.map((kind) => pointsOf({ kind }, size)),
        points,
      )
  })
})

describe('the places of an election', () => {
  it('grow with each 16 choices, 8 trustees and 256 coefficients', () => {
    const choices = (count: number): Partial<ElectionDraft> => ({
      questions: [
        ...QUESTIONS,
        { ...QUESTIONS[0]!, answers: Array.from({ length: count - 2 }, (_, i) => `${i}`) },
      ],
    })
    const drafts = [
      choices(15),
      choices(16),
      thresholdTrustees(7, 1),
      thresholdTrustees(7, 1, ['notary']),
      thresholdTrustees(17, 15),
      thresholdTrustees(16, 16),
    ]
    assert.deepEqual(
      drafts.map((changes) => measureElectionQuotaCost({ draft: aDraft(changes) })),
      [1, 2, 1, 2, 3, 4],
    )
  })

  it('are, with the administrator’s live ones, at most three times the free places, or 256', () => {
    const chain = aChain()
    const draft = aDraft()
    extend(chain, [draftBy(chain, draft)])
    const live = requireElectionLists(chain.state, draft.uuid)!
    const sized = (places: number) => ({ draft, pieces: { ids: [], own: places - 1 } })
    for (const [taken, name, most] of [
      [3000, 'administrator 1', 288],
      [3000, 'administrator 2', 3288],
      [4090, 'administrator 2', 256],
    ] as const) {
      const state = withElection(chain.state, withElectionRecordFields(live, sized(taken)))
      const faultOf = (places: number) =>
        findQuotaError(state, keyOf(name), sized(places), GENESIS_TIME + 86_400_000)
      assert.equal(faultOf(most), undefined)
      assert.match(faultOf(most + 1) ?? '', /its share of the network/)
    }
  })
})
