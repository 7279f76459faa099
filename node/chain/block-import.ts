/** Checks and imports certified blocks from peers. */

import { decodeCertificate, verifyCertificate } from '../../consensus/certificate.ts'
import type { Certificate } from '../../consensus/types.ts'
import { assert } from '../../core/base/assert.ts'
import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import { blockId, decodeBlock, decodeHeaderOf } from '../../core/ledger/blocks/block.ts'
import { decodeReferring, type ReferringBlock } from '../../core/ledger/blocks/compact-block.ts'
import { matchesCutRoot } from '../../core/ledger/blocks/cut-block.ts'
import { executeWholeBlock, neededBallots } from '../../core/ledger/blocks/execute.ts'
import { decodeWholeBlock, type WholeBlock } from '../../core/ledger/blocks/whole-block.ts'
import { evictEndedElectionLists } from '../../core/ledger/state/eviction.ts'
import { beleniosElection, validatorsRoot } from '../../core/ledger/state/state.ts'
import { decodeLazilyWithId } from '../../core/ledger/transactions/decoded.ts'
import type { Block, BlockHeader, BlockRejection } from '../../core/ledger/types.ts'
import type { CertifiedBlock } from '../../network/messages/blocks.ts'
import type { Logger } from '../system/log/logger.ts'
import {
  type Chain,
  type CheckpointPin,
  type FinalBlock,
  matchesTransactionsRoot,
  type ProofsBy,
} from './chain.ts'
import { catchLackingHistory } from './damaged-block.ts'
import { createCheckpointConflictError, createDivergenceError, createForkError } from './divergence.ts'
import { MAX_BALLOTS_PER_IMPORT } from './limits.ts'
import { supportsNextBlockProtocol } from './protocol-upgrade.ts'
import type { ValidatorSets } from './validators/validator-sets.ts'

/**
 * Why a block's certificate could not be verified. `unknown-set` means that this node does not know the
 * validators for that height, because it lacks earlier blocks. The other codes are the sender's fault.
 */
export type BlockProofRejection = CodedError<'malformed' | 'bad-certificate' | 'unknown-set'>
/** Why a block is not imported. `not-next`: this node has the block already, or lacks blocks before it. */
export type ImportRejection = BlockProofRejection | CodedError<'not-next'>

export interface BlockImportOptions {
  readonly validatorSets: Pick<ValidatorSets, 'at' | 'isSettledAt'>
  readonly networkId: Uint8Array
  readonly pin?: CheckpointPin | undefined
}

/** A block that a quorum of this network's validators has signed. This node has not executed it yet. */
export interface ProvenBlock {
  readonly height: number
  /** The block's id in hexadecimal. */
  readonly id: string
  readonly bytes: Uint8Array
  readonly certificate: Certificate
  readonly transactionCount: number
}

/**
 * Checks that a block is well-formed, that its transactions match its header, and that a quorum of this
 * network's validators signed it. Does not execute the block.
 */
export function verifyCertifiedBlock(
  certified: CertifiedBlock,
  options: BlockImportOptions,
): Result<ProvenBlock, BlockProofRejection> {
  return verifyBlock(certified, options, matchesTransactionsRoot)
}

/** Like {@link verifyCertifiedBlock}, for a block that is not to be executed. It may be cut. */
export function verifyOldBlock(
  certified: CertifiedBlock,
  options: BlockImportOptions,
): Result<ProvenBlock, BlockProofRejection> {
  return verifyBlock(certified, options, matchesCutRoot)
}

function verifyBlock(
  certified: CertifiedBlock,
  options: BlockImportOptions,
  matchesHeader: (block: Block) => boolean,
): Result<ProvenBlock, BlockProofRejection> {
  const header = decodeHeaderOf(certified.block)
  if (!header.ok) return header
  const certificate = verifyCertifiedHeader(header.value, certified.certificate, options)
  if (!certificate.ok) return certificate

  const block = decodeBlock(certified.block)
  if (!block.ok) return block
  if (!matchesHeader(block.value)) return refuse('malformed', 'the transactions do not match the header')

  const { height, blockId: id } = certificate.value
  const transactionCount = block.value.transactions.length
  return ok({ height, id, bytes: certified.block, certificate: certificate.value, transactionCount })
}

/** Checks that a quorum of this network's validators signed a header, and returns the decoded certificate. */
export function verifyCertifiedHeader(
  header: BlockHeader,
  encoded: Uint8Array,
  { validatorSets, networkId, pin }: BlockImportOptions,
): Result<Certificate, BlockProofRejection> {
  const certificate = decodeCertificate(encoded)
  if (!certificate.ok) return certificate

  const { height } = header
  if (height === 0 || !equalBytes(header.networkId, networkId)) {
    return refuse('malformed', 'not a block of this network')
  }

  const id = toHex(blockId(header))
  if (certificate.value.height !== height || certificate.value.blockId !== id) {
    return refuse('bad-certificate', 'the certificate is for another block')
  }
  if (pin?.fits({ header, id }) === false)
    return refuse('bad-certificate', 'the block contradicts the checkpoint')

  const validators = validatorSets.at(height)
  if (
    !validatorSets.isSettledAt(height) &&
    !equalBytes(header.validatorsRoot, validatorsRoot(validators.keys))
  )
    return refuse('unknown-set', `the validators of height ${height} are not known yet`)
  const verified = verifyCertificate(certificate.value, validators, networkId)
  if (!verified.ok) return refuse('bad-certificate', verified.error.detail)
  return certificate
}

