import { strict as assert } from 'node:assert'
import { unwrap } from '../../../../core/base/result.ts'
import { decodeCertifiedBlock } from '../../../../network/messages/blocks.ts'
import { checkStoredChain } from '../../../../node/offline/check-chain.ts'
import { MAX_REPORTED_ERRORS } from '../../../../node/offline/limits.ts'
import { BUCKET, buildBucketKey, encodeUint64 } from '../../../../storage/buckets.ts'
import { openChainStore } from '../../../../storage/chain-store.ts'
import { aGenesis } from '../../../support/ledger/ledger-builders.ts'
import { aLongChain } from '../../../support/ledger/made-chain.ts'
import { aChainDatabase } from '../../../support/storage/memory-chain.ts'

describe('the check of a chain', () => {
  it('finds a malformed page of the index, tells so many faults that a person reads them, and counts the rest', async () => {
    const height = MAX_REPORTED_ERRORS + 10
    const { chain, payloads } = aLongChain(aGenesis({ validators: 4 }), height)
    const { genesis, networkId, image } = chain
    const database = aChainDatabase()
    const store = await openChainStore(database, networkId)
    for (const [index, payload] of payloads.entries()) {
      const { block, certificate } = unwrap(decodeCertifiedBlock(payload))
      const changes = index + 1 < height ? [] : [...image.values()].map(([key, value]) => ({ key, value }))
      await store.append({
        height: index + 1,
        block,
        certificate,
        transactionIds: [],
        subjects: [],
        changes,
      })
    }
    const sound = await checkStoredChain(store, chain)
    assert.deepEqual([sound.height, sound.faults, sound.count], [height, [], 0])

    const key = buildBucketKey(BUCKET.idPage, Uint8Array.of(7, 7))
    await database.write([{ type: 'put', key, value: new Uint8Array(15) }])
    assert.match((await checkStoredChain(store, chain)).faults.join(), /has 15 bytes/)
    await database.write([{ type: 'remove', key }])

    const lost = Array.from({ length: MAX_REPORTED_ERRORS + 1 }, (_, index) => index + 1)
    await database.write(
      lost.map((at) => ({ type: 'remove', key: buildBucketKey(BUCKET.location, encodeUint64(at)) })),
    )
    const { faults, count } = await checkStoredChain(store, { genesis, networkId })
    assert.deepEqual([faults.length, count], [MAX_REPORTED_ERRORS, lost.length])
    assert.equal(faults[0], 'the block of height 1 is missing')
  })
})
