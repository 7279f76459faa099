/**
 * The bytes of the key of return codes, pinned like those of `ledger.test.ts`. After an intended change, run
 * this file with `PSEPHOS_WRITE_VECTORS=1` and read the diff.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { toHex } from '../../../core/base/bytes.ts'
import { computeElectionRecordRoot, encodeRecord } from '../../../core/ledger/record/record.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { frozenWith } from '../../support/ledger/changes.ts'
import { aChain, aGenesis, extend, recordOf } from '../../support/ledger/ledger-builders.ts'
import { aDraftWithReturnCodes, aReturnKey, returnKeyBy } from '../../support/ledger/return-codes.ts'

const FILE = new URL('../../vectors/ledger/return-key.json', import.meta.url)

describe('the bytes of the key of return codes', () => {
  it('are those pinned', () => {
    const [chain, draft] = [aChain(aGenesis({ protocolVersion: 4 })), aDraftWithReturnCodes()]
    const uuid = frozenWith(chain, draft)
    const transaction = returnKeyBy(chain, uuid, aReturnKey(chain, uuid))
    extend(chain, [transaction])
    const vectors = {
      companion: draft.companion,
      transaction: toHex(encodeTransaction(transaction)),
      record: toHex(encodeRecord(recordOf(chain, uuid))),
      root: toHex(computeElectionRecordRoot(recordOf(chain, uuid))),
    }
    if (process.env.PSEPHOS_WRITE_VECTORS === '1')
      writeFileSync(FILE, `${JSON.stringify(vectors, null, 2)}\n`)
    assert.deepEqual(vectors, JSON.parse(readFileSync(FILE, 'utf8')))
  })
})
