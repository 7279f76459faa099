/** The proof of a shuffle (specification 4.19, and `CheckShuffleProof` in its section 6). */
import { bigEndian, demand, type Hex, hash, numberOf, range } from './basics.ts'
import {
  type CiphertextJson,
  challengeOf,
  combine,
  G,
  modQ,
  onCurve,
  type PlainCiphertext,
  type PlainPoint,
  point,
  scalar,
  show,
  sum,
  times,
} from './group.ts'
import type { PlainSetupElection } from './setup.ts'

type List<T> = readonly T[]

export type PlainShuffleProof = readonly [
  t: readonly [Hex, Hex, Hex, readonly [Hex, Hex], List<Hex>],
  s: readonly [string, string, string, string, List<string>, List<string>],
  c: List<Hex>,
  cHat: List<Hex>,
]

function generator(index: number): PlainPoint {
  for (let x = numberOf(hash(`ggen|${index}`)) >> 2n; ; x++) {
    const found = onCurve(bigEndian(x))
    if (found) return found.clearCofactor()
  }
}

const listed = (points: List<Hex>): string => points.map((digits) => `${digits},`).join('')

/** Writes the shuffle of one question as a `mixingPart` carries it. */
export function shuffleBytes(after: List<CiphertextJson>, [t, s, c, cHat]: PlainShuffleProof): Hex {
  const scalars = (...values: string[]) => values.map((value) => bigEndian(value)).join('')
  const rows = after.map(
    ({ alpha, beta }, i) => alpha + beta + c[i] + cHat[i] + t[4][i] + scalars(s[4][i]!, s[5][i]!),
  )
  return t.slice(0, 4).flat().join('') + scalars(s[0], s[1], s[2], s[3]) + rows.join('')
}

/** Refuses unless `after` encrypts the same points as `before`. */
export function checkShuffle(
  { fingerprint, key }: PlainSetupElection,
  before: List<PlainCiphertext>,
  after: List<PlainCiphertext>,
  [t, s, c, cHat]: PlainShuffleProof,
): void {
  const n = before.length
  demand(
    [after, t[4], s[4], s[5], c, cHat].every(({ length }) => length === n),
    'a shuffle has another length',
  )
  const places = range(0, n - 1)
  const [h, hs] = [generator(-1), places.map(generator)]
  const ciphertexts = [...before, ...after].flatMap(({ alpha, beta }) => [show(alpha), show(beta)])
  const statement = listed([...ciphertexts, ...c])
  const seed = hash(`shuffle-challenges|${fingerprint}|${statement}`)
  const u = places.map((i) => challengeOf(seed + hash(String(i))))
  const commitments = t.flat()
  const e = challengeOf(
    `shuffle-challenge|${fingerprint}|${listed(commitments)}${statement}${listed(cHat)}${show(key)}`,
  )

  const [s1, s2, s3, s4] = [scalar(s[0]), scalar(s[1]), scalar(s[2]), scalar(s[3])]
  const [sHat, sPrime] = [s[4].map(scalar), s[5].map(scalar)]
  const [permutation, chain] = [c.map(point), [h, ...cHat.map(point)]]
  const product = u.reduce((all, one) => modQ(all * one), 1n)
  const reencrypted = (half: keyof PlainCiphertext, base: PlainPoint) => {
    const [old, fresh] = [before.map((value) => value[half]), after.map((value) => value[half])]
    return combine([combine(old, u), base, ...fresh], [-e, -s4, ...sPrime])
  }
  const expected = [
    combine([sum(permutation).subtract(sum(hs)), G], [-e, s1]),
    combine([chain[n]!.subtract(times(h, product)), G], [-e, s2]),
    combine([combine(permutation, u), G, ...hs], [-e, s3, ...sPrime]),
    reencrypted('beta', key),
    reencrypted('alpha', G),
    ...places.map((i) => combine([chain[i + 1]!, G, chain[i]!], [-e, sHat[i]!, sPrime[i]!])),
  ]
  demand(listed(expected.map(show)) === listed(commitments), 'a shuffle has a false proof')
}
