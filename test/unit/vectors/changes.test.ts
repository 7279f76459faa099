/**
 * The bytes of changes of plans, pinned like those of `ledger.test.ts`. After an intended change, run this
 * file with `PSEPHOS_WRITE_VECTORS=1` and read the diff.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { toHex } from '../../../core/base/bytes.ts'
import type { ElectionSeries } from '../../../core/election/rules/provisions.ts'
import { computeElectionRecordRoot, encodeRecord } from '../../../core/ledger/record/record.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { PlanChange } from '../../../core/ledger/types.ts'
import {
  agreed,
  atSecond,
  credentialOf,
  published,
  RANGE,
  replacing,
  rollIndexesOf,
} from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  extend,
  keyOf,
  recordOf,
  signed,
} from '../../support/ledger/ledger-builders.ts'

const FILE = new URL('../../vectors/ledger/changes.json', import.meta.url)

const SERIES: ElectionSeries = {
  kind: 'papers',
  name: 'Town',
  nonce: aDraft().uuid,
  papers: ['Mayor', 'The bridge'],
  audiences: [null, { column: 'Ward', values: ['3'] }],
}
const CHANGES: readonly PlanChange[] = [
  { kind: 'move', from: atSecond(20), to: atSecond(200) },
  replacing(0, 4),
  { kind: 'proxy', credential: credentialOf(1), spare: credentialOf(5) },
  { kind: 'add', spare: credentialOf(6), person: keyOf('Ada') },
  { kind: 'remove', credential: credentialOf(2) },
  { kind: 'withdraw', question: 0, answer: 1 },
]

function computed(): object {
  const chain = aChain(aGenesis({ protocolVersion: 4 }))
  const administrator = keyOf('administrator 1')
  const uuid = memberUuid(seriesId(chain.networkId, administrator, aDraft(), SERIES), 1)
  const provisions = {
    closing: RANGE,

    spares: 4,
    withdrawals: true,
    oneBallot: true,
  } as const
  const draft = aDraftWith({ provisions, series: SERIES }, { uuid })
  const signature = published(chain, draft)
  const signatures = [1, 2].map((registrar) => signature(registrar, rollIndexesOf([3, 4, 5, 6])))
  const made = CHANGES.map((change) => agreed(chain, uuid, change))
  const waiting = (['close', 'cancel'] as const).map((kind) => agreed(chain, uuid, { kind })[0]!)
  extend(chain, [...signatures, ...made.flat()])
  extend(chain, waiting, atSecond(250))
  const withdrawal = signed(
    chain.networkId,
    { kind: 'draftWithdrawal', uuid, administrator, reason: 'A typo' },
    'administrator 1',
  )
  return {
    uuid,
    companion: draft.companion,
    transactions: [
      signatures[0]!,
      ...made.map(([first]) => first!),
      ...waiting,
      agreed(chain, uuid, { kind: 'open' })[0]!,
      withdrawal,
    ]
      .map(encodeTransaction)
      .map(toHex),
    record: toHex(encodeRecord(recordOf(chain, uuid))),
    root: toHex(computeElectionRecordRoot(recordOf(chain, uuid))),
  }
}

describe('the bytes of changes of plans', () => {
  it('are those pinned', () => {
    const vectors = computed()
    if (process.env.PSEPHOS_WRITE_VECTORS === '1')
      writeFileSync(FILE, `${JSON.stringify(vectors, null, 2)}\n`)
    assert.deepEqual(vectors, JSON.parse(readFileSync(FILE, 'utf8')))
  })
})
