/**
 * Checks that no code of `node/` outside `node/keys/` can name a secret. Two rules do that: such code imports only
 * listed names from `node/keys/`, and never mentions a field that holds a secret or a function that takes one.
 */
import { posix } from 'node:path'
import { importsOf } from './architecture-rules.ts'
import type { SourceFile } from './source-files.ts'
import { lineAt } from './source-text.ts'

/** What may be imported from each file of `node/keys/`. None of these names gives a secret. */
const PUBLIC_NAMES: Readonly<Record<string, 'all' | readonly string[]>> = {
  'key-holder.ts': 'all',
  'trustee-port.ts': 'all',
  'signing-rules.ts': 'all',
  'unlocked-keys.ts': ['UnlockedHome', 'KeyPorts', 'HomeKeyPorts', 'decodeUnlockedKeys'],
  'trustee/duty.ts': ['DutyBoard'],
  'trustee/holders.ts': ['SoleTrustee'],
  'trustee/mixer.ts': ['runMixThread'],
  'trustee/sealer.ts': ['Sealer'],
  'private-file.ts': ['readHttpToken'],
}

/** The offline tools run in a command. They pass on its way to ask for the passphrase, and get public keys. */
const OFFLINE_NAMES: Readonly<Record<string, readonly string[]>> = {
  'files/inspect-key.ts': ['inspectKeyFile', 'KeyCondition'],
  'files/key-files.ts': ['PassphraseProvider', 'memoizePassphraseProvider'],
  'files/trustee-forgotten.ts': ['FORGOTTEN_FOLDER', 'loadKeyForgettingRecord'],
}

const SECRET_NAMES: readonly string[] = [
  ...[
    'privateKey',
    'trusteeMonths',
    'trusteeSeed',
    'Signer',
    'createSigner',
    'publicKeyOf',
    'secretScalarOf',
  ],
  ...['deriveBytes', 'deriveScalar', 'derivePeerName', 'createLibp2pTransport'],
  ...['sign', 'signMessage', 'signTransaction', 'signTransactionBy'],
  ...[
    'decryptShare',
    'decryptMessage',
    'createPartialDecryption',
    'createTicketDecryption',
    'makeDecryption',
  ],
  // These write the last-signed record, or let it move down.
  ...['LastSigned', 'createMemoryLastSigned', 'openLastSigned', 'saveLastSigned', 'confirmLastBlock'],
]

/** The names that the files with a prefix may use. */
const EXCEPTIONS: Readonly<Record<string, readonly string[]>> = {
  // Here it is the name of a key's file.
  'node/home/': ['trusteeSeed'],
  'node/offline/': ['trusteeSeed'],
  'node/trustee/standalone/standalone.ts': ['trusteeSeed'],
  // The operator repairs a home while no node runs in it.
  'node/offline/repair.ts': ['saveLastSigned'],
  'node/home/consent.ts': ['confirmLastBlock'],
  // The pages' certificate is no key of the institution.
  'node/web/': ['privateKey'],
  'node/web-host/tls-certificate.ts': ['privateKey'],
}

export function checkSecrets(files: readonly SourceFile[]): readonly string[] {
  return files
    .filter(({ path }) => /^node\/(?!keys\/)/.test(path))
    .flatMap((file) => [...checkKeyImports(file), ...checkSecretNames(file)])
}

function checkKeyImports(file: SourceFile): readonly string[] {
  const lines = file.code.split('\n')
  return importsOf(file).flatMap(({ specifier, line }) => {
    const [, target] = posix.join(posix.dirname(file.path), specifier).split(/^node\/keys\//)
    if (target === undefined) return []
    const isOffline = file.path.startsWith('node/offline/')
    const allowed = PUBLIC_NAMES[target] ?? (isOffline ? OFFLINE_NAMES[target] : undefined) ?? []
    if (allowed === 'all') return []

    // An import without a list of names takes the whole file.
    const list = /^(?:import|export)(?: type)? \{([^}]*)\}/.exec(lines.slice(line - 1).join(' '))?.[1] ?? '*'
    return [...list.matchAll(/(?:type )?([\w$*]+)(?: as \w+)?/g)]
      .filter(([, name]) => !allowed.includes(name!))
      .map(([, name]) => `${file.path}:${line}: imports ${name} from node/keys/${target}`)
  })
}

function checkSecretNames({ path, code, text }: SourceFile): readonly string[] {
  const allowed = Object.entries(EXCEPTIONS).flatMap(([prefix, names]) =>
    path.startsWith(prefix) ? names : [],
  )
  const names = SECRET_NAMES.filter((name) => !allowed.includes(name))
  return [...code.matchAll(new RegExp(`\\b(?:${names.join('|')})\\b`, 'g'))].map(
    (match) => `${path}:${lineAt(text, match.index)}: names ${match[0]}`,
  )
}
