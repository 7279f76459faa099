/**
 * Pins the bytes of a factor proof and of its file, and follows docs/specification/counting.md step by step
 * without the product's code.
 */
import { strict as assert } from 'node:assert'
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { ed25519 } from '@noble/curves/ed25519.js'
import { fromHex, fromUtf8 } from '../../../core/base/bytes.ts'
import { encodeProofsFile } from '../../../core/election/audit/proofs-file.ts'
import { verifyFactors } from '../../../core/election/proofs/factor-proof.ts'

type Point = InstanceType<typeof ed25519.Point>
type Vector = Readonly<
  Record<'uuid' | 'electionHash' | 'fingerprint' | 'key' | 'digest' | 'a' | 'f' | 'proof' | 'file', string> &
    Record<'alphas' | 'factors', readonly (readonly string[])[]> & { weights: readonly string[] }
>

const vector: Vector = JSON.parse(
  readFileSync(new URL('../../vectors/factor-proof.json', import.meta.url), 'utf8'),
)
const { uuid, electionHash, fingerprint, key, alphas, factors, proof } = vector
const { BASE, ZERO, Fn } = ed25519.Point

const hashOf = (input: string | Buffer): string => createHash('sha256').update(input).digest('hex')
const numberOf = (hex: string): bigint => BigInt(`0x${hex}`)
const pointOf = (hex: string): Point => ed25519.Point.fromBytes(Buffer.from(hex, 'hex').reverse())
const textOf = (point: Point): string => Buffer.from(point.toBytes()).reverse().toString('hex')

describe('the vector of a factor proof', () => {
  it('verifies by the steps of docs/specification/counting.md', () => {
    const head = `factors|${fingerprint}|${key}|${alphas.map((row) => row.length).join(',')}|`
    const digest = hashOf(
      Buffer.concat([Buffer.from(head), Buffer.from([...alphas, ...factors].flat().join(''), 'hex')]),
    )
    const weights = alphas.flat().map((_, i) => {
      const hash = hashOf(`factor-weights|${digest}|${Math.floor(i / 2)}`)
      return i % 2 === 0 ? hash.slice(0, 32) : hash.slice(32)
    })
    const sumOf = (rows: Vector['alphas']): Point =>
      rows.flat().reduce((sum, text, i) => sum.add(pointOf(text).multiply(numberOf(weights[i]!))), ZERO)
    const [a, f] = [sumOf(alphas), sumOf(factors)]
    assert.deepEqual(
      [digest, weights, textOf(a), textOf(f)],
      [vector.digest, vector.weights, vector.a, vector.f],
    )
    const [c, r] = [numberOf(proof.slice(0, 64)), numberOf(proof.slice(64))]
    const commitments = [BASE.multiply(r).add(pointOf(key).multiply(c)), a.multiply(r).add(f.multiply(c))]
    assert.equal(
      numberOf(hashOf(`factor-proof|${digest}|${commitments.map(textOf).join(',')}`)) % Fn.ORDER,
      c,
    )
    assert.equal(
      JSON.parse(vector.file).checksum,
      hashOf(`psephos-factor-proofs|1|${uuid}|${electionHash}|2:${proof}`),
    )
  })

  it('is accepted and written by this release', () => {
    const ciphertexts = alphas.map((row) => row.map((alpha) => ({ alpha: pointOf(alpha), beta: ZERO })))
    const encoded = factors.map((row) => row.map((factor) => fromHex(factor)!))
    assert.ok(verifyFactors({ fingerprint }, { ciphertexts }, pointOf(key), encoded, fromHex(proof)!))
    const proofs = [{ owner: 2, proof: fromHex(proof)! }]
    assert.equal(
      fromUtf8(encodeProofsFile({ uuid, electionHash: fromHex(electionHash)!, proofs })),
      vector.file,
    )
  })
})
