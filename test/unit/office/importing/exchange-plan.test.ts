import { strict as assert } from 'node:assert'
import { problemLine } from '../../../../apps/office/base/diagnostics/problem.ts'
import { readDraft } from '../../../../apps/office/importing/drafts/draft-file.ts'
import {
  deriveUuid,
  exchangeDrafts,
  exchangeProblems,
  serialiseDraft,
} from '../../../../apps/office/importing/drafts/exchange-drafts.ts'
import { splitExchange } from '../../../../apps/office/importing/drafts/exchange-field.ts'
import {
  type ExchangePlan,
  type ExchangePlanContext,
  planExchanges,
} from '../../../../apps/office/importing/drafts/exchange-plan.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { ok, unwrap } from '../../../../core/base/result.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { exchangeIn, exchangeUuid } from '../../../../core/election/exchange/exchange.ts'
import { checkDraft } from '../../../../core/ledger/drafts/draft.ts'
import { createNewDraftSafeguards } from '../../../../core/ledger/drafts/safeguards.ts'
import { MAX_TRUSTEES, MAX_VOTERS } from '../../../../core/ledger/limits.ts'
import { maxMixedVoters } from '../../../../core/ledger/mixing/mixnet.ts'
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { aDraft, aGenesis, aTrustee, keyOf, signed } from '../../../support/ledger/ledger-builders.ts'

const DAY = 86_400_000
const NOW = Date.UTC(2027, 4, 1, 8)
const OPENS = NOW + 10 * DAY
const ELECTION = aDraft({
  uuid: 'WnyhTPYF4WmyKH',
  opensAt: OPENS,
  closesAt: OPENS + DAY,
  mandatoryTrustees: [],
  trustees: [1, 2, 3].map((i) => aTrustee(`trustee ${i}`)),
  trusteeThreshold: 2,
})
const { parameters } = aGenesis()

const plan = (field: unknown, more: Partial<ExchangePlanContext> = {}, opensAt = OPENS) => {
  const read = splitExchange({ exchange: field })
  if (!read.ok) return read
  const election = { ...ELECTION, opensAt, closesAt: opensAt + DAY }
  const plans = planExchanges([{ election, exchange: read.value.exchange! }], {
    now: NOW,
    parameters,
    ...more,
  })
  return plans.ok ? ok(plans.value[0]!) : plans
}
const faultOf = (result: ReturnType<typeof plan>): string => (result.ok ? 'none' : result.error.detail)

