/**
 * Defines the records that the runner writes to the WAL. Each record holds one input to the consensus
 * core. The first record about a block also holds the block's bytes or `IN_STORE`, so that a prepared block
 * survives a crash.
 */
import type { ValueOf } from '@chainsafe/ssz'
import { BooleanType, ByteListType, ContainerType, OptionalType, UintNumberType } from '@chainsafe/ssz'
import { decodeMessage, encodeMessage } from '../../../consensus/message.ts'
import type { AuthenticMessage, Input } from '../../../consensus/types.ts'
import { equalBytes, fromHex, toHex, utf8 } from '../../../core/base/bytes.ts'
import { present } from '../../../core/base/present.ts'
import { type CodedError, ok, type Result, refuse } from '../../../core/base/result.ts'
import { codec } from '../../../core/base/ssz/codec.ts'
import { MAX_WAL_RECORD_BYTES } from '../../../storage/limits.ts'
import type { WriteAheadLog } from '../../../storage/types.ts'

/** An input of the consensus core, with the encoded block if no earlier record contains that block. */
export interface WalRecord {
  readonly input: Input
  readonly block?: Uint8Array | undefined
}

/** Stands for the bytes of a block that the chain store has as its candidate. */
export const IN_STORE: Uint8Array = new Uint8Array(0)

/**
 * A marker that `repair/` writes as the first WAL record of a height. It means that this validator must
 * not vote at the height, because the record of what it signed there was lost. No encoded input has these
 * bytes.
 */
export const SILENCE: Uint8Array = utf8('psephos/silent-height/1')

export function hasVotingBar(records: readonly Uint8Array[]): boolean {
  const [first] = records
  return first !== undefined && equalBytes(first, SILENCE)
}

/** Whether a WAL keeps its validator from voting on the block after this height. */
export function isVotingBarred(wal: Pick<WriteAheadLog, 'height' | 'records'>, height: number): boolean {
  return wal.height() + (hasVotingBar(wal.records()) ? 1 : 0) > height + 1
}

/**
 * The kinds of input that the WAL stores. `lateMessage` is a message with `isLate` set [R23]. Releases
 * from before rule R23 treat a `lateMessage` record as damaged, but can read all other records.
 */
const INPUTS = ['work', 'message', 'blockBuilt', 'blockChecked', 'timeout', 'lateMessage'] as const
const RECORD = new ContainerType({
  input: new UintNumberType(1),
  round: new UintNumberType(8),
  blockId: new ByteListType(32),
  isValid: new BooleanType(),
  message: new ByteListType(MAX_WAL_RECORD_BYTES),
  block: new OptionalType(new ByteListType(MAX_WAL_RECORD_BYTES)),
})
const RECORDS = codec<typeof RECORD>(RECORD, MAX_WAL_RECORD_BYTES)

export function encodeWalRecord({ input, block }: WalRecord): Uint8Array {
  const blockId = 'blockId' in input ? fromHex(input.blockId, 32) : undefined
  return RECORDS.encode({
    input: INPUTS.indexOf(input.type === 'message' && input.isLate ? 'lateMessage' : input.type),
    round: 'round' in input ? input.round : 0,
    blockId: blockId ?? new Uint8Array(0),
    isValid: input.type === 'blockChecked' && input.isValid,
    message: input.type === 'message' ? encodeMessage(input.message) : new Uint8Array(0),
    block: block ?? null,
  })
}

/**
 * Decodes a record. Does not verify a message's signatures again: the message was authenticated before it was
 * written, and the WAL has checksums.
 */
export function decodeWalRecord(bytes: Uint8Array): Result<WalRecord, CodedError<'malformed'>> {
  const decoded = RECORDS.decode(bytes)
  if (!decoded.ok) return decoded

  const { block } = decoded.value
  const input = walRecordToInput(decoded.value)
  const record = input && present({ input, block: block ?? undefined })
  const isCanonical = record !== undefined && equalBytes(encodeWalRecord(record), bytes)
  return isCanonical ? ok(record) : refuse('malformed', 'not the encoding of a journal record')
}

function walRecordToInput(record: ValueOf<typeof RECORD>): Input | undefined {
  const { round, isValid } = record
  const blockId = record.blockId.length === 32 ? toHex(record.blockId) : undefined
  const type = INPUTS[record.input]
  if (type === 'work') return { type }
  if (type === 'timeout') return { type, round }
  if (type === 'blockBuilt') return blockId === undefined ? undefined : { type, round, blockId }
  if (type === 'blockChecked') return blockId === undefined ? undefined : { type, isValid, blockId }

  const message = decodeMessage(record.message)
  if (type === undefined || !message.ok) return undefined
  const input: Input = { type: 'message', message: message.value as AuthenticMessage }
  return type === 'lateMessage' ? { ...input, isLate: true } : input
}
