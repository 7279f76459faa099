/**
 * Defines light blocks: the parts of a block that a client needs to verify the block without executing its
 * transactions. A light block consists of a header, its signatures and the validators' keys. The keys can be
 * verified, because the header contains their Merkle root.
 */

import { decodeCertificate, encodeCertificate } from '../../consensus/certificate.ts'
import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { countDistinct } from '../../core/base/lists.ts'
import { type CodedError, ok, type Result, refuse, refusePart } from '../../core/base/result.ts'
import { blockId, decodeHeader, encodeHeader } from '../../core/ledger/blocks/block.ts'
import { validatorsRoot } from '../../core/ledger/state/state.ts'
import type { Genesis } from '../../core/ledger/types.ts'
import type { SentLightBlock } from '../../network/messages/blocks.ts'
import type { CertifiedHead } from '../../network/messages/queries.ts'
import type { ReadAt } from '../api.ts'
import type { LightBlock, SignedHead, SignedHeader, ValidatorKeys } from '../types.ts'

/**
 * A trusted block, which the client uses as the starting point for verifying later blocks. It is either a
 * verified block or the genesis (height 0).
 */
export interface TrustedHead extends ReadAt {
  readonly networkId: Uint8Array
  /** The block id, 64 hexadecimal digits. */
  readonly blockId: string
  /** The validators of the next height. */
  readonly validators: ValidatorKeys
}

/** Whether the validator set changes after this block. */
export function changesValidatorSet({ header }: Pick<SignedHead, 'header'>): boolean {
  return !equalBytes(header.validatorsRoot, header.nextValidatorsRoot)
}

/** Returns the genesis as the first trusted head. */
export function genesisToTrustedHead(network: {
  readonly genesis: Genesis
  readonly networkId: Uint8Array
}): TrustedHead {
  const { genesis, networkId } = network
  const validators = genesis.validators.map(({ publicKey }) => publicKey)
  return { networkId, height: 0, time: genesis.time, blockId: toHex(networkId), validators }
}

/** Returns a verified light block as a trusted head. */
export function toTrustedHead({ header, id, nextValidators }: LightBlock): TrustedHead {
  const { networkId, height, time } = header
  return { networkId, height, time, blockId: id, validators: nextValidators }
}

/** Decodes a block header and its certificate. */
export function decodeSignedHead(head: CertifiedHead): Result<SignedHead, CodedError<'malformed'>> {
  const header = decodeHeader(head.header)
  if (!header.ok) return refusePart('malformed', 'header', header)
  const certificate = decodeCertificate(head.certificate)
  if (!certificate.ok) return refusePart('malformed', 'certificate', certificate)
  return ok({ header: header.value, id: toHex(blockId(header.value)), certificate: certificate.value })
}

/**
 * Decodes the signed header of a light block that came from a peer or from the store. Fails with
 * `wrong-validators` if the validators' keys do not match the header.
 */
export function decodeSignedHeader(
  sent: SentLightBlock,
): Result<SignedHeader, CodedError<'malformed' | 'wrong-validators'>> {
  const signed = decodeSignedHead(sent)
  if (!signed.ok) return signed
  const { height, validatorsRoot: root } = signed.value.header
  return matchesValidatorsRoot(sent.validators, root)
    ? ok({ ...signed.value, validators: sent.validators })
    : refuse('wrong-validators', `at height ${height} come other keys than the header names`)
}

/** Decodes a whole light block, including the keys of the next validators. */
export function decodeSentLightBlock(
  sent: SentLightBlock,
): Result<LightBlock, CodedError<'malformed' | 'wrong-validators'>> {
  const signed = decodeSignedHeader(sent)
  if (!signed.ok) return signed

  const { header, validators } = signed.value
  const { nextValidators: sentNext } = sent
  const nextValidators = sentNext.length > 0 ? sentNext : validators
  if (!matchesValidatorsRoot(nextValidators, header.nextValidatorsRoot))
    return refuse('wrong-validators', `after height ${header.height} come other keys than the header names`)
  if (sentNext.length > 0 && !changesValidatorSet(signed.value))
    return refuse('malformed', 'keys of the next validators that are the same')
  return ok({ ...signed.value, nextValidators })
}

/** Encodes a light block for sending and storing. */
export function toSentLightBlock(block: LightBlock): SentLightBlock {
  return { ...toSentHeader(block), nextValidators: changesValidatorSet(block) ? block.nextValidators : [] }
}

/** Encodes a signed header in the format of a light block, with an empty `nextValidators` list. */
export function toSentHeader({ validators, ...head }: SignedHeader): SentLightBlock {
  return { ...encodeSignedHead(head), validators, nextValidators: [] }
}

/** Encodes a block header and its certificate. */
export function encodeSignedHead({ header, certificate }: SignedHead): CertifiedHead {
  return { header: encodeHeader(header), certificate: encodeCertificate(certificate) }
}

/** Whether these keys are all different and have the Merkle root `root`. */
export function matchesValidatorsRoot(keys: ValidatorKeys, root: Uint8Array): boolean {
  return countDistinct(keys, toHex) === keys.length && equalBytes(validatorsRoot(keys), root)
}
