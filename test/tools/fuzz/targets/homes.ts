/** Files of a home under a passphrase that is known, and a home on a disk. */
import { mkdtempSync, rmSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { utf8 } from '../../../../core/base/bytes.ts'
import { genesisFile } from '../../../../core/ledger/genesis.ts'
import { readHome } from '../../../../node/home/home.ts'
import { createHome } from '../../../../node/keys/files/home-keys.ts'
import { decodeKeyFile, generateNodeKeys } from '../../../../node/keys/files/key-files.ts'
import { decodeKeystore, encryptKey } from '../../../../node/keys/files/keystore.ts'
import {
  decodeTrusteeBackup,
  decryptTrusteeBackup,
  encryptTrusteeBackup,
} from '../../../../node/keys/files/trustee-backup.ts'
import { MIN_SCRYPT_N } from '../../../../node/keys/limits.ts'
import { NodeError } from '../../../../node/system/error.ts'
import { aGenesis, privateKeyOf, seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { declaredLater } from '../target.ts'
import type { DecodeOutcome, FuzzTarget } from '../types.ts'

const PROTECTION = { passphrase: 'a passphrase for the safe', scryptN: MIN_SCRYPT_N }
/**
 * A file may ask for a second of scrypt and a GiB, which is the price of a strong passphrase; here it would
 * only cost time.
 */
const COSTLY: DecodeOutcome = { isTaken: false, why: 'as good as a wrong passphrase, and costlier' }

/** A keystore, a backup and a peer id, mutated where a node opens them. */
export async function openedHomes(): Promise<readonly FuzzTarget[]> {
  const random = seededRandom('fuzz homes')
  const seed = privateKeyOf('a trustee')
  const keystore = await encryptKey(seed, 'network', PROTECTION, random)
  const trustee = { name: 'Notary', networkId: privateKeyOf('a network'), seed }
  const backup = await encryptTrusteeBackup(trustee, PROTECTION, random)
  const months = { month: 24_374, key: privateKeyOf('a month'), isBackedUp: true }
  const withMonths = await encryptTrusteeBackup({ ...trustee, months }, PROTECTION, random)
  return [
    {
      name: 'keystore under its passphrase',
      covers: ['node/keys/files/key-files.ts decodeKeyFile', 'node/keys/files/keystore.ts decryptKey'],
      form: 'json',
      samples: [keystore],
      take: async (input) => {
        const decoded = decodeKeystore(input)
        if (decoded.ok && decoded.value.kdf.n !== MIN_SCRYPT_N) return COSTLY
        return declaredLater(NodeError, async () => {
          await decodeKeyFile('a.key', input, 'network', async () => PROTECTION.passphrase)
          return undefined
        })
      },
    },
    {
      name: 'backup under its passphrase',
      covers: ['node/keys/files/trustee-backup.ts decryptTrusteeBackup'],
      form: 'json',
      samples: [backup, withMonths],
      take: async (input) => {
        const decoded = decodeTrusteeBackup(input)
        if (!decoded.ok) return { isTaken: false, why: decoded.error.code }
        if (decoded.value.kdf.n !== MIN_SCRYPT_N) return COSTLY
        const opened = await decryptTrusteeBackup(decoded.value, PROTECTION.passphrase)
        return opened.ok ? { isTaken: true } : { isTaken: false, why: opened.error.code }
      },
    },
    await peerIdOfHome(),
  ]
}

/** A home on a disk, of which one file is the input; the others have targets of their own. */
async function peerIdOfHome(): Promise<FuzzTarget> {
  const parent = mkdtempSync(join(tmpdir(), 'psephos-fuzz-'))
  process.once('exit', () => rmSync(parent, { recursive: true, force: true }))
  const directory = join(parent, 'home')
  const { peerId } = await createHome(directory, {
    genesisFile: genesisFile(aGenesis()),
    settings: { name: 'City', listen: [], peers: [], logLevel: 'info' },
    keys: generateNodeKeys(seededRandom('fuzz home')),
  })
  return {
    name: 'home with any peer id',
    covers: ['node/home/home.ts readHome'],
    form: 'text',
    samples: [utf8(`${peerId}\n`)],
    share: { of: 0.1, why: 'each is written to a disk; the other files of a home are targets of their own' },
    take: (input) =>
      declaredLater(NodeError, async () => {
        await writeFile(join(directory, 'peer-id'), input)
        await readHome(directory)
        return undefined
      }),
  }
}
