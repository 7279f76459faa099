/** The inputs of a row in the table of challenges and secrets (docs/specification/hashes.md). */
import { toHex } from '../../../../core/base/bytes.ts'
import { encodePoint, GENERATOR, multiply, type Point } from '../../../../core/crypto/group.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import type { Random } from '../../../../core/crypto/random.ts'
import type { EncodedCiphertext } from '../../../../core/election/types.ts'
import { seeded } from '../../../support/election/builders.ts'

/** Gives a value for each name: always the same one, except for the name that is being changed. */
export class ChallengeInputs {
  readonly used: Set<string> = new Set()
  readonly #changed: string | undefined

  constructor(changed?: string) {
    this.#changed = changed
  }

  either<T>(name: string, usual: T, other: T): T {
    this.used.add(name)
    return name === this.#changed ? other : usual
  }

  bytes(name: string): Uint8Array {
    return sha256(this.either(name, name, `another ${name}`))
  }

  text(name: string): string {
    return toHex(this.bytes(name))
  }

  number(name: string): number {
    return this.either(name, 2, 3)
  }

  scalar(name: string): bigint {
    return BigInt(`0x${this.text(name).slice(0, 60)}`)
  }

  point(name: string): Point {
    return multiply(GENERATOR, this.scalar(name))
  }

  encoded(name: string): Uint8Array {
    return encodePoint(this.point(name))
  }

  /** Only beta changes, which is in no commitment. */
  ciphertext(name: string): EncodedCiphertext {
    return { alpha: encodePoint(GENERATOR), beta: this.encoded(name) }
  }

  random(name: string): Random {
    return seeded(this.text(name))
  }

  credential(name: string): string {
    return this.either(name, 'aaaaa-bbbbbb-ccccc-dddddd', 'aaaaa-bbbbbb-ccccc-ddddde')
  }
}

/** Computes the output of a row with the product's code. */
export type ChallengeRow = (the: ChallengeInputs) => unknown

/**
 * The same randomness for every proof, so that its commitments stay and only the hash can change its
 * challenge.
 */
export function sameRandom(): Random {
  return seeded('the same')
}
