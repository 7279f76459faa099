/** Rule R6: paper totals are public only with the signature that makes them agreed. */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { toHex } from '../../../../core/base/bytes.ts'
import { tabulate } from '../../../../core/base/lists.ts'
import { unwrap } from '../../../../core/base/result.ts'
import {
  MAX_CHANGE_REASON_BYTES,
  MAX_PAPER_PILE_BYTES,
  MAX_REGISTRARS,
} from '../../../../core/ledger/limits.ts'
import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { decryptEnvelopeKey, hideTotals, openTotals } from '../../../../core/ledger/paper/totals-envelope.ts'
import { requestId } from '../../../../core/ledger/record/requests-ssz.ts'
import { resultFigures } from '../../../../core/ledger/requests/figures.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction, encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { Act, PaperTotals, Request } from '../../../../core/ledger/types.ts'
import { privateKeyOf, seededRandom } from '../../../support/basics/parties.ts'
import { atSecond } from '../../../support/ledger/changes.ts'
import { ENVELOPE_KEY } from '../../../support/ledger/hidden-totals.ts'
import {
  aRequestSignature,
  extend,
  keyOf,
  recordOf,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { assertLastRefused } from '../../../support/ledger/rejections.ts'
import { assertSurvivesRestart, opened, reach, UUID } from './stage.ts'

const FILE = new URL('../../../vectors/ledger/hidden-totals.json', import.meta.url)
const TOTALS: PaperTotals = { ballots: 5, counts: [[2n, 3n]] }
const SEALED: PaperTotals = { ...TOTALS, sealed: { ballots: 1, weight: 1n } }
const SEATS = [1, 2, 3].map((number) => keyOf(`registrar ${number}`))

function closed(registrarThreshold = 2, version?: number): TestChain {
  const chain = opened({ paper: true, release: true }, { registrarThreshold }, version)
  reach(chain, 21)
  return chain
}

function formsOf(totals = TOTALS, uuid = UUID, seats = SEATS) {
  const hidden = hideTotals(uuid, totals, ENVELOPE_KEY, seats, seededRandom('envelope'))
  return { hidden, open: openTotals(uuid, hidden, ENVELOPE_KEY)! }
}

const requestOf = (act: Act): Request => ({
  parts: [{ uuid: UUID, act }],
  reason: '',
  expiresAt: atSecond(900),
})

/** Signs exactly this form. */
const sign = ({ networkId }: TestChain, registrar: number, act: Act, isRetraction = false) =>
  aRequestSignature({ networkId }, `registrar ${registrar}`, requestOf(act), isRetraction)

const agreedIn = (chain: TestChain) => agreedTotals(recordOf(chain, UUID))

describe('paper totals in protocol version 7', () => {
  const { hidden, open } = formsOf()

  it('are shown by the signature that makes the act, and by no other', async () => {
    const chain = closed(3)
    const refused = (before: readonly Transaction[], last: Transaction, why: RegExp): void =>
      assertLastRefused(chain, [...before, last], 'totals-invalid', why)
    refused([], sign(chain, 1, { kind: 'totals', totals: TOTALS }), /must stay hidden/)
    extend(chain, [sign(chain, 1, hidden)])
    await assertSurvivesRestart(chain)
    refused([], sign(chain, 2, open), /must stay hidden/)
    refused([], sign(chain, 1, open, true), /must stay hidden/)
    refused([sign(chain, 2, hidden)], sign(chain, 3, hidden), /must show/)
    refused([sign(chain, 2, hidden), sign(chain, 1, hidden, true)], sign(chain, 3, open), /must stay hidden/)

    extend(chain, [sign(chain, 2, hidden), sign(chain, 3, open)])
    assert.deepEqual([agreedIn(chain), recordOf(chain, UUID).ending?.totals?.signers], [TOTALS, [0, 1, 2]])
  })

  it('must fit the hash, the envelope and the election of their request', () => {
    const chain = closed()
    extend(chain, [sign(chain, 1, hidden)])
    const other = new Uint8Array(32)
    for (const act of [
      { ...open, totals: { ballots: 5, counts: [[3n, 2n]] } },
      { ...open, totals: SEALED },
      { ...open, opening: { ...open.opening, salt: other } },
      { ...open, opening: { ...open.opening, envelopeHash: other } },
    ])
      assertLastRefused(chain, [sign(chain, 2, act)], 'totals-invalid', /must stay hidden/)

    const foreign = formsOf(TOTALS, `${UUID}2`)
    assert.equal(openTotals(UUID, foreign.hidden, ENVELOPE_KEY), undefined)
    assertLastRefused(
      chain,
      [sign(chain, 1, foreign.hidden), sign(chain, 2, foreign.open)],
      'totals-invalid',
      /must stay hidden/,
    )
  })

  it('are checked when they are shown', () => {
    const chain = closed()
    const impossible = formsOf({ ballots: 1, counts: [[2n, 3n]] })
    assertLastRefused(
      chain,
      [sign(chain, 1, impossible.hidden), sign(chain, 2, impossible.open)],
      'totals-invalid',
      /more than 1 ballots/,
    )
  })

  it('are shown at once if one signature is enough, and cannot be sent again', () => {
    const chain = closed(1)
    assertLastRefused(chain, [sign(chain, 1, hidden)], 'totals-invalid', /must show/)
    assertLastRefused(
      chain,
      [sign(chain, 1, { kind: 'totals', totals: TOTALS })],
      'totals-invalid',
      /must show/,
    )
    extend(chain, [sign(chain, 1, open)])
    const before = resultFigures(recordOf(chain, UUID))
    extend(chain, [sign(chain, 1, formsOf(SEALED).open)])
    assert.deepEqual(agreedIn(chain), SEALED)
    assert.notDeepEqual(resultFigures(recordOf(chain, UUID)), before)
    assertLastRefused(chain, [sign(chain, 2, open)], 'change-invalid', /has been made/)
  })

  it('have neither form, and no sealed ballots, in an older election', () => {
    const chain = closed(2, 6)
    for (const act of [hidden, open, formsOf(SEALED).open])
      assertLastRefused(chain, [sign(chain, 1, act)], 'totals-invalid', /before protocol version 7/)
  })

  it('have the pinned bytes', () => {
    const chain = closed()
    const forms = formsOf(SEALED)
    const transactions = [sign(chain, 1, forms.hidden), sign(chain, 2, forms.open)]
    for (const one of transactions) assert.deepEqual(unwrap(decodeTransaction(encodeTransaction(one))), one)
    const vectors = {
      privateKey: toHex(privateKeyOf('registrar 1')),
      key: toHex(ENVELOPE_KEY),
      salt: toHex(forms.open.opening.salt),
      hash: toHex(forms.hidden.hash),
      id: toHex(requestId(requestOf(forms.hidden))),
      transactions: transactions.map((one) => toHex(encodeTransaction(one))),
    }
    if (process.env.PSEPHOS_WRITE_VECTORS === '1')
      writeFileSync(FILE, `${JSON.stringify(vectors, null, 2)}\n`)
    assert.deepEqual(vectors, JSON.parse(readFileSync(FILE, 'utf8')))
  })
})

describe('the envelope of paper totals', () => {
  it('opens for each seat with its own key, and only as it was written', () => {
    const { hidden, open } = formsOf()
    const keyFor = (seat: number, registrar: number, act = hidden) =>
      decryptEnvelopeKey(act, seat, privateKeyOf(`registrar ${registrar}`))
    assert.deepEqual(
      [keyFor(0, 1), keyFor(2, 3), keyFor(0, 4), keyFor(-1, 4)],
      [ENVELOPE_KEY, ENVELOPE_KEY, undefined, undefined],
    )
    assert.equal(openTotals(UUID, hidden, open.opening.salt), undefined)

    const other = formsOf(SEALED)
    assert.notDeepEqual(other.open.opening.salt, open.opening.salt)
    assert.equal(other.hidden.envelope.length, hidden.envelope.length)
    for (const envelope of [other.hidden.envelope, hidden.envelope.slice(0, -1), new Uint8Array(0)])
      assert.equal(openTotals(UUID, { ...hidden, envelope }, ENVELOPE_KEY), undefined)
    assert.equal(keyFor(0, 1, { ...hidden, envelope: Uint8Array.of(1) }), undefined)
  })

  it('fits one transaction with the largest totals and the most registrars', () => {
    const piles = tabulate(MAX_PAPER_PILE_BYTES / 15, (i) => ({
      numbers: [i >> 8, i & 255, ...Array(9).fill(0)],
      count: 1,
    }))
    const counts = tabulate(64, () => Array(8).fill(0n))
    const details = {
      weight: 1n,
      invalid: counts.map(() => 0n),
      numbers: counts.map((_, i) => (i ? [] : piles)),
    }
    const totals = { ...SEALED, counts, details }
    const { hidden, open } = formsOf(totals, UUID, Array(MAX_REGISTRARS).fill(SEATS[0]))
    assert.deepEqual(open.totals, totals)

    const chain = closed()
    for (const act of [hidden, open]) {
      const request = { ...requestOf(act), reason: 'x'.repeat(MAX_CHANGE_REASON_BYTES) }
      const signature = aRequestSignature({ networkId: chain.networkId }, 'registrar 1', request)
      assert.ok(decodeTransaction(encodeTransaction(signature)).ok)
    }
  })
})
