import { strict as assert } from 'node:assert'
import { unwrap } from '../../../core/base/index.ts'
import { hasPayload, nextEvent } from '../../../core/election/archive/events.ts'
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
