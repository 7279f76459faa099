import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import {
  hasPayload,
  headAfterBallots,
  nextEvent,
  payloadHash,
} from '../../../core/election/archive/events.ts'
import { followingEvent, parseEvent } from '../../../core/election/archive/read-events.ts'
import type { EventType } from '../../../core/election/types.ts'

const hash = new Uint8Array(32).fill(171)
const TYPES: readonly EventType[] = [
  'Setup',
  'Ballot',
  'EndBallots',
  'EncryptedTally',
  'PartialDecryption',
  'Result',
]

describe('the events of a board', () => {
  it('end in the same head if many ballots are added at once, also where the height gains a digit', () => {
    const ids = Array.from({ length: 25 }, (_, i) => payloadHash(`ballot ${i}`))
    for (const height of [999_990, 987, 95, 9, 0]) {
      const parent = { hash: payloadHash('parent'), height }
      assert.deepEqual(
        headAfterBallots(parent, ids.map(toHex)),
        ids.reduce((head, id) => nextEvent(head, 'Ballot', id).head, parent),
      )
      assert.throws(() => headAfterBallots(parent, ['ab']), /64 digits/)
    }
  })

  it('are written in the canonical form that is read', () => {
    let head: ReturnType<typeof nextEvent>['head'] | undefined
    for (const type of TYPES) {
      const payload = hasPayload(type) ? hash : undefined
      const next = nextEvent(head, type, payload)
      const read = unwrap(parseEvent(next.json))
      assert.deepEqual([read.type, read.payload, read.parent], [type, payload, head?.hash])
      assert.equal(read.height, next.head.height)
      assert.deepEqual(unwrap(followingEvent(head, next.json)).head, next.head)
      head = next.head
    }
  })
})
