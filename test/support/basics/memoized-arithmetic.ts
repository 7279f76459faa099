/**
 * Lets the tests and simulated runs of a process share the results of group operations and signatures. Each
 * result depends only on its arguments, so a test is the same without this, only slower. The product's code
 * still decides what is computed.
 */

import { GENERATOR, type Point } from '../../../core/crypto/group.ts'
import { startSecretSums } from '../../../core/crypto/kernel/start.ts'
import { OPENSSL } from '../../../core/crypto/openssl.ts'
import { arithmetic } from '../../../core/crypto/points.ts'
import { provideSecrets } from '../../../core/crypto/secrets.ts'

/** Maximum results of one function. They take some dozen megabytes. */
const MAX_REMEMBERED = 50_000
/** Maximum length of all keys of one function. */
const MAX_KEY_CHARACTERS = 20_000_000

/** Returns a function that computes each result once. Callers must not change the results. */
export function memoizeByKey<A extends readonly unknown[], R>(
  compute: (...values: A) => R,
  keyOf: (...values: A) => string = (...values) => textOf(values),
): (...values: A) => R {
  const known = new Map<string, R>()
  let characters = 0
  return (...values) => {
    const key = keyOf(...values)
    if (known.has(key)) return known.get(key) as R
    const result = compute(...values)
    if (known.size >= MAX_REMEMBERED || characters >= MAX_KEY_CHARACTERS) {
      known.clear()
      characters = 0
    }
    characters += key.length
    known.set(key, result)
    return result
  }
}

function textOf(value: unknown): string {
  if (typeof value === 'bigint') return value.toString(32)
  if (value instanceof Uint8Array)
    return `${value.length}:${Buffer.from(value.buffer, value.byteOffset, value.length).toString('latin1')}`
  if (Array.isArray(value)) return `[${value.map(textOf).join()}]`
  if (value === GENERATOR) return 'g'
  if (typeof value !== 'object' || value === null) return String(value)
  const { X, Y, Z } = value as Point
  return `(${textOf(X === undefined ? Object.values(value) : [X, Y, Z])})`
}

type Functions = Record<string, (...values: readonly unknown[]) => unknown>

/** Some functions of an object, as they are and as they remember. */
interface Replacement {
  readonly owner: object
  readonly plain: Functions
  readonly quick: Functions
}

function replacementOf<T extends object>(owner: T, names: readonly (keyof T & string)[]): Replacement {
  const all = names.map((name) => [name, (owner as Functions)[name]!] as const)
  const quick = all.map(([name, compute]) => {
    const remembering = memoizeByKey(compute.bind(owner))
    return [name, (...values: readonly unknown[]) => copied(remembering(...values))]
  })
  return { owner, plain: Object.fromEntries(all), quick: Object.fromEntries(quick) }
}

/** Copies a result that is a key, because its caller may change or erase it. */
function copied(result: unknown): unknown {
  return result instanceof Uint8Array ? result.slice() : result
}

function prepare() {
  const sums = startSecretSums()
  const replacements = [
    replacementOf(arithmetic(), [
      'decode',
      'check',
      'combination',
      'sumOfMultiples',
      'schnorrCommitments',
      'powerCommitments',
      'ciphertextCommitments',
    ]),
    ...(OPENSSL ? [replacementOf(OPENSSL, ['publicKeyOf', 'signerOf', 'verifyEquation'])] : []),
  ]
  return { replacements, sums: sums && memoizeByKey(sums) }
}

let prepared: ReturnType<typeof prepare> | undefined

/** Turns the functions that remember on. Returns a function that turns them off. */
export function startMemoizing(): () => void {
  prepared ??= prepare()
  const { replacements, sums } = prepared
  for (const { owner, quick } of replacements) Object.assign(owner, quick)
  provideSecrets(() => sums)
  return () => {
    for (const { owner, plain } of replacements) Object.assign(owner, plain)
    provideSecrets(startSecretSums)
  }
}

/** Does some work with the functions that remember. */
export async function withMemoized<T>(work: () => Promise<T>): Promise<T> {
  const stop = startMemoizing()
  try {
    return await work()
  } finally {
    stop()
  }
}
