/** A desk that has its network and keys, for stories that begin after that. `desk.test.ts` has the way there. */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type RunningDesk, startDesk } from '../../../apps/desk/server.ts'
import { saveOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { publicKeyOf } from '../../../core/crypto/signatures.ts'
import { loadKey } from '../../../node/keys/files/key-files.ts'
import { MIN_SCRYPT_N } from '../../../node/keys/limits.ts'
import { PASSPHRASE } from '../../support/browser/clerk.ts'
import type { PagesTown } from '../../support/browser/town.ts'

export type SettledDesk = Pick<RunningDesk, 'url' | 'stop'>

/** Starts a desk with these key files of the town. Its keys are cheap to unlock. */
export async function aSettledDesk(
  town: PagesTown,
  folder: string,
  keys: readonly string[],
): Promise<SettledDesk> {
  const backups: Record<string, string> = {}
  for (const file of keys) {
    const office = file === town.administratorKey ? 'administrator' : 'registrar'
    const path = join(folder, 'keys', office, `${office}.key`)
    mkdirSync(dirname(path), { recursive: true })
    const protection = { passphrase: PASSPHRASE, scryptN: MIN_SCRYPT_N }
    const key = await loadKey(file, office)
    const { name } = town.trust.genesis[`${office}s`].find(({ publicKey }) =>
      equalBytes(publicKey, publicKeyOf(key)),
    )!
    await saveOfficeKey(path, key, { office, name }, protection)
    backups[office] = toHex(sha256(readFileSync(path)))
  }
  cpSync(town.genesis, join(folder, 'genesis.json'))
  const settings = { version: 1, peers: town.pages, page: town.pages.slice(0, 1), backups }
  writeFileSync(join(folder, 'desk.json'), JSON.stringify(settings))
  return startDesk({ folder })
}

/** Starts the desks of both registrars. The first registrar is also the administrator. */
export function twoDesks(town: PagesTown): Promise<readonly [SettledDesk, SettledDesk]> {
  return Promise.all([
    aSettledDesk(town, join(town.directory, 'first-desk'), [town.administratorKey, town.registrarKeys[0]]),
    aSettledDesk(town, join(town.directory, 'second-desk'), [town.registrarKeys[1]]),
  ])
}
