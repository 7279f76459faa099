/**
 * Blocks and the transactions that a simulated network sees, read by code of its own. Source:
 * docs/specification/blocks.md. What cannot be read throws `UnreadableBytes`.
 */
import {
  byteListRoot,
  hex,
  merkleRoot,
  PlainSszReader,
  sha256,
  UnreadableBytes,
  uint64Chunk,
  variableList,
  withLength,
} from './ssz.ts'
import { isSignatureOf, STATEMENT_DOMAIN } from './wire.ts'

export interface SeenBlock {
  readonly id: string
  readonly networkId: string
  readonly height: number
  /** Of the protocol. */
  readonly version: number
  readonly time: number
  readonly parent: string
  readonly stateRoot: string
  /** Of the keys of the validators of this height and of the next. */
  readonly validatorsRoot: string
  readonly nextValidatorsRoot: string
  /** As the header has it, and as the transactions give it. */
  readonly transactionsRoot: string
  readonly computedTransactionsRoot: string
  readonly transactions: readonly Uint8Array[]
}

const HEADER_BYTES = 208
/**
 * From protocol version 2 on two bytes more; the place of the transactions comes behind, and tells which it
 * is.
 */
const VERSIONED_OFFSET = 214
const MAX_TRANSACTION_BYTES = 262_144
const TRANSACTIONS_DEPTH = 12
const VALIDATORS_DEPTH = 8

/** Blocks by the hash of their bytes: all nodes commit the same ones, and all checkers look at them. */
const seenBlocks = new Map<string, SeenBlock>()
const MAX_SEEN_BLOCKS = 64

/** A block; its id and its transactions' root are computed here. */
export function readBlock(bytes: Uint8Array): SeenBlock {
  const name = hex(sha256(bytes))
  const known = seenBlocks.get(name)
  if (known !== undefined) return known
  const block = decodeBlock(bytes)
  if (seenBlocks.size >= MAX_SEEN_BLOCKS) seenBlocks.clear()
  seenBlocks.set(name, block)
  return block
}

function decodeBlock(bytes: Uint8Array): SeenBlock {
  const outer = new PlainSszReader(bytes)
  const header = new PlainSszReader(outer.bytes(HEADER_BYTES))
  const isVersioned = bytes[HEADER_BYTES + 2] === VERSIONED_OFFSET
  const version = isVersioned ? outer.uint16() : 1
  outer.offset()
  const transactions = variableList(outer.variable()[0]!)
  const networkId = header.bytes(32)
  const [height, time] = [header.uint64(), header.uint64()]
  const [parent, transactionsRoot, stateRoot, validatorsRoot, nextValidatorsRoot] = [
    header.bytes(32),
    header.bytes(32),
    header.bytes(32),
    header.bytes(32),
    header.bytes(32),
  ]
  const fields = [
    networkId,
    uint64Chunk(height),
    uint64Chunk(time),
    parent,
    transactionsRoot,
    stateRoot,
    validatorsRoot,
    nextValidatorsRoot,
    ...(isVersioned ? [uint64Chunk(version)] : []),
  ]
  const roots = transactions.map((transaction) => byteListRoot(transaction, MAX_TRANSACTION_BYTES))
  return {
    id: hex(merkleRoot(fields, isVersioned ? 4 : 3)),
    networkId: hex(networkId),
    height,
    version,
    time,
    parent: hex(parent),
    stateRoot: hex(stateRoot),
    validatorsRoot: hex(validatorsRoot),
    nextValidatorsRoot: hex(nextValidatorsRoot),
    transactionsRoot: hex(transactionsRoot),
    computedTransactionsRoot: hex(withLength(merkleRoot(roots, TRANSACTIONS_DEPTH), roots.length)),
    transactions,
  }
}

/** As headers name a set of validators: the root of their keys, in order. */
export function rootOfKeys(keys: readonly Uint8Array[]): string {
  return hex(withLength(merkleRoot(keys, VALIDATORS_DEPTH), keys.length))
}

