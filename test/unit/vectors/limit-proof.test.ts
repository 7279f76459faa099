/** Pins the bytes of a limit proof, and follows docs/specification/limit-proofs.md without the product's code. */
import { strict as assert } from 'node:assert'
import { createHash } from 'node:crypto'
import { ed25519 } from '@noble/curves/ed25519.js'
import { fromHex, fromUtf8, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { encodeLimitLine } from '../../../core/election/audit/proofs-file.ts'
import { listProvedLimits } from '../../../core/election/budgets/limit-statement.ts'
import { toArchivedClaim, verifyLimitProofs } from '../../../core/election/budgets/verify-limits.ts'
import { parseAnyElection } from '../../../core/election/formats/election-json.ts'
import type { BudgetRule } from '../../../core/election/rules/types.ts'
import vector from '../../vectors/limit-proof.json' with { type: 'json' }

type Point = InstanceType<typeof ed25519.Point>
const { BASE, ZERO, Fn } = ed25519.Point

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex')
const pointOf = (hex: string): Point => ed25519.Point.fromBytes(Buffer.from(hex, 'hex').reverse())
const times = (point: Point, scalar: bigint): Point => point.multiplyUnsafe(Fn.create(scalar))
const sumOf = (points: readonly Point[]): Point => points.reduce((sum, point) => sum.add(point), ZERO)

function generatorAt(index: number, attempt = 0): Point {
  try {
    return times(pointOf(hashOf(`psephos/limit-generator/1|${index}|${attempt}`)), 8n)
  } catch {
    return generatorAt(index, attempt + 1)
  }
}

describe('the vector of a limit proof', () => {
  const { limits } = vector

  it('verifies by the steps of docs/specification/limit-proofs.md', () => {
    const { credential, election_hash: fingerprint, answers } = JSON.parse(vector.ballot)
    const words = vector.proof.match(/.{64}/g)!
    const points = words.splice(0, 4 + 2 * limits.length)
    const stated = limits.map(({ question, min, max, weights }) => [question, min, max, ...weights].join(','))
    const text = [
      fingerprint,
      credential,
      hashOf(vector.ballot),
      hashOf(stated.join('|')),
      points.join(''),
    ].join('|')
    const x = BigInt(`0x${hashOf(`psephos/limit-proof/1|${text}`)}`) % Fn.ORDER
    assert.equal(x, BigInt(`0x${vector.challenge}`))

    const [A, B, C, D, ...pairs] = points.map(pointOf)
    const [zA, zC, ...z] = words.map((word) => BigInt(`0x${word}`))
    const f = z.splice(limits.length)
    const h = f.map((_, j) => generatorAt(j))
    const commit = (r: bigint, values: bigint[]) =>
      times(BASE, r).add(sumOf(values.map((value, j) => times(h[j]!, value))))
    assert.ok(h.every((point, j) => point.equals(pointOf(vector.generators[j]!))))
    assert.ok(A!.add(times(B!, x)).equals(commit(zA!, f)))
    assert.ok(
      D!.add(times(C!, x)).equals(
        commit(
          zC!,
          f.map((one) => one * (x - one)),
        ),
      ),
    )

    const y = pointOf(JSON.parse(vector.election).public_key)
    for (const [k, { question, weights, min, digits }] of limits.entries()) {
      const [alpha, beta] = ['alpha', 'beta'].map((half) =>
        sumOf(weights.map((weight, i) => times(pointOf(answers[question].choices[i][half]), BigInt(weight)))),
      )
      const sum = digits.reduce(
        (all: bigint, digit: number) => all + BigInt(digit) * f.shift()!,
        x * BigInt(min),
      )
      assert.ok(pairs[2 * k]!.add(times(alpha!, x)).equals(times(BASE, z[k]!)))
      assert.ok(pairs[2 * k + 1]!.add(times(beta!, x)).equals(times(y, z[k]!).add(times(BASE, sum))))
    }
  })

  it('is accepted and written by this release', () => {
    const election = unwrap(parseAnyElection(vector.election))
    const proved = listProvedLimits(election.questions, { questions: [vector.rule as BudgetRule] })
    const written = JSON.stringify(proved, (_, value) => (typeof value === 'bigint' ? Number(value) : value))
    assert.deepEqual(JSON.parse(written), limits)

    const claim = toArchivedClaim(utf8(vector.ballot), fromHex(vector.proof)!)
    assert.ok(verifyLimitProofs(election, proved, [claim])[0]!.ok)
    assert.equal(fromUtf8(encodeLimitLine(claim.id, claim.proof)), vector.line)
  })
})
