/**
 * Validates, compares and encodes the statements that validators sign.
 *
 * Validators sign the canonical bytes that `statementBytes` returns. Unlike the wire format, these bytes
 * include a domain tag and the network id, so a signature is invalid in any other network or for any other
 * purpose. Any field that a statement's kind does not use must be zero, so that each statement has only one
 * encoding.
 */
import { assert } from '../core/base/assert.ts'
import { fromHex, toHex, utf8 } from '../core/base/bytes.ts'
import * as ssz from '../core/base/ssz/index.ts'
import { MAX_HEIGHT, MAX_ROUND } from './limits.ts'
import type { BlockId, Statement, StatementKind } from './types.ts'

/** The domain tag for signed statements, padded with zeros to 32 bytes. Its last part is a version number. */
export const STATEMENT_DOMAIN: string = 'psephos/consensus/statement/1'

interface AllFields {
  readonly kind: StatementKind
  readonly height: number
  readonly round: number
  /** The block that the vote is for. In a round change: the prepared block, or zero if there is none. */
  readonly blockId: Uint8Array
  readonly isPrepared: boolean
  readonly preparedRound: number
}

const FIELDS: ssz.SszFields<AllFields> = {
  kind: ssz.oneOf('kind of statement', ['proposal', 'prepare', 'commit', 'roundChange'], 1),
  height: ssz.UINT64,
  round: ssz.UINT32,
  blockId: ssz.BYTES32,
  isPrepared: ssz.BOOLEAN,
  preparedRound: ssz.UINT32,
}

export const STATEMENT: ssz.SszSchema<Statement> = ssz.converted(
  ssz.container<AllFields>(FIELDS),
  statementToSszFields,
  statementFromSszFields,
)

export const STATEMENT_BYTES = 50

const wire: ssz.SszCodec<Statement> = ssz.codecOf(STATEMENT, STATEMENT_BYTES)

export const encodeStatement: ssz.SszEncode<Statement> = wire.encode
export const decodeStatement: ssz.SszDecode<Statement> = wire.decode

const signedForm = ssz.codecOf(
  ssz.container<AllFields & { readonly domain: Uint8Array; readonly networkId: Uint8Array }>({
    domain: ssz.BYTES32,
    networkId: ssz.BYTES32,
    ...FIELDS,
  }),
  64 + STATEMENT_BYTES,
)
const NO_BLOCK = new Uint8Array(32)
const domain = new Uint8Array(32)
domain.set(utf8(STATEMENT_DOMAIN))

/**
 * Returns the canonical bytes to sign: domain tag, network id (32 bytes), statement. The statement must be
 * well-formed.
 */
export function statementBytes(networkId: Uint8Array, statement: Statement): Uint8Array {
  assert(networkId.length === 32, 'a network id has 32 bytes')
  return signedForm.encode({ domain, networkId, ...statementToSszFields(statement) })
}

export function isBlockId(text: BlockId): boolean {
  return fromHex(text, 32) !== undefined
}

export function blockIdBytes(id: BlockId): Uint8Array {
  const bytes = fromHex(id, 32)
  assert(bytes !== undefined, 'a block id is 32 bytes of hexadecimal')
  return bytes
}

export function findStatementFormError(statement: Statement): string | undefined {
  const { height, round } = statement
  if (!isIntegerInRange(height, 0, MAX_HEIGHT)) return 'the height is out of range'
  if (!isIntegerInRange(round, 0, MAX_ROUND)) return 'the round is out of range'
  if (statement.kind !== 'roundChange') {
    return isBlockId(statement.blockId) ? undefined : 'the block id is not 32 bytes of hexadecimal'
  }

  if (round === 0) return 'no validator changes to round 0'
  const { prepared } = statement
  if (prepared === undefined) return undefined
  if (!isBlockId(prepared.blockId)) return 'the prepared block id is not 32 bytes of hexadecimal'
  return isIntegerInRange(prepared.round, 0, round - 1)
    ? undefined
    : 'the prepared round is not below the new one'
}

export function isIntegerInRange(value: number, lowest: number, highest: number): boolean {
  return Number.isSafeInteger(value) && value >= lowest && value <= highest
}

export function isSameStatement(a: Statement, b: Statement): boolean {
  if (a.height !== b.height || a.round !== b.round) return false
  if (a.kind !== 'roundChange') return b.kind === a.kind && a.blockId === b.blockId
  return (
    b.kind === 'roundChange' &&
    a.prepared?.round === b.prepared?.round &&
    a.prepared?.blockId === b.prepared?.blockId
  )
}

function statementToSszFields(statement: Statement): AllFields {
  assert(findStatementFormError(statement) === undefined, 'only a well-formed statement is encoded')
  const { kind, height, round } = statement
  const prepared = kind === 'roundChange' ? statement.prepared : undefined
  const blockId = kind === 'roundChange' ? prepared?.blockId : statement.blockId
  return {
    kind,
    height,
    round,
    blockId: blockId === undefined ? NO_BLOCK : blockIdBytes(blockId),
    isPrepared: prepared !== undefined,
    preparedRound: prepared?.round ?? 0,
  }
}

function statementFromSszFields(fields: AllFields): Statement {
  const { kind, height, round, isPrepared, preparedRound } = fields
  const blockId = toHex(fields.blockId)
  if (isPrepared && kind !== 'roundChange')
    throw new ssz.SszDecodeError(`a ${kind} carries no prepared block`)
  if (!isPrepared && preparedRound !== 0)
    throw new ssz.SszDecodeError('a prepared round where nothing is prepared')
  if (!isPrepared && kind === 'roundChange' && fields.blockId.some((byte) => byte !== 0))
    throw new ssz.SszDecodeError('a block where nothing is prepared')

  let statement: Statement
  if (kind !== 'roundChange') statement = { kind, height, round, blockId }
  else if (isPrepared) statement = { kind, height, round, prepared: { round: preparedRound, blockId } }
  else statement = { kind, height, round }
  const error = findStatementFormError(statement)
  if (error !== undefined) throw new ssz.SszDecodeError(error)
  return statement
}