/** First bytes of the transactions that a simulated network sees. */
export const BALLOT = 5
/** From protocol version 4 on, a partial decryption ends with the proof of its factors. */
const PROVED_DECRYPTION = 26
export const PARTIAL_DECRYPTIONS: readonly number[] = [6, PROVED_DECRYPTION]
export const EVIDENCE = 12

export const TICKET_STRIKE = 19
export const TICKET_WORK: readonly number[] = [20, 21]

/**
 * The author of a transaction about tickets, the election, and whether the signature is the author's. A
 * strike also has its tickets.
 */
export function readTicketAct(
  transaction: Uint8Array,
  networkId: Uint8Array,
): {
  readonly uuid: string
  readonly author: string
  readonly tickets: readonly string[]
  readonly isSigned: boolean
} {
  const kind = transaction[0]!
  const body = transaction.subarray(65)
  const reader = new PlainSszReader(body)
  reader.offset()
  const author = reader.bytes(32)
  const tag = Buffer.from('psephos/transaction/1', 'ascii')
  const isSigned = isSignatureOf(
    author,
    Buffer.concat([tag, networkId, Buffer.of(kind), body]),
    transaction.subarray(1, 65),
  )
  if (kind !== TICKET_STRIKE) return { uuid: '', author: hex(author), tickets: [], isSigned }
  reader.offset()
  const [uuid, list] = reader.variable()
  const tickets = Array.from({ length: list!.length / 32 }, (_, i) =>
    hex(list!.subarray(32 * i, 32 * i + 32)),
  )
  return { uuid: Buffer.from(uuid!).toString('utf8'), author: hex(author), tickets, isSigned }
}

/** Whose ballot a transaction is, and for which election. */
export function readBallot(transaction: Uint8Array): { readonly uuid: string; readonly credential: string } {
  if (transaction[0] !== BALLOT) throw new UnreadableBytes('no ballot')
  const reader = new PlainSszReader(transaction.subarray(1))
  reader.offset()
  reader.bytes(32)
  const credential = hex(reader.bytes(32))
  reader.offset()
  reader.bytes(64)
  const [uuid] = reader.variable()
  return { uuid: Buffer.from(uuid!).toString('utf8'), credential }
}

/** Who publishes a partial decryption of which election, and whether the signature is that trustee's. */
export function readDecryption(
  transaction: Uint8Array,
  networkId: Uint8Array,
): { readonly uuid: string; readonly trustee: string; readonly isSigned: boolean } {
  const kind = transaction[0]!
  if (!PARTIAL_DECRYPTIONS.includes(kind)) throw new UnreadableBytes('no partial decryption')
  const signature = transaction.subarray(1, 65)
  const body = transaction.subarray(65)
  const reader = new PlainSszReader(body)
  reader.offset()
  const trustee = reader.bytes(32)
  reader.offset()
  if (kind === PROVED_DECRYPTION) reader.bytes(64)
  const [uuid] = reader.variable()
  const tag = Buffer.from('psephos/transaction/1', 'ascii')
  const signed = Buffer.concat([tag, networkId, Buffer.of(kind), body])
  return {
    uuid: Buffer.from(uuid!).toString('utf8'),
    trustee: hex(trustee),
    isSigned: isSignatureOf(trustee, signed, signature),
  }
}

/** A statement, as its author signed it. */
export interface SignedStatement {
  readonly bytes: Uint8Array
  readonly signature: Uint8Array
}

/** Whom evidence accuses, by key, and the two statements as they would be signed in this network. */
export function readAccusation(
  transaction: Uint8Array,
  networkId: Uint8Array,
): { readonly validator: string; readonly statements: readonly [SignedStatement, SignedStatement] } {
  if (transaction[0] !== EVIDENCE) throw new UnreadableBytes('no evidence')
  const reader = new PlainSszReader(transaction.subarray(1))
  const validator = hex(reader.bytes(32))
  const slot = reader.bytes(13)
  const statement = (): SignedStatement => ({
    bytes: Buffer.concat([STATEMENT_DOMAIN, networkId, slot, reader.bytes(37)]),
    signature: reader.bytes(64),
  })
  const statements = [statement(), statement()] as const
  reader.end()
  return { validator, statements }
}
