/**
 * Reads and describes blocks, validators and ballots for the HTTP API (`api/`). docs/specification/json.md
 * says how to verify these answers.
 */
import { setImmediate as pause } from 'node:timers/promises'
import type { Standing } from '../../../client/api.ts'
import { asResult } from '../../../client/error.ts'
import { lastHeightOfMotion, summariseMeasure } from '../../../client/governance/measure-summary.ts'
import { changesValidatorSet, decodeSignedHead, encodeSignedHead } from '../../../client/light/light-block.ts'
import { ballotIdOf } from '../../../client/queries/ballots.ts'
import { describeTransaction } from '../../../client/queries/block-transactions.ts'
import type { VerifiedBlock } from '../../../client/queries/blocks.ts'
import type { SignedHead } from '../../../client/types.ts'
import { assert } from '../../../core/base/assert.ts'
import { toBase64, toHex } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { present } from '../../../core/base/present.ts'
import { quorum } from '../../../core/base/quorum.ts'
import { unwrap } from '../../../core/base/result.ts'
import { tracker as trackerOf } from '../../../core/election/ballots/tracker.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { decodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { type CertifiedHead, decodeCertifiedResponse } from '../../../network/messages/queries.ts'
import { encodeIds } from '../../../network/messages/transactions.ts'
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
  MotionList,
  ValidatorList,
} from './chain-types.ts'

export async function fetchNewestHeader(read: ApiReader): Promise<HeaderDetails> {
  // The proof of the validators is the smallest answer under the newest header, and needs no disk.
  const { answerTo } = await read((client) => asResult(client.validators()))
  const { head } = unwrap(decodeCertifiedResponse(firstChunkOf(answerTo('validators'))))
  return buildBlockHeaderJson(unwrap(decodeSignedHead(head)))
}

export async function fetchBlockDetails(read: ApiReader, heightText: string): Promise<BlockDetails> {
  const height = await parseExistingBlockHeight(read, heightText)
  const { value: block } = await read((client) => asResult(client.block(height)))
  return buildBlockJson(block)
}

export async function fetchValidatorList(read: ApiReader, heightText: string): Promise<ValidatorList> {
  const height = await parseExistingBlockHeight(read, heightText)
  const { value: block } = await read((client) => asResult(client.header(height)))
  const { value: offices } = await read((client) => asResult(client.genesis()))

  const nameValidators = (keys: readonly Uint8Array[], atHeight: number): readonly ListedValidator[] =>
    keys.map((key) => present({ publicKey: toHex(key), name: offices.nameOf('validator', key, atHeight) }))
  const list = {
    ...buildBlockHeaderJson(block),
    quorum: quorum(block.validators.length),
    validators: nameValidators(block.validators, height),
  }
  if (!changesValidatorSet(block)) return list
  return { ...list, nextValidators: nameValidators(block.nextValidators, height + 1) }
}

export async function fetchMotionList(read: ApiReader): Promise<MotionList> {
  const { value, answerTo } = await read((client) => asResult(client.governance()))
  const { value: offices } = await read((client) => asResult(client.genesis()))
  const { keys, governance, height, time } = value

  const motions = governance.motions.map(({ id, measure, approvals, height: proposedAt }) => ({
    id: toHex(id),
    measure: summariseMeasure(measure, offices, proposedAt),
    from: measure.from,
    until: lastHeightOfMotion(measure, offices.next, value),
    approved: approvals.map((index) =>
      present({ publicKey: toHex(keys[index]!), name: offices.nameOf('validator', keys[index]!) }),
    ),
  }))
  const certificate = buildCertifiedProofJson(firstChunkOf(answerTo('governance')))
  return { quorum: quorum(keys.length), motions, height, time: isoTime(time), certificate }
}

