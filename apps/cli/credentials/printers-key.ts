/** Loads the key of `--key` for the commands that write or read the secret of return codes. */
import { publicKeyOf } from '../../../core/crypto/signatures.ts'
import { decodeKeyFile } from '../../../node/keys/files/key-files.ts'
import { isKeystore } from '../../../node/keys/files/keystore.ts'
import { readKeyFile } from '../../../node/keys/private-file.ts'
import type { Wording } from '../../office/base/format/wording.ts'
import type { SigningKey } from '../../office/network/session.ts'
import { isEncrypted, loadReturnSecrets } from '../../office/register/codes/return-secret.ts'
import type { Prompter } from '../prompter.ts'

export interface KeyOption {
  readonly key?: string
}

/** Returns the registrar's key, and whether its file is encrypted. Undefined without `--key`. */
export async function loadPrintersKey(
  { key: path }: KeyOption,
  prompter: Pick<Prompter, 'passphrase'>,
): Promise<(SigningKey & { readonly isEncrypted: boolean }) | undefined> {
  if (path === undefined) return undefined

  const file = await readKeyFile(path)
  const privateKey = await decodeKeyFile(path, file, 'registrar', prompter.passphrase(path))
  return { privateKey, publicKey: publicKeyOf(privateKey), isEncrypted: isKeystore(file) }
}

/** Returns the key with which a new secret is encrypted. An unencrypted key would protect nothing. */
export async function loadEncryptingKey(
  options: KeyOption,
  prompter: Pick<Prompter, 'passphrase'>,
): Promise<SigningKey | undefined> {
  const key = await loadPrintersKey(options, prompter)
  return key?.isEncrypted ? key : undefined
}

/** Says whether the new secret in a directory is encrypted. Undefined without return codes. */
export async function describeSecret(directory: string, { stress }: Wording): Promise<string | undefined> {
  const [secret] = await loadReturnSecrets(directory)
  return (
    secret &&
    (isEncrypted(secret)
      ? 'The secret of the check numbers is encrypted. Give the same --key to psephos credentials letters.'
      : `The secret of the check numbers is ${stress('not encrypted')}. To encrypt it, make the codes with --key and ` +
        "the printer's encrypted key.")
  )
}
