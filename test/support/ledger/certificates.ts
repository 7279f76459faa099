/** Certifies blocks without agreement. Each validator's private key is derived from its name. */
import { type Certificate, statementBytes } from '../../../consensus/index.ts'
import { toHex } from '../../../core/base/index.ts'
import { type Block, blockId } from '../../../core/ledger/index.ts'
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
