/**
 * What validators say on the chain to change who they are, read by code of its own. Source: "Governance" in
 * docs/specification/governance.md. What cannot be read throws `UnreadableBytes`.
 */
import { hex, PlainSszReader, sha256, UnreadableBytes, variableList } from './ssz.ts'
import { isSignatureOf } from './wire.ts'

/** First bytes of these transactions. */
export const MOTION = 13
export const APPROVAL = 14
export const ACCEPTANCE = 15

/** Keys, hexadecimal, of who gives up a seat and who takes one. */
export interface KeyedSeatChange {
  readonly leaving?: string
  readonly joining?: string
}

/** What is moved: from which height on, and which seats of validators change. */
export interface SeenMeasure {
  readonly from: number
  readonly seats: readonly KeyedSeatChange[]
}

/** Each with the key of its author, and whether the signature is that one's. */
export type SeenDecision = { readonly author: string; readonly isSigned: boolean } & (
  | {
      readonly kind: 'motion'
      readonly id: string
      readonly decisions: number
      readonly measure: SeenMeasure
    }
  | { readonly kind: 'approval'; readonly motion: string }
  | { readonly kind: 'acceptance'; readonly decided: number }
)

const UPGRADE = 1
const OFFICES = 2
const PARAMETERS = 3
const VALIDATOR = 0

/** A motion, an approval or an acceptance; undefined for other transactions. */
export function readDecision(transaction: Uint8Array, networkId: Uint8Array): SeenDecision | undefined {
  const kind = transaction[0]!
  if (![MOTION, APPROVAL, ACCEPTANCE].includes(kind)) return undefined
  const body = transaction.subarray(65)
  const tag = Buffer.from('psephos/transaction/1', 'ascii')
  const signed = Buffer.concat([tag, networkId, Buffer.of(kind), body])
  const reader = new PlainSszReader(body)
  const key = reader.bytes(32)
  const by = { author: hex(key), isSigned: isSignatureOf(key, signed, transaction.subarray(1, 65)) }
  if (kind === APPROVAL) return { ...by, kind: 'approval', motion: hex(reader.bytes(32)) }
  if (kind === ACCEPTANCE) return { ...by, kind: 'acceptance', decided: reader.uint64() }
  const decisions = reader.uint32()
  reader.offset()
  const id = hex(sha256(Buffer.from('psephos/transaction-id/1', 'ascii'), transaction))
  return { ...by, kind: 'motion', id, decisions, measure: readMeasure(reader.variable()[0]!) }
}

function readMeasure(bytes: Uint8Array): SeenMeasure {
  const reader = new PlainSszReader(bytes.subarray(1))
  switch (bytes[0]) {
    case UPGRADE:
      reader.uint16()
      return { from: reader.uint64(), seats: [] }
    case PARAMETERS:
      reader.offset()
      return { from: reader.uint64(), seats: [] }
    case OFFICES: {
      reader.offset()
      const from = reader.uint64()
      return { from, seats: variableList(reader.variable()[0]!).flatMap(readChange) }
    }
    default:
      throw new UnreadableBytes(`no kind of measure is numbered ${bytes[0]}`)
  }
}

/** Nothing where another office changes. */
function readChange(bytes: Uint8Array): readonly KeyedSeatChange[] {
  const reader = new PlainSszReader(bytes)
  const office = reader.uint8()
  reader.offset()
  reader.offset()
  const [leaving, joining] = reader.variable() as [Uint8Array, Uint8Array]
  const [holder] = variableList(joining)
  if (office !== VALIDATOR) return []
  return [
    {
      ...(leaving.length === 0 ? {} : { leaving: hex(leaving) }),
      ...(holder === undefined ? {} : { joining: keyOfHolder(holder) }),
    },
  ]
}

function keyOfHolder(bytes: Uint8Array): string {
  const reader = new PlainSszReader(bytes)
  reader.offset()
  return hex(reader.bytes(32))
}
