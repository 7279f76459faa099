/**
 * Writes and verifies the file that proves a fork. The file holds two signed headers at the same height, with
 * their validators' keys. Anyone who has the genesis file can check the proof offline. If the validators have
 * changed since the genesis, the check also needs a light client's store.
 *
 * The file is one line of canonical JSON with the fields `psephos` ("fork"), `version` (1), `network`,
 * `height`, `first` and `second`. Both `first` and `second` contain `block` (the block id), `header`,
 * `certificate` and `validators`. Headers and certificates are in their wire format, encoded as base64.
 * Hashes and public keys are hexadecimal.
 */

import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { setOf } from '../../core/base/collections.ts'
import { collect } from '../../core/base/lists.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import {
  arrayShape,
  decodeJson,
  integerShape,
  literalShape,
  objectShape,
} from '../../core/election/formats/json.ts'
import { base64Shape, hashShape } from '../../core/election/formats/json-values.ts'
import { blockId } from '../../core/ledger/blocks/block.ts'
import { MAX_CERTIFICATE_BYTES, MAX_HEADER_BYTES, MAX_VALIDATOR_KEYS } from '../../network/limits.ts'
import { FORK_CHARACTERS_MAX } from '../limits.ts'
import type { SignedHeader, TrustRoot, ValidatorKeys } from '../types.ts'
import { decodeSignedHeader, encodeSignedHead } from './light-block.ts'
import { type ForkEvidence, isFork, type LightStore } from './trusted-store.ts'
import { verifyHeader } from './verify-header.ts'

/** What a fork file proves. */
export interface ForkContent {
  readonly height: number
  /** Ids of the two blocks. */
  readonly blocks: readonly [string, string]
  /** Public keys of the validators that signed both blocks. */
  readonly signedBoth: ValidatorKeys
}

const SIGNED = objectShape({
  block: hashShape,
  header: base64Shape(MAX_HEADER_BYTES),
  certificate: base64Shape(MAX_CERTIFICATE_BYTES),
  validators: arrayShape(hashShape, MAX_VALIDATOR_KEYS),
})
const FORK = objectShape({
  psephos: literalShape('fork'),
  version: literalShape(1),
  network: hashShape,
  height: integerShape(1, Number.MAX_SAFE_INTEGER),
  first: SIGNED,
  second: SIGNED,
})

/** Returns the text of the file that proves a fork. */
export function encodeForkFile({ first, second }: ForkEvidence): string {
  const { networkId: network, height } = first.header
  const sides = { first: toForkFileHeader(first), second: toForkFileHeader(second) }
  return `${FORK.write({ psephos: 'fork', version: 1, network, height, ...sides })}\n`
}

function toForkFileHeader(signed: SignedHeader): Parameters<typeof SIGNED.write>[0] {
  return { block: blockId(signed.header), ...encodeSignedHead(signed), validators: signed.validators }
}

/**
 * Verifies that a file proves a fork of this network. Each of the two headers must be verifiable directly
 * from the genesis or from a block in the store, without further blocks in between.
 */
export function verifyForkFile(
  json: string,
  trust: TrustRoot,
  store: LightStore,
): Result<ForkContent, CodedError<'fork-malformed' | 'wrong-network' | 'no-fork'>> {
  const parsed = parseForkFile(json)
  if (!parsed.ok) return parsed

  const { first, second } = parsed.value
  const { height } = first.header
  for (const { header } of [first, second])
    if (!equalBytes(header.networkId, trust.networkId))
      return refuse('wrong-network', `the fork is of network ${toHex(header.networkId)}`)
  if (!isFork(parsed.value)) return refuse('no-fork', 'the two are not different blocks of one height')

  for (const signed of [first, second]) {
    const step = verifyHeader(store.below(height), signed)
    if (!step.ok)
      return refuse('no-fork', `block ${signed.id} is not shown to be the network's: ${step.error.detail}`)
  }

  const others = setOf(listSignerKeys(second), toHex)
  const signedBoth = listSignerKeys(first).filter((key) => others.has(toHex(key)))
  return ok({ height, blocks: [first.id, second.id], signedBoth })
}

function listSignerKeys({ certificate, validators }: SignedHeader): ValidatorKeys {
  return collect(certificate.signatures, ({ validator }) => validators[validator])
}

/** Parses the two signed headers in a fork file, without verifying them. */
function parseForkFile(json: string): Result<ForkEvidence, CodedError<'fork-malformed'>> {
  if (!json.endsWith('\n')) return refuse('fork-malformed', 'the last line of the file does not end')
  const file = decodeJson(FORK, json.slice(0, -1), FORK_CHARACTERS_MAX)
  if (!file.ok) return refuse('fork-malformed', file.error.detail)

  const { network, height } = file.value
  const [first, second] = [file.value.first, file.value.second].map(({ block, ...sent }) => {
    const signed = decodeSignedHeader({ ...sent, nextValidators: [] })
    const isWhole =
      signed.ok &&
      signed.value.id === toHex(block) &&
      signed.value.header.height === height &&
      equalBytes(signed.value.header.networkId, network)
    return isWhole ? signed.value : undefined
  })
  return first === undefined || second === undefined
    ? refuse('fork-malformed', 'a block that is not what the file says about it')
    : ok({ first, second })
}
