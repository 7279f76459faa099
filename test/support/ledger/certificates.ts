/** Certifies blocks without agreement. Each validator's private key is derived from its name. */

import { statementBytes } from '../../../consensus/statement.ts'
import type { Certificate } from '../../../consensus/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { blockId } from '../../../core/ledger/blocks/block.ts'
import type { Block } from '../../../core/ledger/types.ts'
import { signAs } from '../basics/parties.ts'

/** Creates a certificate for a block with the commits of these validators, in the given order. */
export function aCertificate(
  networkId: Uint8Array,
  { header }: Pick<Block, 'header'>,
  signers: readonly number[],
  nameOf: (validator: number) => string = (validator) => `validator ${validator + 1}`,
): Certificate {
  const slot = { height: header.height, round: 0, blockId: toHex(blockId(header)) }
  const bytes = statementBytes(networkId, { kind: 'commit', ...slot })
  const signatures = signers.map((validator) => ({ validator, signature: signAs(nameOf(validator), bytes) }))
  return { ...slot, signatures }
}
