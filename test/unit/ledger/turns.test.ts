/**
 * Turns, pauses and announcements; see "Rankings and grades" and "Large counts" in
 * docs/specification/counting.md.
 */
import { strict as assert } from 'node:assert'
import {
  countAnnouncementWithBackoff,
  endExpiredTrusteePauses,
  isPaused,
} from '../../../core/ledger/mixing/attempts.ts'
import {
  awaitsFindings,
  awaitsValidators,
  checkMixingAnnouncement,
  mixingPieces,
} from '../../../core/ledger/mixing/review.ts'
import {
  beginNextShuffleTurn,
  dropIncompleteMixingUpload,
  enforceShuffleDeadline,
  mixingTurnMs,
  recordMixingFault,
} from '../../../core/ledger/mixing/turns.ts'
import { type ElectionState, withElectionRecordFields } from '../../../core/ledger/state/election-state.ts'
import { createChangeLog, encodeMixingPartDbKey } from '../../../core/ledger/state/image.ts'
import { requireElectionLists } from '../../../core/ledger/state/state.ts'
import type { Mixing, Review, ReviewedWork } from '../../../core/ledger/types.ts'
import { aClosedCount } from '../../support/ledger/review-builders.ts'

const TURN_MS = 1000 + 5 * 3000 + 3 * 20
const hash = new Uint8Array(32)
const signature = new Uint8Array(64)
const work = (kind: ReviewedWork['kind'], owner = 0): ReviewedWork => ({
  kind,
  owner,
  step: 0,
  pieces: [],
  missing: [],
})
const silent = (owner: number, times = 1): Mixing['faults'][number] => ({ owner, kind: 'silent', times })
const attempt = (owner: number, times: number, pausedUntil = 0): Review['attempts'][number] => ({
  owner,
  times,
  pausedUntil,
})

