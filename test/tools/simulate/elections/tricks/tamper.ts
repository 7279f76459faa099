import { fromHex } from '../../../../../core/base/bytes.ts'
import { encodePoint, GENERATOR, IDENTITY, modOrder, POINT_BYTES } from '../../../../../core/crypto/group.ts'
import type { Dice } from '../../types.ts'
import { changing } from './changes.ts'
import type { Trick } from './trick.ts'

/** The generator, the neutral element, and the point of order 2. */
const POINTS = [encodePoint(GENERATOR), encodePoint(IDENTITY), fromHex(`7f${'ff'.repeat(30)}ec`)!]

export const tamper: Trick = {
  describe: 'changes any point or proof, and signs it',
  roles: ['voter', 'stranger', 'registrar', 'trustee'],
  play: (scene) => changing(scene, (value) => forgeriesOf(value, scene.dice)),
}

function forgeriesOf(value: unknown, dice: Dice): readonly unknown[] {
  if (typeof value === 'bigint') return [modOrder(value + 1n), modOrder(-value)]
  if (!(value instanceof Uint8Array) || value.length < POINT_BYTES) return []
  // Points and scalars are 32 bytes long, and come after the head that some encodings have.
  const at = value.length - POINT_BYTES * dice.between(1, Math.floor(value.length / POINT_BYTES))
  const last = at + POINT_BYTES - 1
  const replaced = POINTS.map((point) => {
    const copy = value.slice()
    copy.set(point, at)
    return copy
  })
  return [...replaced, value.with(last, value[last]! ^ 1)]
}