/**
 * Executes and commits a certified block if it directly follows this node's last block. Rejects with a
 * `NodeError` if the block conflicts with the chain or its execution fails.
 */
export async function commitProvenBlock(
  { height, id, bytes, certificate }: ProvenBlock,
  proofsBy: ProofsBy,
  dependencies: { readonly chain: Chain; readonly logger: Logger },
): Promise<void> {
  const { chain } = dependencies
  if (height === chain.height() && id !== toHex(chain.state().head.id)) throw createForkError(height)
  if (height !== chain.height() + 1) return

  const block = decodeWholeBlock(bytes, (uuid) => beleniosElection(chain.state(), uuid), decodeLazilyWithId)
  await executeAndCommit(block, certificate, proofsBy, dependencies)
}

/**
 * Commits at least the first of these consecutive blocks, which directly follow this node's last block. Small
 * blocks share one write. Otherwise a node with a slow disk could never catch up with frequent blocks. Rejects like
 * {@link commitProvenBlock}.
 */
export async function commitNextBlocks(
  blocks: readonly ProvenBlock[],
  dependencies: { readonly chain: Chain; readonly logger: Logger },
): Promise<void> {
  const { chain } = dependencies
  const [first] = blocks
  assert(first !== undefined, 'there is a block to commit')

  const small = executeLeadingSmallBlocks(chain, blocks)
  if (small.length > 0) await chain.commitAll(small)
  else await commitProvenBlock(first, 'certificate', dependencies)
}

/** The certificate vouches for the proofs of ballots, until `ballot-recheck.ts` has verified them. */
const CERTIFIED_INPUTS = { isVerified: () => true, ballots: new Map() }

/**
 * Executes blocks as long as they have nothing but a few ballots that replace no stored one. Also stops after a
 * block that moves an election on, because such a block can take long, or free the election's lists.
 */
function executeLeadingSmallBlocks(chain: Chain, blocks: readonly ProvenBlock[]): readonly FinalBlock[] {
  const executed: FinalBlock[] = []
  let [state, ballots] = [chain.state(), 0]
  for (const { bytes, certificate, transactionCount } of blocks) {
    ballots += transactionCount
    if (ballots > MAX_BALLOTS_PER_IMPORT || !supportsNextBlockProtocol(state)) break
    const whole = decodeWholeBlock(bytes, (uuid) => beleniosElection(state, uuid), decodeLazilyWithId)
    if (!whole.ok) break

    const bodies = whole.value.transactions.map(({ transaction }) => transaction)
    if (bodies.some(({ kind }) => kind !== 'ballot') || neededBallots(state, bodies).length > 0) break
    const execution = executeWholeBlock(state, whole.value, CERTIFIED_INPUTS)
    if (!execution.ok) break

    const areProofsDeferred = whole.value.transactions.some(({ id }) => !chain.isTransactionVerified(id))
    executed.push({ block: { ...whole.value, execution: execution.value, areProofsDeferred }, certificate })

    const { state: next, changes } = execution.value
    if (bodies.length === 0 ? changes.length > 1 : evictEndedElectionLists(state, next).evicted.length > 0)
      break
    state = next
  }
  return executed
}

async function executeAndCommit(
  block: Result<WholeBlock, BlockRejection>,
  certificate: Certificate,
  proofsBy: ProofsBy,
  { chain, logger }: { readonly chain: Chain; readonly logger: Logger },
): Promise<void> {
  const { height, blockId } = certificate
  const executed = block.ok ? await catchLackingHistory(chain.executeBlock(block.value, proofsBy)) : block
  // Block sync tries again.
  if (executed === undefined) return
  // Consensus may have committed this height while the block was being executed.
  if (chain.height() >= height) return

  if (!executed.ok) {
    const { code, detail } = executed.error
    logger.error('a certified block does not execute', { height, blockId, code, detail })
    throw chain.isBelowCheckpoint()
      ? createCheckpointConflictError(height)
      : createDivergenceError(height, code)
  }
  await chain.commit(executed.value, certificate)
}

/**
 * Imports the next block from a peer's announcement, after verifying the block's certificate and ballots. The
 * transactions are not read until the certificate is verified. Rejects with a `NodeError` if the block
 * conflicts with the chain or its execution fails.
 */
export async function importAnnouncedBlock(
  header: BlockHeader,
  certified: CertifiedBlock,
  completeBlock: (block: ReferringBlock) => Promise<WholeBlock | false | undefined>,
  options: BlockImportOptions,
  dependencies: { readonly chain: Chain; readonly logger: Logger },
): Promise<Result<void, ImportRejection>> {
  const { chain } = dependencies
  const { height } = header
  if (height > chain.height() + 1 || height < chain.height()) {
    return refuse('not-next', `height ${height} while the chain is at ${chain.height()}`)
  }
  const isHead = height === chain.height()
  if (isHead && equalBytes(blockId(header), chain.state().head.id))
    return refuse('not-next', 'this node has the block already')

  const certificate = verifyCertifiedHeader(header, certified.certificate, options)
  if (!certificate.ok) return certificate
  if (isHead) throw createForkError(height)

  const block = decodeReferring(certified.block)
  if (!block.ok) return block
  const whole = await completeBlock(block.value)
  if (whole === false) return refuse('malformed', 'the transactions do not match the header')
  if (whole === undefined || height !== chain.height() + 1)
    return refuse('not-next', 'transactions of the block are missing')

  await executeAndCommit(ok(whole), certificate.value, 'verification', dependencies)
  return ok(undefined)
}
