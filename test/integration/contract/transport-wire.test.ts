/** What crosses a TCP connection between two hosts, and in which order. */
import assert from 'node:assert/strict'
import { FIRST_WINDOW_BYTES } from '../../../network/limits.ts'
import { eventually } from '../../support/contract/transport-suite.ts'
import { withWatchedPair } from '../../support/network/watched-pair.ts'

function aMessage(number: number, bytes = 16): Uint8Array {
  const message = new Uint8Array(bytes)
  new DataView(message.buffer).setUint32(0, number)
  return message
}

describe('gossip over TCP', () => {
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
