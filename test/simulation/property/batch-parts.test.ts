/** The fast reader and writer of batches against the SSZ library, which defines their format. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import {
  joinTransactionsIntoBatch,
  splitBatchIntoTransactions,
} from '../../../network/messages/batch-parts.ts'
import { BATCH } from '../../../network/messages/transactions.ts'

const BYTES = fc.uint8Array({ maxLength: 12 })
const BATCHES = fc.array(fc.record({ bytes: BYTES, accelerator: BYTES }), { minLength: 1, maxLength: 4 })
/** Small values are offsets that nearly fit. */
const CHANGES = fc.array(fc.tuple(fc.nat(), fc.oneof(fc.nat(40), fc.nat(255))), { maxLength: 2 })

describe('the fast writer of batches', () => {
  it('writes the same bytes as the library, also without accelerators or transactions', async () => {
    const offered = fc.record({ bytes: BYTES, accelerator: BYTES }, { requiredKeys: ['bytes'] })
    await fc.assert(
      fc.property(fc.array(offered, { maxLength: 4 }), (batch) => {
        assert.deepEqual(joinTransactionsIntoBatch(batch), BATCH.encode(batch))
      }),
    )
  })
})

describe('the fast reader of batches', () => {
  it('reads exactly the batches that the library reads, with the same parts', async () => {
    await fc.assert(
      fc.property(BATCHES, CHANGES, fc.nat(3), (batch, changes, cut) => {
        // The message lies in the middle of other bytes, like one that a connection has received.
        const message = Uint8Array.of(9, ...BATCH.encode(batch), 9).subarray(1, -1 - cut)
        for (const [at, byte] of changes) message[at % message.length] = byte
        const read = BATCH.decode(message)
        assert.deepEqual(splitBatchIntoTransactions(message), read.ok ? read.value : undefined)
      }),
      { numRuns: 5000 },
    )
  })
})
