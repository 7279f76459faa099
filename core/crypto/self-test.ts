/**
 * Tests the WebAssembly kernel before its first use. This guards against a JavaScript engine that miscompiles
 * vector instructions, which could otherwise change an election's outcome.
 *
 * The test gives the kernel ordinary points, points outside the subgroup, and bytes that are not a point. It
 * then hashes all results and compares that hash with the expected one. This takes about five milliseconds. A
 * unit test checks that BigInt arithmetic gives the same hash.
 */
import { bigEndian, concatAll, fromHex, toHex, utf8 } from '../base/bytes.ts'
import { unwrap } from '../base/result.ts'
import type { GroupArithmetic } from './arithmetic.ts'
import type { BatchPlan, BatchRecord } from './batch.ts'
import { decodeCurvePoint, encodePoint, GENERATOR, modOrder, POINT_BYTES, type Point } from './group.ts'
import { sha256 } from './hash.ts'

const RIGHT_ANSWERS = 'df54a39a5fff64e63acaad59cf5e7936517f9dfd81da420980267306dcd15ef9'

/** The encoding of a point of order 4, (sqrt(-1), 0), and bytes that are not a canonical encoding. */
const OF_ORDER_4 = new Uint8Array(POINT_BYTES)
const NOT_CANONICAL = new Uint8Array(POINT_BYTES).fill(255)

/**
 * g^a, g^b and g^c, where a is `deriveTestScalar('a')`, and so on. The points are written as constants,
 * because computing them would take longer than the rest of the test.
 */
const POINTS = [
  'ff1ab2a21f1afb702bfef3f842e82a40568fd8870310f087fa7b41410b541c19',
  '9c774d00043b6a00304eb871f3f11b31d75478bfaf274004d01dcdce2b4a77ab',
  '1627b3b05ee62438f70e6d7dd0a68fff6f0fe2ee4ce029485aed22585a383037',
] as const

/** Derives a scalar that looks random but is always the same for a name. */
function deriveTestScalar(name: string): bigint {
  return modOrder(bigEndian(sha256(`psephos kernel self-test ${name}`)))
}

/**
 * The plan for testing batch verification (`batch.ts` explains plans and records). A record contains a point
 * P, a challenge c, a response r and a number to hash. The record's points are, in order:
 * - P;
 * - the commitment C = [r]g + [c]P;
 * - two ciphertexts, whose sum is (alpha, beta);
 * - the commitments A = [r]g + [c]alpha and B = [r]y + [c](beta - [3]g), where y is the public key.
 * The challenge is computed by hashing the number, P, alpha and C.
 */
const PLAN: BatchPlan = {
  recordBytes: 4 * POINT_BYTES,
  points: 8,
  sums: [[2, 6]],
  written: [{ place: 0, at: 0 }],
  messages: [
    { parts: [{ scalar: 96 }, { bytes: utf8(',') }, { point: 0 }, { point: 8 }], challenges: [] },
    { parts: [{ hash: 0 }, { point: 1 }], challenges: [32] },
  ],
  signature: { challenge: 32, response: 64 },
  equations: [{ commitment: 6, of: [2, 6], challenge: 32, response: 64, value: 3 }],
}

/**
 * A valid record for the public key, which is the last of {@link POINTS}. `EIGHTHS` holds each of the
 * record's points divided by 8. Both are precomputed to keep the test fast.
 *
 * P and the four points of the ciphertexts are multiples of g. Their test scalars have the names k, l, m,
 * o, p and q. The number to hash has the name n.
 */
