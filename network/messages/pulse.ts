/** Encodes the pulse, which a validator gossips during a rest and to end one (`node/consensus/idle/pulses.ts`). */
import * as ssz from '../../core/base/ssz/index.ts'
import { defineMessageCodec, type MessageCodec } from './codec.ts'

export interface Pulse {
  /** The author's index among the validators of the next block. */
  readonly validator: number
  /** The height of the author's last block. */
  readonly height: number
  /** The author asks for blocks up to this height. */
  readonly awakeUntil: number
  /** Grows with each pulse of the author. */
  readonly sequence: number
  readonly signature: Uint8Array
}

export const PULSE: MessageCodec<Pulse> = defineMessageCodec(
  'pulse',
  ssz.container({
    validator: ssz.UINT16,
    height: ssz.SAFE_UINT64,
    awakeUntil: ssz.SAFE_UINT64,
    sequence: ssz.SAFE_UINT64,
    signature: ssz.fixedBytes(64),
  }),
)
export const encodePulse: ssz.SszEncode<Pulse> = PULSE.encode
export const decodePulse: ssz.SszDecode<Pulse> = PULSE.decode
