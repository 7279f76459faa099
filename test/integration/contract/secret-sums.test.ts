/** The adapters of `SecretSums`, and what is the kernel's alone. */
import { strict as assert } from 'node:assert'
import { GENERATOR, multiply, ORDER, precompute } from '../../../core/crypto/group.ts'
import { GIVEN_AT_ONCE, SECRET_TABLES, SUMS_AT_ONCE } from '../../../core/crypto/kernel/limits.ts'
import { startSecretSums } from '../../../core/crypto/kernel/start.ts'
import { plainSecretSums, type SecretSum, type SecretSums } from '../../../core/crypto/plain-secrets.ts'
import { secretSumsSuite } from '../../support/contract/secret-sums-suite.ts'

const kernel = startSecretSums()
const onKernel: SecretSums = (sums) => {
  assert.ok(kernel !== undefined, 'this engine runs the kernel for secrets')
  return kernel(sums)
}

secretSumsSuite('on the kernel', () => onKernel)
secretSumsSuite('in BigInt', () => plainSecretSums)

describe('the kernel for secrets', () => {
  it('computes sums that are longer than it can compute at once', () => {
    const count = 2 * GIVEN_AT_ONCE + 1
    const terms = Array.from(
      { length: count },
      (_, i) => [multiply(GENERATOR, BigInt(i + 2)), ORDER - 1n] as const,
    )
    const expected = multiply(GENERATOR, ORDER - BigInt((count * (count + 3)) / 2))
    const [first, none, last] = onKernel([terms, [], terms])
    assert.ok(first!.equals(expected) && none!.is0() && last!.equals(expected))
  })

  it('computes more sums than share an inversion', () => {
    const sums = Array.from({ length: SUMS_AT_ONCE + 1 }, (_, i): SecretSum => [[GENERATOR, BigInt(i)]])
    const points = onKernel(sums)
    assert.equal(points.length, sums.length)
    for (const i of [0, 1, SUMS_AT_ONCE - 1, SUMS_AT_ONCE])
      assert.ok(points[i]!.equals(multiply(GENERATOR, BigInt(i))))
  })

  it('keeps tables for a limited number of keys, and replaces the oldest', () => {
    const keys = Array.from({ length: SECRET_TABLES + 3 }, (_, i) =>
      precompute(multiply(GENERATOR, BigInt(i + 2))),
    )
    for (const key of [...keys, ...keys.toReversed()])
      assert.ok(onKernel([[[key, 5n]]])[0]!.equals(multiply(key, 5n)))
    const all = keys.map((key) => [key, 1n] as const)
    const expected = keys.reduce((sum, key) => sum.add(key))
    for (const sum of onKernel([all, all])) assert.ok(sum.equals(expected))
  })
})
