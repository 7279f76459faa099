import assert from 'node:assert/strict'
import { generateKeyPairSync, sign, verify } from 'node:crypto'
import { promisify } from 'node:util'
import { memoizeSignatures } from '../../support/consensus/memoized-signatures.ts'

describe('the caches of signatures', () => {
  it('still call the callbacks of libraries that later tests load into the process', async () => {
    memoizeSignatures()
    const { privateKey, publicKey } = generateKeyPairSync('ed25519')
    const signature = await promisify(sign)(null, Uint8Array.of(1), privateKey)
    assert.equal(await promisify(verify)(null, Uint8Array.of(1), publicKey, signature), true)
    assert.equal(await promisify(verify)(null, Uint8Array.of(2), publicKey, signature), false)
  })
})
