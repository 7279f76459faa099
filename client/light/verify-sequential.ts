/**
 * Implements sequential verification, and builds its input. Unlike CometBFT, it steps from one change of
 * validators to the next, and not through each height. A *header proof* is the data that is needed to verify
 * a head offline, starting from the genesis. It contains the blocks at which the validator set changed. If
 * the head's validators differ from those announced by the last of these blocks, it also contains their keys.
 * A header proof is empty if the validators have never changed.
 */

import { quorum } from '../../consensus/quorum.ts'
import { equalBytes } from '../../core/base/bytes.ts'
import { type Result, refuse } from '../../core/base/result.ts'
import { validatorsRoot } from '../../core/ledger/state/state.ts'
import type { BlockHeader } from '../../core/ledger/types.ts'
import type { SentLightBlock } from '../../network/messages/blocks.ts'
import type { CertifiedHead } from '../../network/messages/queries.ts'
import type { LightBlock, SignedHead, SignedHeader, TrustRoot, ValidatorKeys } from '../types.ts'
import { checkpointHeadOrGenesis, verifyAgainstCheckpoint } from './checkpoint.ts'
import {
  changesValidatorSet,
  decodeSentLightBlock,
  decodeSignedHead,
  encodeSignedHead,
  genesisToTrustedHead,
  type TrustedHead,
  toSentLightBlock,
  toTrustedHead,
} from './light-block.ts'
import type { LightStore } from './trusted-store.ts'
import { type LightRejection, verifyDescent, verifyHeader } from './verify-header.ts'

/** The light blocks and validator keys that link the genesis to a head. */
export interface HeaderProof {
  readonly path: readonly SentLightBlock[]
  /**
   * The keys of the head's validators. Empty if the last block of `path` already announces these validators,
   * or if `path` is empty and the genesis lists them.
   */
  readonly validators: ValidatorKeys
}

/** Builds the header proof to a verified head from the store. */
export function buildStoredHeaderProof(head: SignedHead, store: LightStore, trust: TrustRoot): HeaderProof {
  const { header } = head
  const changes = store
    .blocks()
    .filter((block) => changesValidatorSet(block) && block.header.height < header.height)
  return buildHeaderProof(changes, head, store.keysOf(header.validatorsRoot) ?? [], trust)
}

/**
 * Builds a header proof that leads through `blocks` to a head. `keys` are the keys of the head's validators.
 */
export function buildHeaderProof(
  blocks: readonly LightBlock[],
  { header }: SignedHead,
  keys: ValidatorKeys,
  trust: TrustRoot,
): HeaderProof {
  const announced = blocks.at(-1)?.nextValidators ?? genesisToTrustedHead(trust).validators
  return {
    path: blocks.map(toSentLightBlock),
    validators: areKeysOfHeader(announced, header) ? [] : keys,
  }
}

/**
 * Verifies that the header proof leads from the genesis to the head, and does not contradict or bypass the
 * checkpoint. The trusting period does not apply, and the head may be below the floor, so old receipts stay
 * valid.
 */
export function verifySequential(
  { path, validators: sentKeys }: HeaderProof,
  head: CertifiedHead,
  trust: TrustRoot,
): Result<SignedHead, LightRejection> {
  let trusted = genesisToTrustedHead(trust)
  for (const sent of path) {
    const block = decodeSentLightBlock(sent)
    if (!block.ok) return block
    const step = verifySequentialStep(trusted, block.value, trust)
    if (!step.ok) return step
    trusted = toTrustedHead(block.value)
  }

  const signed = decodeSignedHead(head)
  if (!signed.ok) return signed
  const { header } = signed.value
  const announced = trusted.validators
  if (sentKeys.length > 0 && areKeysOfHeader(announced, header))
    return refuse('malformed', 'the keys of validators that were announced already')

  const validators = sentKeys.length > 0 ? sentKeys : announced
  const step = verifySequentialStep(trusted, { ...signed.value, validators }, trust)
  return step.ok ? signed : step
}

function verifySequentialStep(
  trusted: TrustedHead,
  next: SignedHeader,
  trust: TrustRoot,
): Result<void, LightRejection> {
  const step = verifyHeader(trusted, next)
  if (!step.ok) return step

  const start = checkpointHeadOrGenesis(trust)
  if (next.header.height <= start.height) return verifyAgainstCheckpoint(trust, next)
  return trusted.height < start.height ? verifyDescent(start, next, 'third') : step
}

/**
 * Encodes a head with just enough signatures for a quorum, since extra signatures add nothing to the proof.
 * Keeps all signatures if the head's validators differ from those announced by the header proof's last block.
 */
export function encodeTrimmedHead(
  head: SignedHead,
  { path, validators }: HeaderProof,
  trust: TrustRoot,
): CertifiedHead {
  if (validators.length > 0) return encodeSignedHead(head)

  const last = path.at(-1)
  const announced =
    last === undefined
      ? trust.genesis.validators.length
      : last.nextValidators.length || last.validators.length
  const signatures = head.certificate.signatures.slice(0, quorum(announced))
  return encodeSignedHead({ ...head, certificate: { ...head.certificate, signatures } })
}

function areKeysOfHeader(keys: ValidatorKeys, { validatorsRoot: root }: BlockHeader): boolean {
  return equalBytes(validatorsRoot(keys), root)
}
