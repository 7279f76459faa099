/** What arrives on a stream: frames with their prefixes, requests, answers chunk by chunk. */
import { encode } from 'it-length-prefixed'
import { concat } from '../../../../core/base/bytes.ts'
import { NetworkError } from '../../../../network/network-error.ts'
import type { ProtocolLimits } from '../../../../network/protocol-limits.ts'
import { encodeMultistreamProposal } from '../../../../network/rpc/early-streams.ts'
import { handleRequest, sendRequest } from '../../../../network/rpc/request-response.ts'
import { incomingStream } from '../incoming-stream.ts'
import { declaredLater } from '../target.ts'
import type { FuzzTarget } from '../types.ts'

/** Those of no protocol: small enough that inputs reach each of them. */
const LIMITS: ProtocolLimits = {
  requestBytes: 64,
  chunkBytes: 64,
  chunks: 4,
  responseBytes: 150,
  isList: false,
  idleMs: 5000,
  streams: 1,
  streamsPerPeer: 1,
}

const PROTOCOL = '/fuzz/1'

/** Both directions of request and response. */
export function streams(): readonly FuzzTarget[] {
  const bytes = (length: number): Uint8Array => new Uint8Array(length).fill(7)
  const chunk = (length: number): Uint8Array => concat(Uint8Array.of(0), bytes(length))
  const end = Uint8Array.of(1)
  return [
    {
      name: 'answer on a stream',
      covers: [
        'network/rpc/request-response.ts sendRequest',
        'network/rpc/response-frames.ts readResponse',
        'network/rpc/early-streams.ts consumeMultistreamReply',
      ],
      form: 'bytes',
      samples: [[end], [chunk(20), end], [chunk(64), chunk(0), chunk(64), end]].map((frames) =>
        framed(...encodeMultistreamProposal(PROTOCOL), ...frames),
      ),
      take: (input) =>
        declaredLater(NetworkError, async () => {
          const open = async (): Promise<ReturnType<typeof arriving>> => arriving(input)
          for await (const { length } of honestly(sendRequest('fuzz', PROTOCOL, open, bytes(3), LIMITS)))
            if (length > LIMITS.chunkBytes) throw new Error('a chunk above its limit')
          return undefined
        }),
    },
    {
      name: 'request on a stream',
      covers: ['network/rpc/request-response.ts handleRequest'],
      form: 'bytes',
      samples: [framed(bytes(0)), framed(bytes(64))],
      take: async (input) => {
        let requestBytes: number | undefined
        let why = 'nothing was asked'
        await handleRequest(arriving(input), {
          from: 'peer',
          limits: LIMITS,
          signal: new AbortController().signal,
          handler: async function* (_from, request) {
            requestBytes = request.length
            yield bytes(5)
          },
          onFailure: (error) => {
            throw error
          },
          onBroken: ({ message }) => {
            why = message
          },
        })
        if (requestBytes === undefined) return { isTaken: false, why }
        if (requestBytes > LIMITS.requestBytes) throw new Error('a request above its limit')
        return { isTaken: true }
      },
    },
  ]
}

/** Frames with their prefixes, as they travel. */
function framed(...frames: readonly Uint8Array[]): Uint8Array {
  return concat(...frames.map((frame) => encode.single(frame).subarray()))
}

/** In many small pieces, so that prefixes and frames are cut anywhere. */
function arriving(input: Uint8Array): ReturnType<typeof incomingStream> {
  return incomingStream(input, Math.max(7, Math.ceil(input.length / 64)))
}

/**
 * The stream of this test may end early, but it never fails: if a peer is said to be unreachable because of
 * another error, that one is ours.
 */
async function* honestly<T>(source: AsyncIterable<T>): AsyncGenerator<T> {
  try {
    yield* source
  } catch (error) {
    if (error instanceof NetworkError && error.code === 'unreachable' && error.cause !== undefined)
      throw new Error('not an error of a peer', { cause: error.cause })
    throw error
  }
}
