/** Measures the arithmetic of a ranked election alone: no network, no ledger, no disk, one thread. */
import { strict as assert } from 'node:assert'
import { sha256HexOf } from '../../../core/base/sha256.ts'
import { GENERATOR, multiply } from '../../../core/crypto/group.ts'
import { randomScalar } from '../../../core/crypto/random.ts'
import { makeShuffle } from '../../../core/election/mixnet/create-shuffle.ts'
import { compactDecryption } from '../../../core/election/mixnet/decryption-form.ts'
import { getGenerators } from '../../../core/election/mixnet/generators.ts'
import { shuffledRows } from '../../../core/election/mixnet/layout.ts'
import { decryptRows } from '../../../core/election/mixnet/plaintexts.ts'
import { findDecryptionError, makeDecryption } from '../../../core/election/mixnet/proved-decryption.ts'
import { decryptionText, shuffleText } from '../../../core/election/mixnet/texts.ts'
import { findShuffleError } from '../../../core/election/mixnet/verify-shuffle.ts'
import type { TrusteeKind } from '../../../core/election/types.ts'
import { aFlatRow } from '../../support/election/flat-rows.ts'
import { random } from './sample.ts'

const RANKING = { type: 'NonHomomorphic', question: 'In which order?', answers: ['a', 'b', 'c'] } as const

/** Processor seconds for one ballot, in each step. A verification includes the hash of Belenios' JSON. */
export type BareSteps = Readonly<
  Record<'generators' | 'shuffle' | 'verifyShuffle' | 'decrypt' | 'verifyDecryption' | 'combine', number>
>

/** Returns the result of some work, and the processor seconds that it took. */
export function withSeconds<T>(work: () => T): readonly [T, number] {
  const before = process.cpuUsage()
  const result = work()
  const { user, system } = process.cpuUsage(before)
  return [result, (user + system) / 1e6]
}

/** Runs each step once. Above 16,000 ballots, the time for one ballot no longer falls. */
export function measureBareSteps(ballots: number): BareSteps {
  const secret = randomScalar(random)
  const key = multiply(GENERATOR, secret)
  const election = { fingerprint: 'bare', publicKey: key }
  const rows = [aFlatRow(ballots)]
  const each = <T>(work: () => T): readonly [T, number] => {
    const [result, seconds] = withSeconds(work)
    return [result, seconds / ballots]
  }
  const [, derived] = each(() => getGenerators(ballots))
  const [shuffled, shuffle] = each(() => makeShuffle(election, rows, random))
  const [, verifyShuffle] = each(() => {
    assert.equal(findShuffleError(election, rows, shuffled), undefined)
    sha256HexOf(shuffleText(shuffled, 1))
  })
  const tally = shuffledRows(shuffled, 1)
  const [decryption, decrypt] = each(() => makeDecryption(election, tally, secret, random))
  const [, verifyDecryption] = each(() => {
    assert.equal(findDecryptionError(election, tally, key, decryption), undefined)
    sha256HexOf(decryptionText([RANKING], tally, compactDecryption(election, key, decryption)))
  })
  const [, combine] = each(() =>
    decryptRows([{ kind: 'single' } as TrusteeKind], tally, [{ owner: 1, decryption }]),
  )
  return { generators: derived, shuffle, verifyShuffle, decrypt, verifyDecryption, combine }
}

/**
 * Adds up the processor seconds of the bare shuffles, proofs and decryptions. Each of `trustees` shuffles and
 * decrypts once. Each of `verifiers` derives the generators, verifies everything once, and computes the result.
 */
export function bareMixingSeconds(
  steps: BareSteps,
  { ballots, trustees, verifiers }: Readonly<Record<'ballots' | 'trustees' | 'verifiers', number>>,
): number {
  // `combine` was measured with two lists of points: the betas, and one trustee's factors.
  const once = steps.generators + (steps.combine * (trustees + 1)) / 2
  const verifying = once + trustees * (steps.verifyShuffle + steps.verifyDecryption)
  return ballots * (trustees * (steps.shuffle + steps.decrypt) + verifiers * verifying)
}
