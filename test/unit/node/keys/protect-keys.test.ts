import { strict as assert } from 'node:assert'
import { chmod, readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { genesisFile } from '../../../../core/ledger/genesis.ts'
import { createHome, loadHomeWithKeys } from '../../../../node/keys/files/home-keys.ts'
import { generateNodeKeys, saveKey } from '../../../../node/keys/files/key-files.ts'
import type { KeyProtection } from '../../../../node/keys/files/keystore.ts'
import { setHomeKeysPassphrase, setKeyFilePassphrase } from '../../../../node/keys/files/protect-keys.ts'
import type { NodeKeys } from '../../../../node/keys/key-set.ts'
import { MIN_SCRYPT_N } from '../../../../node/keys/limits.ts'
import { failsWith } from '../../../support/basics/failures.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { aGenesis, privateKeyOf, seededRandom } from '../../../support/ledger/ledger-builders.ts'

const KEYS: Required<NodeKeys> = generateNodeKeys(seededRandom('home'))
const NAMES = ['network.key', 'validator.key', 'trustee.seed'] as const
const FIRST: KeyProtection = { passphrase: 'the first passphrase', scryptN: MIN_SCRYPT_N }
const SECOND: KeyProtection = { passphrase: 'the second passphrase', scryptN: MIN_SCRYPT_N }
const asked = (protection: KeyProtection) => (): Promise<string> => Promise.resolve(protection.passphrase)

/**
 * Makes a home, lets `use` work on it, and checks that its keys are still there under the protection that it
 * names.
 */
async function withHome(
  protection: KeyProtection | undefined,
  use: (home: string) => Promise<KeyProtection | undefined>,
): Promise<void> {
  await inTemporaryDirectory(async (directory) => {
    const home = join(directory, 'home')
    const settings = { name: 'a', listen: [], peers: [], logLevel: 'info' } as const
    await createHome(home, { genesisFile: genesisFile(aGenesis()), settings, keys: KEYS }, protection)
    const after = await use(home)
    const opened = await loadHomeWithKeys(home, after && asked(after))
    assert.deepEqual(opened.keys, KEYS)
    assert.deepEqual((await readdir(join(home, 'keys'))).sort(), [...NAMES].sort(), 'nothing beside the keys')
  })
}

const contents = (home: string): Promise<readonly string[]> =>
  Promise.all(NAMES.map((name) => readFile(join(home, 'keys', name), 'utf8')))
const namesOf = (paths: readonly string[]): readonly string[] =>
  paths.map((path) => path.split('/').at(-1) ?? '')

describe('protecting the keys of a home', () => {
  it('encrypts plain ones, and finds nothing to do the second time', () =>
    withHome(undefined, async (home) => {
      const first = await setHomeKeysPassphrase(home, FIRST)
      assert.deepEqual(namesOf(first.changed), NAMES)
      const before = await contents(home)
      const second = await setHomeKeysPassphrase(home, FIRST)
      assert.deepEqual([second.changed.length, namesOf(second.unchanged)], [0, NAMES])
      assert.deepEqual(await contents(home), before)
      return FIRST
    }))

  it('changes the passphrase, given the present one', () =>
    withHome(FIRST, async (home) => {
      const before = await contents(home)
      await failsWith('passphrase-missing', () => setHomeKeysPassphrase(home, SECOND))
      await failsWith('passphrase-wrong', () => setHomeKeysPassphrase(home, SECOND, async () => 'neither'))
      assert.deepEqual(await contents(home), before, 'nothing was changed')
      assert.equal((await setHomeKeysPassphrase(home, SECOND, asked(FIRST))).changed.length, 3)
      await failsWith('passphrase-wrong', () => loadHomeWithKeys(home, asked(FIRST)))
      return SECOND
    }))

  it('makes them plain again, given the passphrase', () =>
    withHome(FIRST, async (home) => {
      await failsWith('passphrase-missing', () => setHomeKeysPassphrase(home, undefined))
      assert.equal((await setHomeKeysPassphrase(home, undefined, asked(FIRST))).changed.length, 3)
      assert.equal((await setHomeKeysPassphrase(home, undefined)).unchanged.length, 3)
      return undefined
    }))

  it('finishes what a kill broke off, from plain to a passphrase', () =>
    withHome(undefined, async (home) => {
      await setKeyFilePassphrase(join(home, 'keys', 'network.key'), 'network', FIRST)
      await failsWith('passphrase-missing', () => loadHomeWithKeys(home))
      const { changed, unchanged } = await setHomeKeysPassphrase(home, FIRST)
      assert.deepEqual([namesOf(changed), namesOf(unchanged)], [NAMES.slice(1), NAMES.slice(0, 1)])
      return FIRST
    }))

  it('finishes what a kill broke off, from one passphrase to another, and from a passphrase to plain', () =>
    withHome(FIRST, async (home) => {
      await setKeyFilePassphrase(join(home, 'keys', 'network.key'), 'network', SECOND, asked(FIRST))
      await failsWith('passphrase-wrong', () => loadHomeWithKeys(home, asked(FIRST)))
      await setHomeKeysPassphrase(home, SECOND, asked(FIRST))
      await setKeyFilePassphrase(join(home, 'keys', 'validator.key'), 'validator', undefined, asked(SECOND))
      assert.equal((await setHomeKeysPassphrase(home, undefined, asked(SECOND))).changed.length, 2)
      return undefined
    }))

  it('removes the draft that a kill left, which may hold a plain key', () =>
    withHome(FIRST, async (home) => {
      const draft = join(home, 'keys', '.01234567-89ab-cdef-0123-456789abcdef')
      await writeFile(draft, 'a key', { mode: 0o600 })
      await setHomeKeysPassphrase(home, FIRST)
      return FIRST
    }))

  it('writes nothing while one of the keys is damaged or exposed', () =>
    withHome(undefined, async (home) => {
      const seed = join(home, 'keys', 'trustee.seed')
      const good = await contents(home)
      await writeFile(seed, 'damaged')
      await failsWith('key-invalid', () => setHomeKeysPassphrase(home, FIRST), /trustee\.seed/)
      await writeFile(seed, good[2] ?? '')
      await chmod(seed, 0o644)
      await failsWith('key-exposed', () => setHomeKeysPassphrase(home, FIRST), /trustee\.seed/)
      await chmod(seed, 0o600)
      assert.deepEqual(await contents(home), good)
      return undefined
    }))
})

describe('protecting a key outside a home', () => {
  it('leaves other files of its directory alone', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'registrar.key')
      const draft = join(directory, '.01234567-89ab-cdef-0123-456789abcdef')
      await saveKey(path, privateKeyOf('registrar'), 'registrar')
      await writeFile(draft, 'of somebody')
      assert.deepEqual((await setKeyFilePassphrase(path, 'registrar', FIRST)).changed, [path])
      assert.equal(await readFile(draft, 'utf8'), 'of somebody')
      assert.deepEqual((await setKeyFilePassphrase(path, 'registrar', FIRST)).unchanged, [path])
    }))
})
