/**
 * Streams on which a request leaves at once, together with the name of its protocol. Otherwise a host first
 * waits until the peer agrees to the protocol, which costs one more round trip for each request. libp2p has
 * the option `negotiateFully: false` for this, but version 3.5.2 ignores it unless patched
 * (`patches/muxer.ts`).
 *
 * Such a stream begins with the lines of multistream-select
 * (https://github.com/multiformats/multistream-select), each after its length like a frame of a request: the
 * version, then the protocol. The peer answers with the same lines, or with `na` if it does not speak the
 * protocol. Then its answer follows.
 */
import type { NewStreamOptions } from '@libp2p/interface'
import { fromUtf8, utf8 } from '../../core/base/index.ts'
import { NetworkError } from '../types.ts'

const VERSION = '/multistream/1.0.0'

/** Asks libp2p for a stream that begins with {@link choiceOf}. */
export const EARLY: Pick<NewStreamOptions, 'negotiateFully'> = { negotiateFully: false }

/** Returns the frames with which an early stream begins. */
export function choiceOf(protocol: string): readonly Uint8Array[] {
  return [VERSION, protocol].map((line) => utf8(`${line}\n`))
}

/**
 * Yields the frames after the peer's agreement, and calls `onAgreed` before them. Throws a NetworkError if
 * the peer does not agree.
 */
export async function* afterAgreement(
  frames: AsyncIterable<Uint8Array>,
  protocol: string,
  what: string,
  onAgreed: () => Promise<void>,
): AsyncGenerator<Uint8Array> {
  const expected = [VERSION, protocol]
  for await (const frame of frames) {
    const next = expected.shift()
    if (next === undefined) yield frame
    else if (fromUtf8(frame) !== `${next}\n`)
      throw new NetworkError('refused', `${what}: the peer does not speak this protocol`)
    else if (expected.length === 0) await onAgreed()
  }
  if (expected.length > 0) throw new NetworkError('unreachable', `${what}: the connection failed`)
}
