/**
 * Defines an election's *turnout*: the fields of its record that ballots change. A block that changes nothing
 * else stores only these, and not the whole record with its draft (state/image.ts).
 */
import { assert } from '../../base/assert.ts'
import { copyWith } from '../../base/copy-with.ts'
import { isSameValue } from '../../base/same-value.ts'
import * as ssz from '../../base/ssz/index.ts'
import { MAX_RECORD_BYTES } from '../limits.ts'
import { recordCodec } from '../schemas.ts'
import { ZERO_ROOT } from '../trees/merkle.ts'
import type { ElectionRecord } from '../types.ts'
import { RECORD_FIELDS } from './record.ts'

type TopLevelField =
  'board' | 'ballotsRoot' | 'ballots' | 'idsRoot' | 'countingRoot' | 'voted' | 'votedWeight' | 'tally'

export interface Turnout extends Pick<ElectionRecord, TopLevelField> {
  /** These are from the record's `safeguards` and `mixing`. They are zero if the record lacks that field. */
  readonly minute: number
  readonly minuteFrom: number
  readonly numbersRoot: Uint8Array
  /** Encoded only if the record has it, so that other turnouts keep the bytes of older releases. */
  readonly votersRoot?: Uint8Array
}

/** The first byte of a turnout without `votersRoot`: the offset of `board`. */
const SHORT_OFFSET = 164

type TurnoutCodec = Omit<ssz.SszCodec<Turnout>, 'root'>

export const turnoutCodec: TurnoutCodec = /* @__PURE__ */ createTurnoutCodec()

function createTurnoutCodec(): TurnoutCodec {
  const { board, ballotsRoot, ballots, idsRoot, countingRoot, voted, votedWeight, tally } = RECORD_FIELDS
  const fields: ssz.SszFields<Omit<Turnout, 'votersRoot'>> = {
    board,
    ballotsRoot,
    ballots,
    idsRoot,
    countingRoot,
    voted,
    votedWeight,
    tally,
    minute: ssz.UINT64,
    minuteFrom: ssz.UINT32,
    numbersRoot: ssz.BYTES32,
  }
  const short = recordCodec<Omit<Turnout, 'votersRoot'>>(MAX_RECORD_BYTES, fields)
  const long = recordCodec<Turnout>(MAX_RECORD_BYTES, {
    ...fields,
    votersRoot: ssz.BYTES32 as ssz.SszSchema<Uint8Array | undefined>,
  })
  return {
    encode: (turnout) => (turnout.votersRoot ? long : short).encode(turnout),
    decode: (bytes) => (bytes[0] === SHORT_OFFSET ? short : long).decode(bytes),
  }
}

/** Returns the turnout of an election that has opened. */
export function turnoutFieldsOf(record: ElectionRecord): Turnout {
  const {
    board,
    ballotsRoot,
    ballots,
    idsRoot,
    countingRoot,
    voted,
    votedWeight,
    tally,
    safeguards,
    mixing,
    votersRoot,
  } = record
  assert(board !== undefined && tally !== undefined, 'an open election has a board and a tally')
  const turnout = {
    board,
    ballotsRoot,
    ballots,
    idsRoot,
    countingRoot,
    voted,
    votedWeight,
    tally,
    minute: safeguards?.minute ?? 0,
    minuteFrom: safeguards?.minuteFrom ?? 0,
    numbersRoot: mixing?.numbersRoot ?? ZERO_ROOT,
  }
  return votersRoot === undefined ? turnout : copyWith<Turnout>(turnout, { votersRoot })
}

export function withTurnoutFields(
  record: ElectionRecord,
  { minute, minuteFrom, numbersRoot, ...topLevel }: Turnout,
): ElectionRecord {
  const { safeguards, mixing } = record
  const next: { -readonly [K in keyof ElectionRecord]: ElectionRecord[K] } = copyWith(record, topLevel)
  if (safeguards) next.safeguards = copyWith(safeguards, { minute, minuteFrom })
  if (mixing) next.mixing = copyWith(mixing, { numbersRoot })
  return next
}

/** Whether an open election has got ballots, and is otherwise the same. */
export function isOnlyTurnoutChanged(before: ElectionRecord, after: ElectionRecord): boolean {
  if (before.phase !== 'open' || after.ballots <= before.ballots) return false
  return isSameValue(withTurnoutFields(before, turnoutFieldsOf(after)), after)
}