const RECORD = [
  '66c66a34f278731808a154add33d085fc24aeb9c7fb47c6cb0d72ecac98d2c12',
  'e1457c0891adfd368e53811cf2e9306befd9dab9703da05c2fccaab4d1f74206',
  '0fb84d283e8459e7f67bef161924ba40c59b5df215b68041be00a84f1b161e0e',
  '49d5780b106a3a3a2aabaf3c394f2fa471171b3f2501a23f3a29a83b43069f04',
] as const
const EIGHTHS = [
  'ba23d496d107a9bcf321f943a6b80103c97229567840990d5c2d947230e4cc30',
  'ae0c16114daecd68f257e8ba1cd9572e4348970aeffd3bcf65f4ae6443815403',
  '461b04a05e9933211c1c0f4da790b2bad5f4890565c93a6ec0215222c9753a0d',
  'f54e1cffbf73027d5a0f5ca6ced3c6c6c0e5bdf0e12ab37de6ae70f89c29f563',
  'f59272f0012684a95f93d0ed507489c3cb8727d53c2911e011582b59f7c29d38',
  'c66eb15a14367b589d48635b8bd00a75d063ae6aadb076c7b12a6e5b80fda00a',
  '3ffde7ed02ad4ec6edde0e899d00cfd26c1870deeed3c831bcfedcf462358f78',
  'f79a215ce4aeb1fb5d211dcd0d321be597c0cf40d4eebedf75317b9893deb939',
  'bbffd37af2cdba49f25b04d97dd02ebd2ee8a9718fc67c0ef6ebd5d1b53f7016',
  '3f6d1ce49c7119add8b58a2b95823fa5274ab7b8ed6eb79ff60a333168804170',
  'ad6e99be82b6ef3b87f59cc181af7e40ec57c887b968177b5f0f81a5dfdce67e',
  'dd47434157a8245c09e1107f2c53ae2631889dbecfe1fe6381d22506747a731a',
  'b8e76ec3a56e854f46a2d0d3cf6d88d791fcd0b54414706c64a45edc35fb146a',
  'fc4160220297036a4af6cbfe7086800fe5217c0a3fff6c0cbf2df2dea491415c',
  'fb59e63462d382229c639338360ea893b888fbf5af697605943070b7c1b89d7b',
  '150c5219c684cf7069981d95533fcd39f8a054df270d32291ca270328de13f2e',
] as const

/** Returns three records: the valid one, one with a changed response, and one with a changed number. */
function createRecords(): readonly BatchRecord[] {
  const right = fromHex(RECORD.join(''))!
  const eighths = fromHex(EIGHTHS.join(''))!
  const changedAt = (at: number): Uint8Array => right.map((byte, index) => (index === at ? byte ^ 1 : byte))
  return [right, changedAt(64), changedAt(96)].map((bytes) => ({ bytes, eighths }))
}

/**
 * Returns fixed weights. They need not be unpredictable, because this test checks the arithmetic and not the
 * records.
 */
function anyWeights(length: number): Uint8Array {
  return Uint8Array.from({ length }, (_, index) => (index * 151 + 7) % 256)
}

/** Whether a `GroupArithmetic` implementation passes the self-test. An exception counts as a failure. */
export function passesSelfTest(arithmetic: GroupArithmetic): boolean {
  try {
    return runSelfTest(arithmetic) === RIGHT_ANSWERS
  } catch {
    return false
  }
}

/**
 * Runs the self-test on a `GroupArithmetic` implementation, and returns the hash of all results in
 * hexadecimal.
 */
function runSelfTest(arithmetic: GroupArithmetic): string {
  const [p, q, key] = POINTS.map((text) => unwrap(decodeCurvePoint(fromHex(text)!))) as [Point, Point, Point]
  const first = encodePoint(p)
  const second = encodePoint(q)

  const proof = { challenge: deriveTestScalar('d'), response: deriveTestScalar('e') }
  const [signature] = arithmetic.schnorrCommitments([{ point: first, ...proof }])
  const [group] = arithmetic.ciphertextCommitments(key, [
    {
      ciphertexts: [
        { alpha: first, beta: second },
        { alpha: second, beta: first },
      ],
      sums: [[0, 2]],
      equations: [0, 1, 2].map((of) => {
        return { of, value: of, challenge: deriveTestScalar(`f${of}`), response: deriveTestScalar(`g${of}`) }
      }),
    },
  ])

  const sum = arithmetic.combination([
    [GENERATOR, deriveTestScalar('h')],
    [p, deriveTestScalar('i')],
    [q, deriveTestScalar('j')],
  ])
  const many = arithmetic.sumOfMultiples(concatAll([first, second]), [
    deriveTestScalar('i'),
    deriveTestScalar('j'),
  ])
  const [powers] = arithmetic.powerCommitments(key, [{ base: first, power: second, ...proof }])
  const sums = arithmetic.addWeighted([p, q], [{ points: concatAll([second, first]), weight: -3n }]) ?? []
  const batch = arithmetic.withBatch(
    [{ plan: PLAN, key, records: createRecords() }],
    anyWeights,
    (proofs) => {
      const sums = [[0], [1], [0, 1]].map((indexes) => proofs.vanishes(indexes))
      return Uint8Array.from([...proofs.isFaithful, ...sums].map(Number))
    },
  )

  const answers = [
    Uint8Array.from(arithmetic.check(concatAll([first, second, OF_ORDER_4, NOT_CANONICAL]))),
    signature?.commitment,
    group?.sums,
    group?.commitments,
    encodePoint(sum),
    many && encodePoint(many),
    powers,
    ...sums.map(encodePoint),
    arithmetic.coordinates(concatAll([first, second])),
    batch,
  ]
  return toHex(sha256(concatAll(answers.map((answer) => answer ?? utf8('none')))))
}
