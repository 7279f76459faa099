/** Requests that hold a node's only thread. Time is counted here, so the machine's speed is no matter. */
import assert from 'node:assert/strict'
import { type OfferedTransaction, type Transport, withAnswerer } from '../../../network/index.ts'
import { shareThread } from '../../../network/thread.ts'
import { MIN_WAITING_TRANSACTIONS, SUBMISSION_LOOK_MS } from '../../../node/pool/limits.ts'
import { Submissions } from '../../../node/pool/submissions.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'

const loop = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))
const COST_MS = 20

/** A thread on which each piece of work is costly. `done` has the sender of each. */
function aThread() {
  const done: string[] = []
  const takeTurn = shareThread(
    () => false,
    () => done.length * COST_MS,
  )
  return { done, takeTurn }
}

/** A node whose answers to web visitors have so many costly chunks. */
function aSite(chunks: number) {
  const { done, takeTurn } = aThread()
  const { transport, answer } = withAnswerer({ takeTurn, handle: () => {} } as unknown as Transport)
  transport.handle('submit', async function* (from) {
    for (let i = 0; i < chunks; i++) yield Uint8Array.of(done.push(from))
  })
  const ask = async (from: string, signal = new AbortController().signal): Promise<void> => {
    for await (const _ of answer('submit', from, new Uint8Array(), signal));
  }
  return { done, ask }
}

describe('T32 a web visitor whose requests are costly', () => {
  for (const [requests, chunks] of [
    [64, 1],
    [1, 64],
  ] as const)
    it(`keeps neither timers nor a voter waiting for ${requests} answers of ${chunks} chunks`, async () => {
      const { done, ask } = aSite(chunks)
      const asking = [...Array.from({ length: requests }, () => ask('visitor')), ask('voter')]
      await loop()
      assert.ok(done.length <= 2, `${done.length} chunks before the event loop ran`)
      await Promise.all(asking)
      assert.equal(done.indexOf('voter'), 1)
    })

  it('takes turns also after it has waited for places in the pool', async () => {
    const { done, takeTurn } = aThread()
    const clock = createManualClock(0)
    const pool = {
      ballots: MIN_WAITING_TRANSACTIONS,
      verifying: 0,
      claimOf: () => ({ group: 'group', share: 'election' }),
      placesOf: () => 0,
      hasMinimum: () => false,
      addMany: async (_: readonly OfferedTransaction[], from: string | undefined) => {
        done.push(from!)
        return []
      },
    }
    const line = new Submissions({ clock, chain: { onCommit: () => {} }, pool, transport: { takeTurn } })
    const senders = [...Array<string>(64).fill('visitor'), 'voter']
    const taking = senders.map((from) => line.take([{ bytes: Uint8Array.of(1) }], from))
    pool.ballots = 0
    await clock.advance(SUBMISSION_LOOK_MS)
    await Promise.all(taking)
    assert.equal(done.indexOf('voter'), 1)
  })
})

describe('T32 a cancelled request', () => {
  it('is not executed, and others go on', async () => {
    const { done, ask } = aSite(1)
    const leaving = new AbortController()
    const cancelled = ask('visitor', leaving.signal)
    const other = ask('voter')
    leaving.abort()
    await assert.rejects(cancelled, { name: 'NetworkError' })
    await other
    assert.deepEqual(done, ['voter'])
  })

  it('can leave a line whose turn is running', async () => {
    const { takeTurn } = aThread()
    const leaving = new AbortController()
    const first = takeTurn('peer', 'requests', leaving.signal).then(() => leaving.abort())
    await assert.rejects(takeTurn('peer', 'requests', leaving.signal), { name: 'NetworkError' })
    await Promise.all([first, takeTurn('peer', 'requests')])
  })
})
