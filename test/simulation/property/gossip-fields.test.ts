/** The count of a gossip frame's fields is a limit only if gossipsub's decoder reads the same fields. */
import { strict as assert } from 'node:assert'
import { RPC } from '@chainsafe/libp2p-gossipsub/message'
import * as fc from 'fast-check'
import { countGossipFrameFields } from '../../../network/gossip/gossip-fields.ts'

/** Numbers, some of them padded. */
const number = fc.constantFrom(
  [0],
  [5],
  [0x80, 1],
  [0x80, 0],
  [0x85, 0x80, 0],
  [0xff, 0xff, 0xff, 0xff, 0x1f],
)

/** Fields with the numbers that gossipsub knows, and with a length of one byte. */
function fields(depth: number): fc.Arbitrary<number[]> {
  const content = depth === 0 ? fc.array(fc.nat(40), { maxLength: 3 }) : fields(depth - 1)
  const id = fc.integer({ min: 1, max: 6 })
  const field = fc.oneof(
    fc.tuple(id, number).map(([n, bytes]) => [8 * n, ...bytes]),
    fc.tuple(id, content).map(([n, bytes]) => [8 * n + 2, bytes.length, ...bytes]),
  )
  return fc.array(field, { maxLength: 3 }).map((all) => all.flat())
}

const wrapped = (tag: number, bytes: readonly number[]): number[] => [tag, bytes.length, ...bytes]

function countIn(value: unknown): number {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return 0
  // The decoder gives a missing topic the empty name.
  const parts = Object.values(value)
    .flat()
    .filter((part) => part !== '')
  return parts.reduce((sum: number, part) => sum + 1 + countIn(part), 0)
}

describe('a gossip frame whose fields are counted', () => {
  it('T32 is decoded without an error, and into no more fields', async () => {
    const prune = fields(1).map((bytes) => wrapped(0x1a, wrapped(0x22, bytes)))
    const property = fc.property(fc.oneof(fields(2), prune), (bytes) => {
      const frame = Uint8Array.from(bytes)
      const counted = countGossipFrameFields(frame)
      if (counted !== undefined) assert.ok(countIn(RPC.decode(frame)) <= counted)
    })
    await fc.assert(property, { numRuns: 20_000 })
  })
})
