/** The ledger's rules for drafts with return codes and for their key. */
import { strict as assert } from 'node:assert'
import { findMissingActs } from '../../../client/records/missing-acts.ts'
import { fromHex } from '../../../core/base/bytes.ts'
import { encodePoint, IDENTITY, ORDER } from '../../../core/crypto/group.ts'
import { MAX_RETURN_LINES } from '../../../core/election/limits.ts'
import type { ReturnKey } from '../../../core/election/return-codes/key.ts'
import type { AccompaniedDraft } from '../../../core/ledger/record/companion.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { frozenWith, published } from '../../support/ledger/changes.ts'
import { aDraftWith, draftBy } from '../../support/ledger/companions.ts'
import {
  aChain,
  aChainOfVersion,
  aPreparation,
  aRoll,
  extend,
  keyOf,
  QUESTIONS,
  recordOf,
  restart,
  signed,
  type TestChain,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'
import { ALL_TYPES } from '../../support/ledger/mixing-builders.ts'
import { splitRoll } from '../../support/ledger/plain-transactions.ts'
import { assertLastRefused, assertRefused } from '../../support/ledger/rejections.ts'
import { aDraftWithReturnCodes, aReturnKey, returnKeyBy } from '../../support/ledger/return-codes.ts'
import { aClientOf } from '../../support/liars/scene.ts'

const withAnswers = (length: number): AccompaniedDraft =>
  aDraftWithReturnCodes({
    questions: [{ ...QUESTIONS[0]!, answers: Array.from({ length }, (_, i) => `${i}`) }],
  })

/** Creates an election that lacks nothing but its key, and that key. */
function awaitingKey(draft: AccompaniedDraft = aDraftWithReturnCodes()) {
  const chain = aChain()
  const uuid = frozenWith(chain, draft)
  return { chain, uuid, draft, key: aReturnKey(chain, uuid) }
}

async function recordsOf(chain: TestChain, uuid: string) {
  const earlier = { uuid, ballotsRoot: new Uint8Array(32), ballots: 0, height: 1 }
  const view = viewOf(chain)
  const peer = { view, lies: {} }
  const { client } = await aClientOf({ chain, view, earlier }, [peer, peer])
  return await client.records(uuid)
}

describe('a draft with return codes', () => {
  const unfit: readonly (readonly [string, () => AccompaniedDraft, RegExp])[] = [
    [
      'lets voters vote again',
      () => aDraftWith({ provisions: { returnCodes: true } }, thresholdTrustees(3, 2)),
      /need oneBallot/,
    ],
    ['opens by hand', () => aDraftWithReturnCodes({}, { opensByHand: true }), /by hand/],
    ['has a threshold of 1', () => aDraftWithReturnCodes(thresholdTrustees(3, 1, ['court'])), /at least 2/],
    [
      'has only mandatory trustees',
      () => aDraftWithReturnCodes(thresholdTrustees(0, 0, ['a', 'b'])),
      /at least 2/,
    ],
    ['has lists', () => aDraftWithReturnCodes({ questions: ALL_TYPES.slice(0, 2) }), /has lists/],
    ['has one line too many', () => withAnswers(MAX_RETURN_LINES + 1), /at most 64/],
  ]
  for (const [what, draft, detail] of unfit)
    it(`is refused if it ${what}`, () => {
      const chain = aChain()
      assertRefused(chain, draftBy(chain, draft()), 'draft-invalid', 'check', detail)
    })

  it('may have the most lines', () => {
    const chain = aChain()
    extend(chain, [draftBy(chain, withAnswers(MAX_RETURN_LINES))])
  })
})

describe('the key of return codes', () => {
  it('freezes the election, only once, and survives a restart', () => {
    const { chain, uuid, key } = awaitingKey()
    assert.equal(recordOf(chain, uuid).phase, 'draft')
    const [first, second] = [key, aReturnKey(chain, uuid, 'other')].map((one) =>
      returnKeyBy(chain, uuid, one),
    )
    assertLastRefused(chain, [first!, second!], 'wrong-phase')
    extend(chain, [first!])
    restart(chain)
    assert.deepEqual([recordOf(chain, uuid).phase, recordOf(chain, uuid).returnKey], ['frozen', key])
    assertRefused(chain, first!, 'wrong-phase', 'check')
  })

  it('is taken from the printer, and not from a registrar that published the roll first', () => {
    const [chain, draft] = [aChain(), aDraftWithReturnCodes()]
    const { uuid } = draft
    const steps = aPreparation(chain.networkId, draft, aRoll(2))
    const [copy] = splitRoll(uuid, keyOf('registrar 3'), aRoll(2), false)
    extend(chain, [
      steps.draft,
      ...steps.keys,
      signed(chain.networkId, copy!, 'registrar 3'),
      ...steps.signatures,
    ])
    const key = aReturnKey(chain, uuid)
    assertRefused(
      chain,
      returnKeyBy(chain, uuid, key, 'registrar 3'),
      'key-invalid',
      'check',
      /first registrar/,
    )
    extend(chain, [returnKeyBy(chain, uuid, key)])
  })

  it('is refused before the roll is accepted, and before the ceremony is done', () => {
    const [chain, other, draft] = [aChain(), aChain(), aDraftWithReturnCodes()]
    published(chain, draft)
    const early = returnKeyBy(chain, draft.uuid, aReturnKey(chain, draft.uuid))
    assertRefused(chain, early, 'wrong-phase', 'check', /roll/)
    const steps = aPreparation(other.networkId, draft, aRoll(2))
    extend(other, [steps.draft, ...steps.keys.slice(0, -1), ...steps.chunks, ...steps.signatures])
    assertRefused(other, early, 'wrong-phase', 'check', /ceremony/)
  })

  it('is refused in an election without return codes, and before protocol version 4', () => {
    const [chain, older, draft] = [aChain(), aChainOfVersion(3), aDraftWith({}, thresholdTrustees(3, 2))]
    published(chain, draft)
    const key = aReturnKey(chain, draft.uuid)
    assertRefused(chain, returnKeyBy(chain, draft.uuid, key), 'key-invalid', 'check', /no return codes/)
    assertRefused(older, returnKeyBy(older, draft.uuid, key), 'wrong-version', 'check')
  })

  it('is refused unless it has a point of the group for each coefficient, and a share for each member', () => {
    const { chain, uuid, key } = awaitingKey()
    const { coefficients, shares } = key
    const faults: readonly Partial<ReturnKey>[] = [
      { coefficients: coefficients.slice(1) },
      { coefficients: [...coefficients, key.ephemeral] },
      { coefficients: coefficients.with(1, encodePoint(IDENTITY)) },
      { ephemeral: fromHex(`7f${'ff'.repeat(30)}ec`)! },
      { shares: shares.slice(1) },
      { shares: shares.with(0, ORDER) },
    ]
    for (const fault of faults)
      assertRefused(chain, returnKeyBy(chain, uuid, { ...key, ...fault }), 'key-invalid', 'verify')
  })

  it('is named as the reason if the election is abandoned without it', async () => {
    const { chain, uuid, draft } = awaitingKey()
    extend(chain, [])
    extend(chain, [], draft.opensAt)
    assert.match(
      recordOf(chain, uuid).reason!,
      /first registrar.* has not published the key of the return codes$/,
    )
    const { acts } = await recordsOf(chain, uuid)
    assert.deepEqual([acts.at(-1)!.kind, acts.at(-1)!.height], ['abandoned', chain.state.head.height])
  })

  it('stands in the records before the freezing, and a peer cannot leave it out', async () => {
    const { chain, uuid, key } = awaitingKey()
    extend(chain, [returnKeyBy(chain, uuid, key)])
    const { acts, read } = await recordsOf(chain, uuid)
    const last = acts.slice(-2).map(({ kind, by }) => [kind, by?.name])
    assert.deepEqual(last, [
      ['returnKey', 'registrar 1'],
      ['frozen', undefined],
    ])
    assert.deepEqual(findMissingActs(read, acts.slice(0, -2)), ['the key of the return codes'])
  })
})