/** Says whether the ballot that an address names is on the board, and whether it counts. */
export async function fetchBallotDetails(
  read: ApiReader,
  uuid: string,
  trackerText: string,
): Promise<BallotDetails> {
  const id = parseTracker(trackerText)
  const tracker = trackerOf(id)

  // Look at the board first, because the node would also find a ballot that only waits in its mempool.
  const lookup = await read((client) => asResult(client.ballot(uuid, tracker)))
  const isOnBoard = lookup.value.position !== undefined
  const standing = isOnBoard ? await read((client) => asResult(client.ballotStatus(uuid, id))) : undefined
  const { record } = (await read((client) => asResult(client.electionWithoutVotes(uuid)))).value

  const { value, answerTo } = standing ?? lookup
  const finalFields = standing && buildBoardBallotJson(standing, id)
  return {
    uuid,
    tracker,
    status: statusOf(record),
    isOnBoard,
    counts: standing?.value.counts ?? false,
    ...finalFields,
    height: value.height,
    time: isoTime(value.time),
    certificate: buildCertifiedProofJson(firstChunkOf(answerTo('ballot'))),
  }
}

function buildBoardBallotJson(
  { value, answerTo }: ProvenValue<Standing>,
  id: Uint8Array,
): Partial<BallotDetails> {
  const bytes = firstChunkOf(answerTo('transactions', encodeIds([id])))
  const transaction = unwrap(decodeTransaction(bytes))
  assert(transaction.kind === 'ballot', 'an id on the board is that of a ballot')

  const { isSealed, isStruckOff, whyInvalid, replacedBy } = value
  const credential = toHex(transaction.ballot.credential)
  return present({ isStruckOff, isSealed, whyInvalid, replacedBy, credential, bytes: toBase64(bytes) })
}

function firstChunkOf([chunk]: readonly Uint8Array[]): Uint8Array {
  assert(chunk !== undefined, 'a response that the client has accepted has a chunk')
  return chunk
}

/** Describes a verified block. It works in slices, so that voters' requests do not wait for a full block. */
export async function buildBlockJson(block: VerifiedBlock): Promise<BlockDetails> {
  const transactions: BlockTransaction[] = []
  for (const bytes of block.transactions) {
    if (transactions.length % TRANSACTIONS_PER_SLICE === 0) await pause()
    transactions.push(describeTransaction(bytes))
  }
  return { ...buildBlockHeaderJson(block.head), transactions }
}

/** Returns the bytes of a certified response as JSON. */
export function buildCertifiedProofJson(chunk: Uint8Array): ApiCertificate {
  const { head, proof } = unwrap(decodeCertifiedResponse(chunk))
  return { ...buildHeaderCertificateJson(head), proof: toBase64(proof) }
}

/** Returns the height of the block whose header certifies a node's response. */
export function certifiedHeightOf(chunk: Uint8Array): number {
  const { head } = unwrap(decodeCertifiedResponse(chunk))
  return unwrap(decodeSignedHead(head)).header.height
}

function buildHeaderCertificateJson({ header, certificate }: CertifiedHead): HeaderCertificate {
  return { header: toBase64(header), signatures: toBase64(certificate) }
}

function buildBlockHeaderJson(head: SignedHead): HeaderDetails {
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
    certificate: buildHeaderCertificateJson(encodeSignedHead(head)),
  }
}

/** Returns the height that an address names. Fails unless the node has that block. */
async function parseExistingBlockHeight(read: ApiReader, text: string): Promise<number> {
  if (!/^[1-9]\d{0,14}$/.test(text))
    throw new ApiError('invalid-parameter', 'a height is a whole number from 1; api/head.json has the newest')

  const { height: newest } = (await read((client) => asResult(client.validators()))).value
  if (Number(text) <= newest) return Number(text)
  throw new ApiError('unknown-block', `there is no block ${text} yet; this node's newest is ${newest}`)
}

/** Reads a tracker in Base64 or Base64url. Both may be percent-encoded. */
function parseTracker(text: string): Uint8Array {
  try {
    return ballotIdOf(decodeURIComponent(text).replaceAll('-', '+').replaceAll('_', '/'))
  } catch {
    throw new ApiError('invalid-parameter', 'a tracker has 43 characters of Base64; copy it from the receipt')
  }
}
