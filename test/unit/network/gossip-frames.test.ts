/** Gossip frames that cost their sender a few bytes, and their receiver much work. */
import assert from 'node:assert/strict'
import { createFairCpuScheduler } from '../../../network/fair-scheduler.ts'
import { countGossipFrameFields } from '../../../network/gossip/gossip-fields.ts'
import * as limits from '../../../network/limits.ts'
import { type FrameReading, throttleInboundGossipFrames } from '../../../network/patches/gossip-frames.ts'
import { field } from '../../support/network/protobuf.ts'

const times = (count: number, bytes: Uint8Array): Buffer => Buffer.alloc(count * bytes.length, bytes)
const EMPTY = new Uint8Array()
const TOPIC = Buffer.from('topic')
const IDS = times(5000, field(1, new Uint8Array(32)))

/** A stand-in for gossipsub that counts frames. Its clock moves by `msPerFrame` with each of them. */
function aReader(isPersistent: boolean, msPerFrame = 0) {
  const seen = { frames: 0, aborted: 0, penalised: 0 }
  const stream = Object.assign(new EventTarget(), { abort: () => seen.aborted++ })
  let source: AsyncIterable<Uint8Array>
  let done = Promise.resolve()
  const pubsub: FrameReading = {
    peers: new Map([[String({}), {}]]),
    streamsInbound: new Map(),
    createInboundStream: (peer) => {
      done = pubsub.pipePeerReadStream(peer, { source })
    },
    pipePeerReadStream: async (_, { source: frames }) => {
      for await (const _frame of frames) seen.frames++
    },
  }
  throttleInboundGossipFrames(
    pubsub,
    createFairCpuScheduler(
      () => isPersistent,
      () => seen.frames * msPerFrame,
    ),
    () => seen.penalised++,
  )
  const read = (count: number, frame: Uint8Array, arriving = 0): Promise<void> => {
    source = (async function* () {
      for (let i = 0; i < count; i++) {
        const data = { byteLength: arriving }
        if (arriving > 0) stream.dispatchEvent(Object.assign(new Event('message'), { data }))
        yield frame
      }
    })()
    pubsub.createInboundStream({}, stream as never)
    return done
  }
  return { seen, read, stream }
}

describe('the reader of gossip frames', () => {
  for (const isPersistent of [true, false])
    it(`never penalises a ${isPersistent ? 'kept peer' : 'stranger'} that floods, and lets other work go on`, async () => {
      const { seen, read } = aReader(isPersistent, 1)
      const before = new Promise((resolve) => setImmediate(() => resolve(seen.frames)))
      await read(1000, EMPTY)
      assert.equal(await before, limits.MIN_SLICE_MS)
      assert.deepEqual(seen, { frames: 1000, aborted: 0, penalised: 0 })
    })

  it('reads only a few frames of a peer that has left', async () => {
    const { seen, read, stream } = aReader(false, 1)
    setImmediate(() => stream.dispatchEvent(new Event('close')))
    await read(1000, EMPTY)
    assert.equal(seen.frames, limits.MIN_SLICE_MS + limits.MAX_FRAMES_AFTER_CLOSE)
  })

  it('limits the unread frames of a persistent peer', async () => {
    const { seen, read } = aReader(true)
    await read(100, EMPTY, limits.MAX_GOSSIP_FRAME_BYTES)
    assert.deepEqual(seen, { frames: 2, aborted: 1, penalised: 0 })
  })

  it('limits chunks of one byte while it waits for its turn', async () => {
    const { seen, read, stream } = aReader(true, 1)
    setImmediate(() => {
      for (let i = 0; i <= 100_000; i++)
        stream.dispatchEvent(Object.assign(new Event('message'), { data: { byteLength: 1 } }))
    })
    await read(2000, EMPTY)
    assert.deepEqual(seen, { frames: limits.MIN_SLICE_MS, aborted: 1, penalised: 0 })
  })

  it('takes the fullest frame that gossipsub sends', () => {
    const messages = times(5000, field(2, field(1, TOPIC), field(2, TOPIC), field(4, TOPIC)))
    const offers = times(3, field(1, field(1, TOPIC), times(5000, field(2, TOPIC))))
    const prune = field(4, field(1, TOPIC), Buffer.from([24, 5]))
    const subscription = field(1, Buffer.from([8, 1]), field(2, TOPIC))
    const frame = Buffer.concat([subscription, messages, field(3, offers, field(2, IDS), prune)])
    assert.equal(countGossipFrameFields(frame), 40_014)
  })

  const BROKEN: Readonly<Record<string, Uint8Array>> = {
    'two control fields': times(2, field(3)),
    'many full lists of ids': field(3, times(11, field(2, IDS))),
    'a very long topic': field(1, field(2, new Uint8Array(2000))),
    'a control field that poses as a number': Buffer.from([24, 2, 18, 0]),
    'a field that is longer than its parent': Buffer.from([26, 2, 18, 2, 10, 0]),
    'a group of unknown fields': Buffer.from([75, 76]),
  }
  for (const [what, frame] of Object.entries(BROKEN)) {
    it(`does not decode a frame with ${what}, and penalises its sender`, async () => {
      const { seen, read } = aReader(false)
      await read(2, frame)
      assert.deepEqual(seen, { frames: 0, aborted: 1, penalised: 1 })
    })
  }
})
