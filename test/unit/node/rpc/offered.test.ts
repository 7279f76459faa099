import { strict as assert } from 'node:assert'
import { unwrap } from '../../../../core/base/result.ts'
import { decodeTransactionBatch, type OfferedTransaction } from '../../../../network/messages/transactions.ts'
import { MAX_GOSSIP_BATCH_BYTES } from '../../../../node/gossip/limits.ts'
import { streamTransactionBatches } from '../../../../node/rpc/offered.ts'

const id = (number: number): Uint8Array => new Uint8Array(32).fill(number)

async function answerWith(known: readonly (OfferedTransaction | undefined)[]): Promise<readonly number[]> {
  const sizes: number[] = []
  const found: OfferedTransaction[] = []
  const ids = known.map((_, number) => id(number))
  for await (const chunk of streamTransactionBatches(ids, async ([number = 0]) => known[number])) {
    const batch = unwrap(decodeTransactionBatch(chunk))
    sizes.push(batch.length)
    found.push(...batch)
  }
  assert.deepEqual(
    found,
    known.filter((one) => one !== undefined),
  )
  return sizes
}

describe('the response with offered transactions', () => {
  it('has those that the node knows, with their accelerators, in one batch', async () => {
    const bytes = Uint8Array.of(1)
    assert.deepEqual(await answerWith([{ bytes, accelerator: bytes }, undefined, { bytes }]), [2])
    assert.deepEqual(await answerWith([undefined]), [])
  })

  it('has several batches if they are large', async () => {
    const half = new Uint8Array(MAX_GOSSIP_BATCH_BYTES / 2)
    const more = new Uint8Array(MAX_GOSSIP_BATCH_BYTES + 1)
    const all = [{ bytes: half }, { bytes: half }, { bytes: half }, { bytes: more }, { bytes: half }]
    assert.deepEqual(await answerWith(all), [2, 1, 1, 1])
  })
})
