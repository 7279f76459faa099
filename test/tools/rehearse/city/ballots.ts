/**
 * Makes valid ranked ballots with three point additions each. All ciphertexts differ, as real ones do. But
 * their randomness is consecutive and the proofs share a nonce, so the ballots keep nothing secret.
 */
import { setImmediate } from 'node:timers/promises'
import { toHex } from '../../../../core/base/bytes.ts'
import {
  encodePoints,
  GENERATOR,
  modOrder,
  POINT_BYTES,
  type Point,
  pointToHex,
} from '../../../../core/crypto/group.ts'
import { hashToScalar } from '../../../../core/crypto/hash.ts'
import { randomScalar } from '../../../../core/crypto/random.ts'
import { multiplySecret } from '../../../../core/crypto/secrets.ts'
import { buildSignaturePrefix } from '../../../../core/election/formats/ballot-json.ts'
import { buildS0 } from '../../../../core/election/homomorphic/proofs.ts'
import { encodeNumbers } from '../../../../core/election/numbers/encode-points.ts'
import { buildNumbersPrefix } from '../../../../core/election/numbers/verify.ts'
import type { AnyElection } from '../../../../core/election/question-types.ts'
import type { Proof } from '../../../../core/election/types.ts'
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { OfferedTransaction } from '../../../../network/messages/transactions.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import { type BenchDaemons, cast } from '../../bench/daemons.ts'

/** Number of ballots whose points share one inversion. */
const BATCH = 200
/** The limits of a wave of ballots, and how long one should take. */
const WAVE = { least: 400, most: 1600, ms: 3000 }

/** Makes a ballot for each of `ranks`. The secret of the credential at index N must be N + 1. */
export function rankedBallots(
  election: AnyElection,
  credentials: readonly Uint8Array[],
  ranks: readonly (readonly number[])[],
): Promise<readonly OfferedTransaction[]> {
  const plaintexts = new Map<string, Point>()
  return ballotsWithPoints(election, credentials.slice(0, ranks.length), (index) => {
    const key = ranks[index]!.join()
    if (!plaintexts.has(key)) plaintexts.set(key, encodeNumbers(ranks[index]!))
    return plaintexts.get(key)!
  })
}

/** Like {@link rankedBallots}, but encrypts any point for each credential. Calls `pointOf` in their order. */
export async function ballotsWithPoints(
  { publicKey, fingerprint, uuid, hash: electionHash }: AnyElection,
  credentials: readonly Uint8Array[],
  pointOf: (index: number) => Point,
): Promise<readonly OfferedTransaction[]> {
  const [start, nonce] = [randomScalar(systemRandom), randomScalar(systemRandom)]
  const commitment = pointToHex(multiplySecret(GENERATOR, nonce))
  const prove = (secret: bigint, text: string): Proof => {
    const challenge = hashToScalar(text + commitment)
    return { challenge, response: modOrder(nonce - secret * challenge) }
  }
  let [alpha, mask] = [multiplySecret(GENERATOR, start), multiplySecret(publicKey, start)]
  const encryptNext = (plaintext: Point): readonly Point[] => {
    alpha = alpha.add(GENERATOR)
    mask = mask.add(publicKey)
    return [alpha, mask.add(plaintext)]
  }
  const ballots: OfferedTransaction[] = []
  while (ballots.length < credentials.length) {
    const batch = credentials.slice(ballots.length, ballots.length + BATCH)
    const points = encodePoints(batch.flatMap((_, i) => encryptNext(pointOf(ballots.length + i))))
    const pointAt = (i: number): Uint8Array => points.subarray(i * POINT_BYTES, (i + 1) * POINT_BYTES)
    for (const i of batch.keys()) {
      const [credential, secret] = [credentials[ballots.length]!, BigInt(ballots.length + 1)]
      const choices = { alpha: pointAt(2 * i), beta: pointAt(2 * i + 1) }
      const text = buildNumbersPrefix(publicKey, buildS0(fingerprint, toHex(credential)), choices)
      const answers = [{ choices, proof: prove(start + secret, text) }]
      const unsigned = { uuid, electionHash, credential, answers }
      const ballot = { ...unsigned, signature: prove(secret, buildSignaturePrefix(unsigned)) }
      ballots.push({ bytes: encodeTransaction({ kind: 'ballot', ballot }) })
    }
    // The connections to the daemons must stay alive meanwhile.
    await setImmediate()
  }
  return ballots
}

/** Casts each wave when the last one is final. A fixed rate would overload the daemons on a slow machine. */
export async function castInWaves(daemons: BenchDaemons, all: readonly OfferedTransaction[]): Promise<void> {
  for (let from = 0, size = WAVE.least; from < all.length;) {
    const ballots = all.slice(from, from + size)
    const began = performance.now()
    const { fates } = await cast(daemons, { ballots, rate: 4 * size, warmUp: 0, seconds: 1 / 4 })
    if (fates.finalised < ballots.length)
      throw new Error(`not all ballots are final: ${JSON.stringify(fates)}`)
    from += size
    const fitting = Math.round((size * WAVE.ms) / (performance.now() - began))
    size = Math.max(WAVE.least, Math.min(WAVE.most, fitting))
  }
}
