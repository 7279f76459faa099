/** What crosses a TCP connection between two hosts, and in which order. */
import assert from 'node:assert/strict'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { Socket } from 'node:net'
import { FIRST_WINDOW_BYTES } from '../../../network/limits.ts'
import { eventually } from '../../support/contract/transport-suite.ts'
import { withWatchedPair } from '../../support/network/watched-pair.ts'

const MESSAGES = 300

function aMessage(number: number, bytes = 16): Uint8Array {
  const message = new Uint8Array(bytes)
  new DataView(message.buffer).setUint32(0, number)
  return message
}

describe('gossip over TCP', () => {
  it('does not answer each small message with a window update', () =>
    withWatchedPair(async ({ author, heard, toReader }) => {
      const [before, heardBefore] = [toReader.bytesRead, heard.length]
      for (let number = 0; number < MESSAGES; number++) {
        await author.publish('transactions', aMessage(number))
        await new Promise((resolve) => setImmediate(resolve))
      }
      await eventually('all are heard', () => heard.length - heardBefore >= MESSAGES)
      const returned = toReader.bytesRead - before
      // An update takes 30 bytes.
      assert.ok(returned < 10 * MESSAGES, `${returned} bytes came back`)
    }))

  it('gives the system each frame in one piece', async () => {
    const dialled: Socket[] = []
    const onSocket = (message: unknown): void => void dialled.push((message as { socket: Socket }).socket)
    subscribe('net.client.socket', onSocket)
    await withWatchedPair(async ({ author, toAuthor }) => {
      const socket = dialled.find(({ localPort }) => localPort === toAuthor.remotePort)!
      const writes: string[] = []
      for (const method of ['_write', '_writev'] as const) {
        const write = socket[method]!.bind(socket) as (...all: unknown[]) => void
        socket[method] = (...all: unknown[]) => {
          writes.push(method)
          write(...all)
        }
      }
      await author.publish('consensus', aMessage(1))
      assert.deepEqual(writes, ['_writev'])
    }).finally(() => unsubscribe('net.client.socket', onSocket))
  })

  it('lets a vote overtake the batches that wait for a slow connection', () =>
    withWatchedPair(async ({ author, heard, toAuthor }) => {
      const [batches, before] = [10, heard.length]
      toAuthor.pause()
      for (let number = 0; number < batches; number++)
        await author.publish('transactions', aMessage(number, FIRST_WINDOW_BYTES))
      await author.publish('consensus', aMessage(1))
      toAuthor.resume()
      const got = (): readonly string[] => heard.slice(before)
      await eventually('all are heard', () => got().filter((one) => one !== 'consensus').length === batches)
      const after = got().length - 1 - got().lastIndexOf('consensus')
      assert.ok(after >= batches - 1, `only ${after} of ${batches} batches came after the vote`)
    }))
})
