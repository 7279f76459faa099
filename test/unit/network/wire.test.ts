/** The limits on chunks, frames and turns of one connection. All nodes are local. */
import assert from 'node:assert/strict'
import type { Connection, MessageStream, Stream } from '@libp2p/interface'
import { multiaddr } from '@multiformats/multiaddr'
import { decode, encode } from 'it-length-prefixed'
import { Uint8ArrayList } from 'uint8arraylist'
import { STREAM_WINDOW_BYTES } from '../../../network/limits.ts'
import { paceConnection, pacerOf } from '../../../network/patches/connection-pacing.ts'
import { receiveBytes } from '../../../network/rpc/stream-bytes.ts'
import { CONNECTIONS_PER_SLICE, SLICE_WORK } from '../../../network/wire-limits.ts'
import { eventually } from '../../support/contract/transport-suite.ts'
import { LOOPBACK, localNodes } from '../../support/network/local-nodes.ts'

const [DATA, WINDOW, PING] = [0, 1, 2]
const SYN = 1

type Inside = Connection & {
  readonly maConn: { readonly socket: { cork(): void }; send(bytes: Uint8Array): void }
  readonly muxer: {
    readonly maConn: MessageStream
    send(bytes: Uint8Array): void
    handleFrame(f: object): void
  }
}

function header(type: number, flag: number, stream: number, length: number): Buffer {
  const bytes = Buffer.of(0, type, 0, flag, ...new Uint8Array(8))
  bytes.writeUInt32BE(stream, 4)
  bytes.writeUInt32BE(length, 8)
  return bytes
}
const repeated = (bytes: Uint8Array, times: number): Buffer => Buffer.alloc(bytes.length * times, bytes)
const idOf = (stream: Stream): number => Number(stream.id)

describe('a peer that sends small or empty frames', () => {
  const start = localNodes()

  /** Connects a peer to our node. Yields both ends, and the streams of the protocol `/test`. */
  async function connect(suffix = ''): Promise<{ ours: Inside; theirs: Inside; streams: Stream[] }> {
    const { libp2p: node } = await start({ listen: [`${LOOPBACK}${suffix}`] })
    const { libp2p: peer } = await start()
    const streams: Stream[] = []
    await node.handle('/test', (stream) => void streams.push(stream))
    const theirs = (await peer.dial(node.getMultiaddrs())) as Inside
    await eventually('the connection', () => node.getConnections().length === 1)
    return { ours: node.getConnections()[0] as Inside, theirs, streams }
  }

  it('fills few chunks with a message in frames of one byte, and the message arrives', async () => {
    const { theirs, streams } = await connect()
    const id = idOf(await theirs.newStream('/test'))
    await eventually('the stream', () => streams.length === 1)
    const message = Uint8Array.from({ length: 10_000 }, (_, at) => at % 251)
    const frames = [...encode.single(message).subarray()].map((byte) => [...header(DATA, 0, id, 1), byte])
    theirs.muxer.send(Uint8Array.from(frames.flat()))
    const { value } = await decode(receiveBytes(streams[0]!, new AbortController().signal)).next()
    const pieces = [...(value as Uint8ArrayList)]
    assert.deepEqual(Buffer.concat(pieces), Buffer.from(message))
    assert.ok(pieces.length < 30, `${pieces.length} pieces`)
    assert.ok(pieces.reduce((sum, piece) => sum + piece.buffer.byteLength, 0) < 3 * message.length)
  })

  it('leaves few chunks in a list, whatever their sizes', async () => {
    await connect()
    for (const sizes of [[0], [1], [1, 0, 3], [1, 65_536], [65_535, 4000, 1000, 300, 100, 30, 10, 3, 1, 0]]) {
      const length = Math.max(...sizes) > 3 ? 200 : 5000
      const sent = Array.from({ length }, (_, at) => new Uint8Array(sizes[at % sizes.length]!).fill(at))
      const list = new Uint8ArrayList()
      for (const piece of sent) list.append(piece)
      assert.ok(Buffer.concat([...list]).equals(Buffer.concat(sent)))
      assert.ok([...list].length < 30 + list.byteLength / 4096, `sizes ${sizes}`)
      assert.ok([...list].every((piece) => piece.length <= 65_536))
    }
  })

  for (const suffix of ['', '/ws'])
    it(`gets about a thousand frames handled in a turn, and loses none (tcp${suffix})`, async () => {
      const { ours, theirs } = await connect(suffix)
      const handle = ours.muxer.handleFrame.bind(ours.muxer)
      let [all, inTurn, most] = [0, 0, 0]
      ours.muxer.handleFrame = (frame) => {
        all += 1
        if (inTurn === 0) setImmediate(() => (inTurn = 0))
        most = Math.max(most, ++inTurn)
        handle(frame)
      }
      theirs.muxer.send(repeated(header(WINDOW, 0, 99, 0), 20_000))
      await eventually('all frames', () => all >= 20_000)
      assert.ok(most <= 2048, `${most} frames in one turn`)
      assert.equal(ours.status, 'open')
    })

  const CUT: Readonly<Record<string, (ends: { ours: Inside; theirs: Inside }) => void | Promise<void>>> = {
    'at the header of a frame that is larger than any window': ({ theirs }) =>
      theirs.muxer.send(header(DATA, 0, 1, STREAM_WINDOW_BYTES + 1)),
    'for an empty encrypted frame': async ({ theirs }) => {
      await theirs.newStream('/test')
      theirs.maConn.send(new Uint8Array(2))
    },
    'if it sends pings and takes no replies': ({ ours, theirs }) => {
      // To our node, a corked socket looks like one whose peer does not read.
      ours.maConn.socket.cork()
      theirs.muxer.send(repeated(header(PING, SYN, 0, 1), 40_000))
    },
  }
  for (const [when, send] of Object.entries(CUT))
    it(`is cut ${when}`, async () => {
      const ends = await connect()
      await send(ends)
      await eventually('the cut', () => ends.ours.status !== 'open')
    })

  it('loses a stream on which it proposes protocols without end', async () => {
    const { theirs } = await connect()
    const stream = await theirs.newStream('/test', { negotiateFully: false })
    let replies = 0
    stream.addEventListener('message', () => replies++)
    stream.send(encode.single(Buffer.from('/multistream/1.0.0\n')))
    stream.send(repeated(encode.single(Buffer.from('ls\n')).subarray(), 100))
    await eventually('the end of the replies', () => stream.status !== 'open' || replies >= 100)
    assert.ok(replies <= 8, `${replies} replies`)
  })
})

describe('a host with busy connections', () => {
  it('delays a busy connection of another host by one turn, however many it has', async () => {
    const resumed: string[] = []
    const hosts = [...new Array<string>(10 * CONNECTIONS_PER_SLICE).fill('192.0.2.1'), '192.0.2.2']
    for (const host of hosts) {
      const connection = {
        remoteAddr: multiaddr(`/ip4/${host}/tcp/1`),
        readBuffer: new Uint8ArrayList(),
        socket: { pause: () => undefined, resume: () => resumed.push(host) },
        onData: () => undefined,
        send: () => true,
      }
      pacerOf(paceConnection(connection as unknown as MessageStream & typeof connection)).spend(SLICE_WORK)
    }
    await eventually('all turns', () => resumed.length === hosts.length)
    assert.equal(resumed.indexOf('192.0.2.2'), 1)
  })
})