describe('the exchange of a draft file', () => {
  it('opens three days before the election, with a reserve a day later, and less before an election that opens soon', () => {
    const hour = 3_600_000
    assert.deepEqual(unwrap(plan(true)), {
      sizes: [{ weight: 1n }],
      first: { opensAt: OPENS - 3 * DAY, closesAt: OPENS - 3 * DAY + hour },
      reserve: { opensAt: OPENS - 2 * DAY, closesAt: OPENS - 2 * DAY + hour },
    } satisfies ExchangePlan)
    const soon = NOW + hour
    const { first, reserve } = unwrap(plan(true, {}, soon))
    assert.deepEqual([soon - first.opensAt, soon - reserve!.opensAt], [hour / 2, hour / 3])
  })

  it('has an exchange for each weight, all of which fit the ledger', () => {
    const made = unwrap(plan({ weights: { 1: 25_000, 7: 30 }, reserve: false }))
    const drafts = exchangeDrafts({ ...ELECTION, name: 'é'.repeat(500) }, made)
    assert.deepEqual(
      drafts
        .map(({ questions }) => exchangeIn(questions)!)
        .map((one) => [one.weight, one.groups, one.isLarge]),
      [
        [1n, 1, true],
        [7n, 1, true],
      ],
    )
    for (const [number, draft] of drafts.entries()) {
      assert.deepEqual(checkDraft(draft), { ok: true, value: undefined })
      assert.equal(draft.uuid, exchangeUuid(ELECTION.uuid, number))
      assert.deepEqual(draft.trustees, ELECTION.trustees)
    }
  })

  it('fits the largest roll into a large exchange, also with the most trustees', () => {
    const trustees = Array.from({ length: MAX_TRUSTEES }, () => ELECTION.trustees[0]!)
    const [draft] = exchangeDrafts({ ...ELECTION, trustees }, unwrap(plan(true)))
    assert.equal(
      maxMixedVoters({ draft: draft!, safeguards: createNewDraftSafeguards(draft!, NOW) }),
      MAX_VOTERS,
    )
    assert.match(faultOf(plan({ voters: MAX_VOTERS + 1 })), /"exchange" is true/)
  })

  it('promises no number of voters for the times of a large exchange whose size is unknown', () => {
    const problems = exchangeProblems(unwrap(plan(true)), ELECTION, 'UTC')
    assert.match(
      problems.map(problemLine).join(),
      /the times may be too short to shuffle their ballots.*say how many/,
    )
  })

  it('takes the sizes from the list of voters', () => {
    const { sizes } = unwrap(plan(true, { listed: [1n, 5n, 1n] }))
    assert.deepEqual(sizes, [
      { weight: 1n, voters: 2 },
      { weight: 5n, voters: 1 },
    ])
    assert.match(faultOf(plan({ voters: 3 }, { listed: [1n] })), /the list of voters has them/)
  })

  it('keeps the times of an exchange that was drafted before an interruption', () => {
    const drafted = { opensAt: NOW + DAY, closesAt: NOW + DAY + 60_000 }
    const { first, reserve } = unwrap(plan(true, { drafted }))
    assert.deepEqual([first, reserve!.opensAt], [drafted, NOW + 4 * DAY])
  })

  for (const [what, field, fault] of [
    ['an unknown field', { opens: 'soon' }, /"exchange" is true, or has any of opensAt/],
    ['a negative number of voters', { voters: -1 }, /"exchange" is true, or has any of/],
    ['two numbers of voters', { voters: 3, weights: { 1: 3 } }, /leave out voters/],
    ['a weight of zero', { weights: { 0: 3 } }, /a weight is a number from 1/],
    ['a time that is no time', { opensAt: 'soon' }, /"exchange.opensAt": "soon"/],
    ['a time that is over', { opensAt: '2027-04-30T08:00:00Z' }, /it would open in the past/],
    ['a closing before the opening', { opensAt: '+2d', closesAt: '+1d' }, /closesAt must be after opensAt/],
    ['a closing after the opening of the election', { opensAt: '+9d', closesAt: '+11d' }, /already open/],
    ['no room for the reserve', { opensAt: '+9d', closesAt: '+239h' }, /in reserve opens before .*; choose/],
    [
      'too little time for the shuffles',
      { voters: 9000, opensAt: '+9d', closesAt: '2027-05-11T07:59:00Z' },
      /closes 60 s before the election opens; the trustees need \d{3} s.*; open the election later/,
    ],
    [
      'a reserve during the first exchange',
      { reserve: { opensAt: '+7d' } },
      /before the first one has closed/,
    ],
    ['a short reserve', { reserve: { opensAt: '+8d', closesAt: '2027-05-09T08:10:00Z' } }, /less than half/],
    [
      'too many weights',
      { weights: Array.from({ length: 33 }, (_, i) => i + 1) },
      /33 different weights, at most 32.*; round the weights/,
    ],
  ] as const)
    it(`refuses ${what}`, () => {
      assert.match(faultOf(plan(field)), fault)
    })

  it('has the sizes of each electorate of a poll, and is absent if the file says no', () => {
    const own = { name: 'B', trustees: ['T'], exchange: { weights: [1, 2] } }
    const poll = unwrap(splitExchange({ exchange: { voters: 9, reserve: false }, electorates: ['A', own] }))
    assert.deepEqual(poll.draft, { electorates: ['A', { name: 'B', trustees: ['T'] }] })
    const sizes = { voters: undefined, weights: undefined, reserve: false }
    assert.deepEqual(
      poll.ofElectorates?.map((one) => ({ ...sizes, ...one })),
      [
        { ...sizes, voters: 9 },
        { ...sizes, weights: [1, 2] },
      ],
    )
    for (const file of [{ name: 'A' }, { name: 'A', exchange: false }])
      assert.deepEqual(unwrap(splitExchange(file)), { draft: { name: 'A' } })
  })

  it('gives the same file the same uuid, and another one if anything changes', () => {
    const origin = { networkId: sha256('network'), administrator: keyOf('administrator 1') }
    const uuid = deriveUuid(ELECTION, {}, origin)
    assert.equal(deriveUuid({ ...ELECTION, uuid: 'x' }, {}, origin), uuid)
    const others = [
      deriveUuid({ ...ELECTION, opensAt: OPENS + 1 }, {}, origin),
      deriveUuid(
        { ...ELECTION, questions: exchangeDrafts(ELECTION, unwrap(plan(true)))[0]!.questions },
        {},
        origin,
      ),
      deriveUuid(ELECTION, { voters: 3 }, origin),
      deriveUuid(ELECTION, {}, { ...origin, administrator: keyOf('administrator 2') }),
    ]
    assert.equal(new Set([uuid, ...others]).size, 5)
    assert.notEqual(serialiseDraft(ELECTION), serialiseDraft({ ...ELECTION, registrarThreshold: 1 }))
  })
})

describe('a draft without an exchange', () => {
  it('has the bytes that it had before there were exchanges', () => {
    const trustees = [1, 2, 3].map((i) => aTrustee(`trustee ${i}`))
    const file = {
      name: 'Council',
      description: 'About it.',
      questions: [
        { question: 'Who?', answers: ['Ada', 'Bo'], blank: true, min: 1, max: 1 },
        { question: 'Chair?', answers: ['Ada', 'Bo'], method: 'stv', seats: 1 },
      ],
      opensAt: '2027-05-11T08:00:00Z',
      closesAt: '2027-05-12T08:00:00Z',
    }
    const newUuid = (): string => 'WnyhTPYF4WmyKH'
    const { draft: content } = unwrap(splitExchange(file))
    const draft = unwrap(readDraft(content, { genesis: aGenesis({ trustees }), now: NOW, newUuid }))
    const administrator = keyOf('administrator 1')
    const transaction = signed(sha256('network'), { kind: 'draft', draft, administrator }, 'administrator 1')
    // Computed with the code before exchanges.
    const hash = '04a60019995092cf615123be5db02b1316e45b71ccac1fa496fb96d71c77b11f'
    assert.equal(toHex(sha256(encodeTransaction(transaction))), hash)
  })
})
