import { ORDER } from '../../../../../core/crypto/group.ts'
import { changing } from './changes.ts'
import type { Trick } from './trick.ts'

const NUMBERS = [0, 1, 255, 2 ** 16 - 1, 2 ** 32 - 1, 9e15, Number.MAX_SAFE_INTEGER]
const BIG_NUMBERS = [0n, 10n ** 6n, 2n ** 64n - 1n, ORDER - 1n, ORDER]
const TEXTS = ['', 'z'.repeat(64), 'z'.repeat(1000), '"\\\n<\u202e\u{1f5f3}', '__proto__']

export const extreme: Trick = {
  describe: 'sets any field to an extreme value, and signs it',
  roles: ['voter', 'administrator', 'registrar', 'trustee', 'validator'],
  play: (scene) => changing(scene, extremesOf),
}

function extremesOf(value: unknown): readonly unknown[] {
  if (typeof value === 'number') return [...NUMBERS, value + 1]
  if (typeof value === 'bigint') return BIG_NUMBERS
  if (typeof value === 'string') return TEXTS
  if (typeof value === 'boolean') return [!value]
  if (Array.isArray(value)) return [[], value.slice(1), [...value, ...value], value.toReversed()]
  if (!(value instanceof Uint8Array)) return []
  return [new Uint8Array(), value.map(() => 0), value.map(() => 255), Uint8Array.from([...value, ...value])]
}
