/**
 * The bytes of companions, details of paper totals and reviews, pinned like those of `ledger.test.ts`. After
 * an intended change, run this file with `PSEPHOS_WRITE_VECTORS=1` and read the diff.
 */

import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { toHex } from '../../../core/base/bytes.ts'
import { encodeBooklet } from '../../../core/election/files/booklet.ts'
import { referenceTo } from '../../../core/election/files/pieces.ts'
import { mixingPieces } from '../../../core/ledger/mixing/review.ts'
import { computeElectionRecordRoot, encodeRecord } from '../../../core/ledger/record/record.ts'
import { pollDrafts } from '../../../core/ledger/record/verify-poll.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import {
  aDraftWith,
  COMPANION,
  DETAILED_TOTALS,
  draftBy,
  RULED_QUESTIONS,
} from '../../support/ledger/companions.ts'
import {
  aChain,
  aGenesis,
  anOpenElection,
  aPaperCount,
  aPreparation,
  aRoll,
  closeElection,
  extend,
  keyOf,
  recordOf,
} from '../../support/ledger/ledger-builders.ts'
import { aClosedCount, aFinding } from '../../support/ledger/review-builders.ts'

const FILE = new URL('../../vectors/ledger/annex.json', import.meta.url)

function computed(): Readonly<Record<string, string>> {
  const chain = aChain(aGenesis({ protocolVersion: 4 }))
  const draft = aDraftWith(COMPANION, { questions: RULED_QUESTIONS })
  const uuid = anOpenElection(chain, { draft, voters: 4 })
  closeElection(chain, uuid)
  const stated = ['registrar 1', 'registrar 3'].map((name) => aPaperCount(chain, uuid, name, DETAILED_TOTALS))
  extend(chain, stated)
  const names = { poll: 'The bridge', electorates: ['North', 'South'] }
  return {
    companion: draft.companion,
    description: draft.description,
    'id of a poll': pollDrafts(chain.networkId, keyOf('administrator 1'), names, [draft, draft]).id,
    'draft with a companion': toHex(encodeTransaction(draftBy(chain, draft))),
    'paperTotals with details': toHex(encodeTransaction(stated[0]!)),
    'record with an annex': toHex(encodeRecord(recordOf(chain, uuid))),
    'record root with an annex': toHex(computeElectionRecordRoot(recordOf(chain, uuid))),
    ...withFiles(),
    ...withReview(),
  }
}

function withReview(): Readonly<Record<string, string>> {
  const count = aClosedCount(4)
  const [piece] = mixingPieces(count.uuid, { owner: 2, step: 3 }, Uint8Array.of(4, 5))
  const finding = aFinding(count, 1, { hash: new Uint8Array(32).fill(6), length: 7, counts: [], pieces: [] })
  extend(count.chain, [finding])
  return {
    mixingPiece: toHex(encodeTransaction(piece!)),
    finding: toHex(encodeTransaction(finding)),
    'record with a review': toHex(encodeRecord(recordOf(count.chain, count.uuid))),
  }
}

function withFiles(): Readonly<Record<string, string>> {
  const chain = aChain(aGenesis({ protocolVersion: 4 }))
  const booklet = encodeBooklet({
    profiles: [[{}, { statement: 'Too dear' }]],
    translations: { de: { 'Too dear': 'Zu teuer' } },
  })
  const appearance = {
    organiser: { name: 'Marathon', colour: '#1d4f91' },
    questions: [{ randomOrder: true, statements: [1] }],
    booklet: referenceTo(booklet),
  } as const
  const draft = { ...aDraftWith({ appearance }), files: [booklet] }
  const [piece] = aPreparation(chain.networkId, draft, aRoll(3)).chunks
  extend(chain, [draftBy(chain, draft), piece!])
  return {
    'companion with an appearance': draft.companion,
    filePiece: toHex(encodeTransaction(piece!)),
    'record with pieces': toHex(encodeRecord(recordOf(chain, draft.uuid))),
    'record root with pieces': toHex(computeElectionRecordRoot(recordOf(chain, draft.uuid))),
  }
}

describe('the bytes of companions and details', () => {
  it('are those pinned', () => {
    const vectors = computed()
    if (process.env.PSEPHOS_WRITE_VECTORS === '1')
      writeFileSync(FILE, `${JSON.stringify(vectors, null, 2)}\n`)
    assert.deepEqual(vectors, JSON.parse(readFileSync(FILE, 'utf8')))
  })
})