describe('the mixing by two of three trustees', () => {
  const { chain, uuid } = aClosedCount()
  const closed = requireElectionLists(chain.state, uuid)!
  const at = (time: number, stalledMs = 0) => ({ time, stalledMs, bounds: chain.genesis.parameters })
  const turnOf = ({ record }: ElectionState): readonly number[] => [
    record.mixing!.turn,
    record.mixing!.deadline,
  ]

  /** By default, trustee 1 has the turn until time 100, and no work waits. */
  function anElection(mixing: Partial<Mixing> = {}, review: Partial<Review> = {}): ElectionState {
    return withElectionRecordFields(closed, {
      mixing: { ...closed.record.mixing!, turn: 1, deadline: 100, ...mixing },
      review: { ...closed.record.review!, waiting: [], ...review },
    })
  }

  it('has time for each part and each ciphertext', () => {
    for (const [questions, ballots, parts, workMs] of [
      [1, 1095, 1, 21_900],
      [1, 1096, 2, 21_920],
      [2, 8192, 15, 327_680],
      [2, 8193, 15, 327_688],
    ] as const)
      assert.equal(
        mixingTurnMs(questions, ballots, chain.genesis.parameters),
        1000 + (4 + parts) * 3000 + workMs,
      )
  })

  it('gives the turn to the needed trustee with the fewest faults, then the lowest number', () => {
    const shuffle = (owner: number) => ({ owner, hash, signature })
    const cases: readonly (readonly [number, Partial<Mixing>])[] = [
      [1, {}],
      [2, { faults: [silent(1)] }],
      [3, { faults: [silent(1, 2), silent(2, 3), silent(3)] }],
      [2, { faults: [silent(1), { ...silent(1), kind: 'false-shuffle' }, silent(2), silent(3)] }],
      [3, { shuffles: [shuffle(1)], faults: [silent(2)] }],
    ]
    for (const [turn, mixing] of cases)
      assert.deepEqual(turnOf(beginNextShuffleTurn(anElection(mixing), at(7))), [turn, 7 + TURN_MS])
    assert.deepEqual(
      turnOf(beginNextShuffleTurn(anElection({ shuffles: [1, 3].map(shuffle) }), at(7))),
      [0, 0],
    )
  })

  it('ends a turn at its deadline, which a standstill postpones', () => {
    for (const [time, stalledMs, ...turn] of [
      [99, 0, 1, 100],
      [100, 0, 2, 100 + TURN_MS],
      [100, 1, 1, 101],
      [101, 1, 2, 101 + TURN_MS],
    ] as const)
      assert.deepEqual(
        turnOf(enforceShuffleDeadline(anElection(), at(time, stalledMs), createChangeLog())),
        turn,
      )
  })

  it('keeps the same object before the deadline, after the shuffles, and while work waits', () => {
    for (const one of [
      anElection({ deadline: 101 }),
      anElection({ turn: 0 }),
      anElection({}, { waiting: [work('tally')] }),
    ]) {
      assert.equal(enforceShuffleDeadline(one, at(100), createChangeLog()), one)
      assert.equal(endExpiredTrusteePauses(one, at(100)), one)
    }
  })

  it('counts faults by trustee and kind', () => {
    const others: Mixing['faults'] = [silent(2, 5), { owner: 1, kind: 'false-shuffle', times: 7 }]
    const once = recordMixingFault(anElection({ faults: others }), 1, 'silent')
    assert.deepEqual(once.record.mixing!.faults, [...others, silent(1)])
    assert.deepEqual(recordMixingFault(once, 1, 'silent').record.mixing!.faults, [...others, silent(1, 2)])
  })

  it('drops the arriving work of one trustee alone', () => {
    const arriving = [work('decryption', 1), work('decryption', 2)]
    assert.deepEqual(
      dropIncompleteMixingUpload(anElection({}, { arriving }), 1, createChangeLog()).record.review!.arriving,
      [arriving[1]],
    )
  })

  it('drops the parts of one trustee alone from record, memory and disk', () => {
    const publications = [1, 2].map((owner) => ({ owner, hash, parts: 2, digest: hash }))
    const { review: _, ...record } = anElection({ publications }).record
    const parts = new Map([1, 2].map((owner) => [owner, [hash, hash]]))
    const log = createChangeLog()
    const after = dropIncompleteMixingUpload(
      { ...closed, record, mixnet: { rows: [], shuffles: [], decryptions: [], parts } },
      1,
      log,
    )
    assert.deepEqual(after.record.mixing!.publications, [publications[1]])
    assert.deepEqual([[...after.mixnet!.parts.keys()], parts.size], [[2], 2])
    assert.deepEqual(
      log.all(),
      [0, 1].map((part) => ({ key: encodeMixingPartDbKey(0, 1, part), value: undefined })),
    )
  })

  it('pauses a trustee from its third announcement on, twice as long each time', () => {
    for (const [times, until] of [0, 0, 7 + TURN_MS, 7 + 2 * TURN_MS, 7 + 4 * TURN_MS].entries()) {
      const attempts = [attempt(2, 9), ...(times === 0 ? [] : [attempt(1, times)]), attempt(3, 1)]
      assert.deepEqual(countAnnouncementWithBackoff(anElection({}, { attempts }), 1, at(7)), [
        attempt(2, 9),
        attempt(3, 1),
        attempt(1, times + 1, until),
      ])
    }
  })

  it('ends each pause at its time, and begins only that trustee’s turn again', () => {
    const paused = anElection({}, { attempts: [attempt(1, 3, 51), attempt(2, 3, 50)] })
    for (const [time, owners, deadline] of [
      [49, [1, 2], 100],
      [50, [1], 100],
      [51, [], 51 + TURN_MS],
    ] as const) {
      const { record } = endExpiredTrusteePauses(paused, at(time))
      assert.deepEqual(
        [1, 2, 3].filter((owner) => isPaused(record, owner)),
        owners,
      )
      assert.equal(record.mixing!.deadline, deadline)
    }
  })

  it('lets trustees and validators wait only for the work that concerns them', () => {
    const cases: readonly (readonly [Partial<Review>, trusteeWaits: boolean, validatorsAreDue: boolean])[] = [
      [{ waiting: [work('shuffle', 2)] }, true, true],
      [{ waiting: [work('decryption', 2)] }, false, true],
      [{ waiting: [work('decryption', 2), work('decryption', 1)] }, true, true],
      [{ arriving: [work('shuffle', 1)] }, false, false],
      [{ arriving: [work('result')] }, false, true],
    ]
    for (const [review, ...expected] of cases) {
      const { record } = anElection({}, review)
      assert.deepEqual([awaitsFindings(record, 1), awaitsValidators(record)], expected)
    }
    assert.deepEqual([awaitsFindings({}, 1), awaitsValidators({}), isPaused({}, 1)], [false, false, false])
  })

  it('takes an announcement with one id for each piece, and a proof of factors only for a decryption', () => {
    // A piece holds the shuffle of 1,095 ciphertexts or the decryption of 1,920, of which 8 are sums.
    for (const [turn, voted, ids, hasProof, expected] of [
      [1, 1095, 1, false, 'ok'],
      [1, 1095, 2, false, 'wrong-step'],
      [1, 1096, 1, false, 'wrong-step'],
      [1, 1096, 2, false, 'ok'],
      [0, 1912, 1, true, 'ok'],
      [0, 1913, 2, true, 'ok'],
      [1, 3, 1, true, 'decryption-invalid'],
      [0, 3, 1, false, 'decryption-invalid'],
    ] as const) {
      const checked = checkMixingAnnouncement({ ...anElection({ turn }).record, voted }, 1, {
        kind: 'mixingPart',
        uuid,
        trustee: hash,
        hash,
        index: 0,
        content: new Uint8Array(32 * ids),
        signature,
        ...(hasProof && { factorProof: signature }),
      })
      assert.equal(checked.ok ? 'ok' : checked.error.code, expected, `turn ${turn}, ${voted} ballots`)
    }
  })

  it('cuts work into pieces of 245,760 bytes', () => {
    const sizesOf = (length: number) =>
      mixingPieces(uuid, work('shuffle'), new Uint8Array(length)).map(({ content }) => content.length)
    assert.deepEqual([245_760, 491_521].map(sizesOf), [[245_760], [245_760, 245_760, 1]])
  })
})
