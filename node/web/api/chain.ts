/**
 * Reads and describes blocks, validators and ballots for the HTTP API (`api/`). docs/specification/json.md
 * says how to verify these answers.
 */
import { setImmediate as pause } from 'node:timers/promises'
import {
  asResult,
  ballotIdOf,
  changesValidatorSet,
  decodeSignedHead,
  describeTransaction,
  encodeSignedHead,
  type SignedHead,
  type Standing,
  type VerifiedBlock,
} from '../../../client/index.ts'
import { assert, isoTime, present, quorum, toBase64, toHex, unwrap } from '../../../core/base/index.ts'
import { tracker as trackerOf } from '../../../core/election/index.ts'
import { decodeTransaction, statusOf } from '../../../core/ledger/index.ts'
import { type CertifiedHead, decodeCertifiedResponse, encodeIds } from '../../../network/index.ts'
import { TRANSACTIONS_PER_SLICE } from '../limits.ts'
import { ApiError, type ApiReader, type ProvenValue } from './chain-reader.ts'
import type {
  ApiCertificate,
  BallotDetails,
  BlockDetails,
  BlockTransaction,
  HeaderCertificate,
  HeaderDetails,
  ListedValidator,
  ValidatorList,
} from './chain-types.ts'

/** Describes the newest block's header. */
export async function headResponse(read: ApiReader): Promise<HeaderDetails> {
  // The proof of the validators is the smallest answer under the newest header, and needs no disk.
  const { answerTo } = await read((client) => asResult(client.validators()))
  const { head } = unwrap(decodeCertifiedResponse(answerTo('validators')[0]!))
  return headerView(unwrap(decodeSignedHead(head)))
}

/** Describes the block at the height that an address names. */
export async function blockResponse(read: ApiReader, given: string): Promise<BlockDetails> {
  const height = await finalHeight(read, given)
  return blockView((await read((client) => asResult(client.block(height)))).value)
}

/** Lists the validators of the height that an address names. */
export async function validatorsResponse(read: ApiReader, given: string): Promise<ValidatorList> {
  const height = await finalHeight(read, given)
  const { value: block } = await read((client) => asResult(client.header(height)))
  const { value: offices } = await read((client) => asResult(client.genesis()))
  const listed = (keys: readonly Uint8Array[], at: number): readonly ListedValidator[] =>
    keys.map((key) => present({ publicKey: toHex(key), name: offices.nameOf('validator', key, at) }))
  return {
    ...headerView(block),
    quorum: quorum(block.validators.length),
    validators: listed(block.validators, height),
    ...(changesValidatorSet(block) && { nextValidators: listed(block.nextValidators, height + 1) }),
  }
}

/** Says whether the ballot that an address names is on the board, and whether it counts. */
export async function ballotResponse(read: ApiReader, uuid: string, given: string): Promise<BallotDetails> {
  const id = parseTracker(given)
  const tracker = trackerOf(id)
  // Look at the board first, because the node would also find a ballot that only waits in its mempool.
  const found = await read((client) => asResult(client.ballot(uuid, tracker)))
  const cast =
    found.value.position === undefined
      ? undefined
      : await read((client) => asResult(client.ballotStatus(uuid, id)))
  const { value, answerTo } = cast ?? found
  const { record } = (await read((client) => asResult(client.electionWithoutVotes(uuid)))).value
  return {
    uuid,
    tracker,
    status: statusOf(record),
    isOnBoard: cast !== undefined,
    counts: cast?.value.counts ?? false,
    ...(cast && castFields(cast, id)),
    height: value.height,
    time: isoTime(value.time),
    certificate: certificateIn(answerTo('ballot')[0]!),
  }
}

function castFields({ value, answerTo }: ProvenValue<Standing>, id: Uint8Array): Partial<BallotDetails> {
  const { isSealed, isStruckOff, whyInvalid, replacedBy } = value
  const bytes = answerTo('transactions', encodeIds([id]))[0]!
  const transaction = unwrap(decodeTransaction(bytes))
  assert(transaction.kind === 'ballot', 'an id on the board is that of a ballot')
  const credential = toHex(transaction.ballot.credential)
  return present({ isStruckOff, isSealed, whyInvalid, replacedBy, credential, bytes: toBase64(bytes) })
}

/** Describes a verified block. It works in slices, so that voters' requests do not wait for a full block. */
export async function blockView(block: VerifiedBlock): Promise<BlockDetails> {
  const transactions: BlockTransaction[] = []
  for (const bytes of block.transactions) {
    if (transactions.length % TRANSACTIONS_PER_SLICE === 0) await pause()
    transactions.push(describeTransaction(bytes))
  }
  return { ...headerView(block.head), transactions }
}

/** Returns the bytes of a certified response as JSON. */
export function certificateIn(chunk: Uint8Array): ApiCertificate {
  const { head, proof } = unwrap(decodeCertifiedResponse(chunk))
  return { ...headerCertificate(head), proof: toBase64(proof) }
}

function headerCertificate({ header, certificate }: CertifiedHead): HeaderCertificate {
  return { header: toBase64(header), signatures: toBase64(certificate) }
}

function headerView(head: SignedHead): HeaderDetails {
  const { header } = head
  return {
    network: toHex(header.networkId),
    height: header.height,
    time: isoTime(header.time),
    block: head.id,
    parent: toHex(header.parent),
    version: header.version ?? 1,
    transactionsRoot: toHex(header.transactionsRoot),
    stateRoot: toHex(header.stateRoot),
    validatorsRoot: toHex(header.validatorsRoot),
    nextValidatorsRoot: toHex(header.nextValidatorsRoot),
    certificate: headerCertificate(encodeSignedHead(head)),
  }
}

/** Returns the height that an address names. Fails unless the node has that block. */
async function finalHeight(read: ApiReader, given: string): Promise<number> {
  if (!/^[1-9]\d{0,14}$/.test(given))
    throw new ApiError('invalid-parameter', 'a height is a whole number from 1; api/head.json has the newest')
  const { height: newest } = (await read((client) => asResult(client.validators()))).value
  if (Number(given) <= newest) return Number(given)
  throw new ApiError('unknown-block', `there is no block ${given} yet; this node's newest is ${newest}`)
}

/** Reads a tracker in Base64 or Base64url. Both may be percent-encoded. */
function parseTracker(given: string): Uint8Array {
  try {
    return ballotIdOf(decodeURIComponent(given).replaceAll('-', '+').replaceAll('_', '/'))
  } catch {
    throw new ApiError('invalid-parameter', 'a tracker has 43 characters of Base64; copy it from the receipt')
  }
}
