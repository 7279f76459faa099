/** Validators' keys, by name. */
import { createSigner, type Signer } from '../../../../core/crypto/signatures.ts'
import { privateKeyOf } from '../../../support/ledger/ledger-builders.ts'

const signers = new Map<string, Signer>()

/** Signs as the named party. */
export function signerOf(name: string): (bytes: Uint8Array) => Uint8Array {
  const signer = signers.get(name) ?? createSigner(privateKeyOf(name))
  signers.set(name, signer)
  return signer.sign
}
