/**
 * Implements *early streams*, which send a request immediately, together with the name of its protocol. On a
 * normal stream, the host first waits for the peer to agree to the protocol, which costs an extra round trip
 * per request. libp2p has the option `negotiateFully: false` to skip that wait, but version 3.5.2 ignores it
 * unless patched (`patches/muxer.ts`).
 *
 * An early stream begins with two lines of multistream-select
 * (https://github.com/multiformats/multistream-select): first the version, then the protocol. Each line has a
 * length prefix, just like a request frame. The peer replies with the same lines, or with `na` if it does not
 * speak the protocol. The response to the request follows these lines.
 */
import type { NewStreamOptions } from '@libp2p/interface'
import { fromUtf8, utf8 } from '../../core/base/bytes.ts'
import { NetworkError } from '../network-error.ts'

const VERSION = '/multistream/1.0.0'

/**
 * The option that makes libp2p skip the protocol negotiation. The caller must begin the stream with the
 * frames of {@link encodeMultistreamProposal}.
 */
export const EARLY: Pick<NewStreamOptions, 'negotiateFully'> = { negotiateFully: false }

/** Returns the frames with which an early stream begins. */
export function encodeMultistreamProposal(protocol: string): readonly Uint8Array[] {
  return [VERSION, protocol].map((line) => utf8(`${line}\n`))
}

/**
 * Reads the peer's agreement to the protocol, calls `onAgreed`, and then yields the remaining frames. Throws
 * a NetworkError if the peer does not agree.
 */
export async function* consumeMultistreamReply(
  frames: AsyncIterable<Uint8Array>,
  protocol: string,
  what: string,
  onAgreed: () => Promise<void>,
): AsyncGenerator<Uint8Array> {
  const expected = [VERSION, protocol]
  for await (const frame of frames) {
    const line = expected.shift()
    if (line === undefined) yield frame
    else if (fromUtf8(frame) !== `${line}\n`)
      throw new NetworkError(
        'refused',
        `${what}: the peer does not speak this protocol`,
        undefined,
        'unsupported',
      )
    else if (expected.length === 0) await onAgreed()
  }
  if (expected.length > 0) throw new NetworkError('unreachable', `${what}: the connection failed`)
}
