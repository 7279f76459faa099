import assert from 'node:assert/strict'
import { createDeadline } from '../../../network/deadline.ts'
import { createValidationQueue } from '../../../network/gossip/validation-queue.ts'
import { MAX_CONNECTIONS } from '../../../network/limits.ts'
import { TOPIC_LIMITS, type TopicLimits } from '../../../network/topic-limits.ts'
import type { Topic, ValidationResult } from '../../../network/types.ts'

const LIMITS: TopicLimits = { payloadBytes: 10, messages: 4, queuedBytes: 35, concurrency: 2 }
const bytes = (length: number): Uint8Array => new Uint8Array(length)
const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))
const atOnce = async (): Promise<void> => undefined

/** A queue whose subscriber answers when told to. */
function aQueue(limits: Partial<TopicLimits> = {}) {
  const asked: { readonly from: string; readonly answer: (verdict: ValidationResult) => void }[] = []
  const overflows: string[] = []
  const queue = createValidationQueue(
    (from) => new Promise((answer) => asked.push({ from, answer })),
    { ...LIMITS, ...limits },
    (from) => overflows.push(from),
    createDeadline,
    () => false,
    atOnce,
  )
  return { asked, overflows, judge: queue.validate }
}

describe('the queue in front of a subscriber', () => {
  it('asks for the validation result, in order, so many at a time', async () => {
    const { asked, judge } = aQueue()
    const verdicts = ['a', 'b', 'c'].map((from) => judge(from, bytes(1)))
    await turn()
    assert.deepEqual(
      asked.map(({ from }) => from),
      ['a', 'b'],
    )
    asked[1]!.answer('reject')
    assert.equal(await verdicts[1], 'reject')
    await turn()
    assert.deepEqual(
      asked.map(({ from }) => from),
      ['a', 'b', 'c'],
    )
    asked[0]!.answer('accept')
    asked[2]!.answer('ignore')
    assert.deepEqual(await Promise.all(verdicts), ['accept', 'reject', 'ignore'])
  })

  it('T32 rejects a payload over its limit without asking', async () => {
    const { asked, judge } = aQueue()
    judge('a', bytes(LIMITS.payloadBytes))
    await turn()
    assert.equal(asked.length, 1)
    assert.equal(await judge('b', bytes(LIMITS.payloadBytes + 1)), 'reject')
    assert.equal(asked.length, 1)
  })

  it('T32 ignores what comes when it is full, and takes more when there is room', async () => {
    const { asked, overflows, judge } = aQueue()
    const waiting = ['a', 'b', 'c', 'd'].map((from) => judge(from, bytes(1)))
    assert.equal(await judge('e', bytes(1)), 'ignore')
    assert.deepEqual(overflows, ['e'])
    await turn()
    asked[0]!.answer('accept')
    await waiting[0]
    judge('e', bytes(1))
    await turn()
    assert.deepEqual(overflows, ['e'])
  })

  it('T32 counts bytes as well as messages', async () => {
    const { overflows, judge } = aQueue()
    for (const from of ['a', 'b', 'c']) judge(from, bytes(10))
    judge('d', bytes(5))
    assert.deepEqual(overflows, [])
    const { overflows: others, judge: judgeOther } = aQueue()
    for (const from of ['a', 'b', 'c']) judgeOther(from, bytes(10))
    assert.equal(await judgeOther('d', bytes(10)), 'ignore')
    assert.deepEqual(others, ['d'])
  })

  it('T32 gives one peer half of its places', async () => {
    const { overflows, judge } = aQueue()
    judge('a', bytes(1))
    judge('a', bytes(1))
    assert.equal(await judge('a', bytes(1)), 'ignore')
    judge('b', bytes(1))
    assert.deepEqual(overflows, ['a'])
  })

  it('ignores when the subscriber throws, at once or later', async () => {
    const failing = createValidationQueue(
      () => {
        throw new Error('planted')
      },
      LIMITS,
      () => undefined,
      createDeadline,
      () => false,
      atOnce,
    )
    const rejecting = createValidationQueue(
      () => Promise.reject(new Error('planted')),
      LIMITS,
      () => undefined,
      createDeadline,
      () => false,
      atOnce,
    )
    for (let i = 0; i < 3 * LIMITS.messages; i++) {
      assert.equal(await failing.validate('a', bytes(1)), 'ignore')
      assert.equal(await rejecting.validate('a', bytes(1)), 'ignore')
    }
  })
})

describe('T32 a queue whose places some peers hold', () => {
  const STRANGERS = Array.from({ length: MAX_CONNECTIONS }, (_, i) => `stranger ${i}`)
  const isPersistent = (peer: string): boolean => peer.endsWith('validator')

  /** A queue whose subscriber accepts the honest validator's messages at once, and holds all others. */
  function aHeldQueue(topic: Topic) {
    const asked: string[] = []
    const held: (() => void)[] = []
    const dropped: string[] = []
    const { validate: judge } = createValidationQueue(
      async (from) => {
        asked.push(from)
        if (from !== 'honest validator') await new Promise<void>((resolve) => held.push(resolve))
        return 'accept'
      },
      TOPIC_LIMITS[topic],
      (from) => dropped.push(from),
      () => ({ signal: new AbortController().signal, stop: () => undefined }) as never,
      isPersistent,
      atOnce,
    )
    return { judge, asked, held, dropped }
  }

  for (const topic of ['consensus', 'blocks', 'transactions'] as const)
    for (const size of [1, TOPIC_LIMITS[topic].payloadBytes])
      it(`takes a validator's ${topic} beside messages of ${size} bytes`, async () => {
        // A handler holds the largest consensus messages only within the limits of the assembly.
        const { judge, asked } = aHeldQueue(topic)
        const first = topic === 'consensus' ? new Uint8Array(1) : new Uint8Array(size)
        for (const from of STRANGERS) void judge(from, first)
        const payload = new Uint8Array(size)
        for (let i = 0; i < 9; i++) for (const from of STRANGERS) void judge(from, payload)
        for (let i = 0; i < 3000; i++) void judge('faulty validator', payload)
        const votes = [1, 2, 3].map(() => judge('honest validator', payload))
        await turn()
        assert.equal(asked.filter((from) => from === 'honest validator').length, 3)
        assert.deepEqual(await Promise.all(votes), ['accept', 'accept', 'accept'])
      })

  it('gives turns to a peer that comes later', async () => {
    const { judge, asked, held } = aHeldQueue('transactions')
    for (let i = 0; i < 500; i++) void judge('stranger', new Uint8Array(1))
    await turn()
    void judge('observer', new Uint8Array(1))
    for (const letGo of held.slice(0, 2)) letGo()
    await turn()
    assert.ok(asked.includes('observer'))
  })

  it('gives each peer at most half of its bytes', () => {
    const { judge, dropped } = aHeldQueue('blocks')
    const payload = new Uint8Array(TOPIC_LIMITS.blocks.queuedBytes / 16)
    for (let i = 0; i < 9; i++) void judge('stranger', payload)
    assert.deepEqual(dropped, ['stranger'])
  })
})
