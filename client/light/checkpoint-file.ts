/**
 * Writes and reads `checkpoint.json`. The file is one line of canonical JSON with the fields `psephos`
 * ("checkpoint"), `version` (1), `network`, `changes` and `addresses`. `changes` has the light blocks in
 * their wire format, encoded as base64. `addresses` has a list of multiaddrs for each validator after the
 * last change.
 */
import { equalBytes, fromUtf8, toHex, utf8 } from '../../core/base/bytes.ts'
import { ok, type Result, refuse } from '../../core/base/result.ts'
import {
  arrayShape,
  decodeJson,
  literalShape,
  objectShape,
  textShape,
} from '../../core/election/formats/json.ts'
import { base64Shape, hashShape } from '../../core/election/formats/json-values.ts'
import { MAX_ADDRESS_LENGTH, MAX_ADDRESSES } from '../../core/ledger/limits.ts'
import { MAX_VALIDATOR_KEYS } from '../../network/limits.ts'
import { decodeLightBlock, encodeLightBlock } from '../../network/messages/blocks.ts'
import type { Checkpoint, LightBlock, TrustRoot } from '../types.ts'
import { type CheckpointRejection, verifyValidatorChanges } from './checkpoint.ts'
import { decodeSentLightBlock, toSentLightBlock } from './light-block.ts'
import { CHECKPOINT_BYTES_MAX, CHECKPOINT_CHANGES_MAX, LIGHT_RESPONSE_BYTES_MAX } from './limits.ts'

/** The characters of a multiaddr that a client could dial. */
const ADDRESS = /^[\w./:%-]+$/

const FILE = objectShape({
  psephos: literalShape('checkpoint'),
  version: literalShape(1),
  network: hashShape,
  changes: arrayShape(base64Shape(LIGHT_RESPONSE_BYTES_MAX), CHECKPOINT_CHANGES_MAX),
  addresses: arrayShape(
    arrayShape(textShape(MAX_ADDRESS_LENGTH, ADDRESS), MAX_ADDRESSES),
    MAX_VALIDATOR_KEYS,
  ),
})

/** Returns the file of a checkpoint. Leaves out malformed addresses, because the ledger accepts any text. */
export function encodeCheckpointFile(networkId: Uint8Array, { changes, addresses }: Checkpoint): Uint8Array {
  const json = FILE.write({
    psephos: 'checkpoint',
    version: 1,
    network: networkId,
    changes: changes.map((block) => encodeLightBlock(toSentLightBlock(block))),
    addresses: addresses.map((ofValidator) => ofValidator.filter((address) => ADDRESS.test(address))),
  })
  return utf8(`${json}\n`)
}

/** Reads the file of a checkpoint, and verifies it from the genesis. */
export function parseAndVerifyCheckpoint(
  bytes: Uint8Array,
  { genesis, networkId }: TrustRoot,
): Result<Checkpoint, CheckpointRejection> {
  const refuseInvalid = (detail: string): Result<never, CheckpointRejection> =>
    refuse('checkpoint-invalid', detail)
  if (bytes.length > CHECKPOINT_BYTES_MAX)
    return refuseInvalid(`${bytes.length} bytes, at most ${CHECKPOINT_BYTES_MAX}`)
  const file = decodeJson(FILE, (fromUtf8(bytes) ?? '').trim(), CHECKPOINT_BYTES_MAX)
  if (!file.ok) return refuseInvalid(`this is not a complete checkpoint: ${file.error.detail}`)
  const { network, addresses } = file.value
  if (!equalBytes(network, networkId))
    return refuseInvalid(`the checkpoint is of network ${toHex(network)}, the genesis file of another`)

  const blocks: LightBlock[] = []
  for (const encoded of file.value.changes) {
    const sent = decodeLightBlock(encoded)
    const block = sent.ok ? decodeSentLightBlock(sent.value) : sent
    if (!block.ok) return refuseInvalid(block.error.detail)
    blocks.push(block.value)
  }

  if (addresses.length > (blocks.at(-1)?.nextValidators.length ?? 0))
    return refuseInvalid('the checkpoint has more lists of addresses than new validators')
  const changes = verifyValidatorChanges({ genesis, networkId }, blocks)
  return changes.ok ? ok({ changes: changes.value, addresses }) : changes
}
