/** Queries between the web server and the node, in real frames. */
import { strict as assert } from 'node:assert'
import type { HttpResponder } from '../../../network/http/responses.ts'
import { NetworkError } from '../../../network/network-error.ts'
import { PROTOCOL_LIMITS } from '../../../network/protocol-limits.ts'
import type { BridgeClient } from '../../../node/web/bridge.ts'
import { CROSSING_BYTES } from '../../../node/web-host/limits.ts'
import { aBridge, type TestBridge } from '../../support/node/bridge.ts'

/** Connects a node that answers like this with an asking server, and calls `use` with the server's side. */
async function across(
  answer: HttpResponder,
  use: (ask: BridgeClient['ask'], bridge: TestBridge) => Promise<void>,
): Promise<void> {
  const bridge = aBridge(answer)
  try {
    await use(bridge.ask, bridge)
  } finally {
    bridge.close()
  }
}

const { signal } = new AbortController()
const body = Uint8Array.of(1, 2)

describe('queries that cross to the node', () => {
  it('bring all chunks of any size, and the request as it was', async () => {
    const chunks = [0, 5, 300_000, 1].map((length) => new Uint8Array(length).fill(7))
    async function* answer(
      ...[protocol, from, request]: Parameters<HttpResponder>
    ): AsyncGenerator<Uint8Array> {
      assert.deepEqual([protocol, from, request], ['blocks', 'web-1', body])
      yield* chunks
    }
    await across(answer, async (ask) => {
      const buffer = Uint8Array.of(9, 1, 2, 9).subarray(1, 3)
      const found: Uint8Array[] = []
      for await (const chunk of ask('blocks', 'web-1', buffer, signal)) found.push(chunk)
      assert.deepEqual(found, chunks)
      assert.deepEqual(buffer, body, 'the caller keeps its bytes')
    })
  })

  it('take from the node no more than the reader takes, and end when the reader leaves', async () => {
    let taken = 0
    let stopped: (() => void) | undefined
    const hasStopped = new Promise<void>((resolve) => {
      stopped = resolve
    })
    async function* answer(): AsyncGenerator<Uint8Array> {
      try {
        for (;;) {
          taken += 1024
          yield new Uint8Array(1024)
        }
      } finally {
        stopped?.()
      }
    }
    await across(answer, async (ask) => {
      let read = 0
      for await (const chunk of ask('archive', 'web-1', body, signal)) {
        read += chunk.length
        assert.ok(taken <= read + CROSSING_BYTES)
        if (read > 3 * CROSSING_BYTES) break
      }
      await hasStopped
    })
  })

  it('end on the node when the server ends', async () => {
    let end = (): void => undefined
    const ended = new Promise<void>((resolve) => {
      end = resolve
    })
    async function* answer(): AsyncGenerator<Uint8Array> {
      try {
        for (;;) yield new Uint8Array(CROSSING_BYTES)
      } finally {
        end()
      }
    }
    await across(answer, async (ask, { close }) => {
      await ask('archive', 'web-1', body, signal)[Symbol.asyncIterator]().next()
      close()
      await ended
    })
  })

  it('cross together if voters ask while a batch is under way', async () => {
    async function* answer(...[, , request]: Parameters<HttpResponder>): AsyncGenerator<Uint8Array> {
      yield request
    }
    await across(answer, async (_, { askWhole, batches }) => {
      const requests = Array.from({ length: 50 }, (_, i) => Uint8Array.of(i))
      const answers = await Promise.all(requests.map((one) => askWhole('voter', 'web-1', one).answer))
      assert.deepEqual(
        answers,
        requests.map((one) => ({ chunks: [one] })),
      )
      assert.equal(batches.length, 1)
    })
  })

  for (const [why, length] of [
    ['the client leaves', 1],
    ['the answer passes its limit', CROSSING_BYTES],
  ] as const)
    it(`end on the node if they are kept in memory and ${why}`, async () => {
      let end = (): void => undefined
      const ended = new Promise<void>((resolve) => (end = resolve))
      async function* answer(...[, , , left]: Parameters<HttpResponder>): AsyncGenerator<Uint8Array> {
        left.addEventListener('abort', end)
        while (length > 1) yield new Uint8Array(length)
        await ended
      }
      await across(answer, async (_, { askWhole }) => {
        const asked = askWhole('voter', 'web-1', body)
        if (length === 1) asked.cancel()
        const { chunks, error } = await asked.answer
        assert.ok(error !== undefined || chunks.length === PROTOCOL_LIMITS.voter.chunks + 1)
        await ended
      })
    })

  it('tell the reason of a refusal, and nothing of a failure', async () => {
    const refusal: HttpResponder = () => {
      throw new NetworkError('refused', 'there is no block yet')
    }
    const read = async (ask: BridgeClient['ask']): Promise<void> => {
      for await (const _ of ask('summary', 'web-1', body, signal)) assert.fail('an answer')
    }
    await across(refusal, async (ask, { failures }) => {
      await assert.rejects(read(ask), {
        name: 'NetworkError',
        code: 'refused',
        message: 'there is no block yet',
      })
      assert.deepEqual(failures, [])
    })
    const failing: HttpResponder = () => {
      throw new Error('secret')
    }
    await across(failing, async (ask, { failures }) => {
      await assert.rejects(read(ask), { name: 'Error', message: 'the node failed to answer' })
      assert.equal(String(failures[0]), 'Error: secret')
    })
  })
})
