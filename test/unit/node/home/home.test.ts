import { strict as assert } from 'node:assert'
import { chmod, mkdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex } from '../../../../core/base/bytes.ts'
import { genesisFile, networkIdOf } from '../../../../core/ledger/genesis.ts'
import { derivePeerName } from '../../../../network/peers/peer-id.ts'
import { readHome } from '../../../../node/home/home.ts'
import type { NodeSettings } from '../../../../node/home/settings.ts'
import { createHome, loadHomeWithKeys } from '../../../../node/keys/files/home-keys.ts'
import { generateNodeKeys } from '../../../../node/keys/files/key-files.ts'
import { MIN_SCRYPT_N } from '../../../../node/keys/limits.ts'
import { deriveTrusteePublicKey } from '../../../../node/keys/trustee-secrets.ts'
import { failsWith } from '../../../support/basics/failures.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { aGenesis, privateKeyOf, seededRandom } from '../../../support/ledger/ledger-builders.ts'

const SETTINGS: NodeSettings = {
  name: 'City of Athens',
  listen: ['/ip4/127.0.0.1/tcp/0'],
  peers: [],
  logLevel: 'info',
}

const PROTECTION = { passphrase: 'a passphrase', scryptN: MIN_SCRYPT_N }

function aHome(): Parameters<typeof createHome>[1] {
  return {
    genesisFile: genesisFile(aGenesis()),
    settings: SETTINGS,
    keys: generateNodeKeys(seededRandom('home')),
  }
}

describe('a home directory', () => {
  it('is read as it was made', async () => {
    await inTemporaryDirectory(async (path) => {
      const content = aHome()
      await createHome(path, content)
      const home = await loadHomeWithKeys(path)
      assert.deepEqual(home.settings, SETTINGS)
      assert.deepEqual(home.keys, content.keys)
      assert.deepEqual(home.networkId, networkIdOf(content.genesisFile))
    })
  })

  it('is read with the key of the network alone for a node without a vote', async () => {
    await inTemporaryDirectory(async (path) => {
      const content = aHome()
      await createHome(path, content)
      // A key that nobody may read is not read.
      await chmod(join(path, 'keys', 'validator.key'), 0o644)
      const { keys } = await loadHomeWithKeys(path, undefined, 'network key')
      assert.deepEqual(keys, { network: content.keys.network })
      await failsWith('key-exposed', () => loadHomeWithKeys(path))
    })
  })

  it('keeps its keys in hexadecimal, for the owner alone', async () => {
    await inTemporaryDirectory(async (path) => {
      const content = aHome()
      await createHome(path, content)
      for (const name of ['network.key', 'validator.key', 'trustee.seed']) {
        const { mode } = await stat(join(path, 'keys', name))
        assert.equal(mode & 0o777, 0o600, name)
      }
      assert.equal((await stat(join(path, 'keys'))).mode & 0o777, 0o700)
      const text = await readFile(join(path, 'keys', 'network.key'), 'utf8')
      assert.equal(text, `${toHex(content.keys.network)}\n`)
    })
  })

  it('belongs to an observer without a validator key', async () => {
    await inTemporaryDirectory(async (path) => {
      const content = aHome()
      await createHome(path, { ...content, keys: { network: content.keys.network } })
      assert.deepEqual((await loadHomeWithKeys(path)).keys, { network: content.keys.network })
    })
  })

  it('is never written over', async () => {
    await inTemporaryDirectory(async (path) => {
      await createHome(path, aHome())
      const other = { ...aHome(), keys: generateNodeKeys(seededRandom('another home')) }
      await failsWith('home-exists', () => createHome(path, other))
      assert.deepEqual((await loadHomeWithKeys(path)).keys, aHome().keys)
    })
  })

  it('is not begun with a genesis file or settings that are wrong', async () => {
    await inTemporaryDirectory(async (path) => {
      const home = join(path, 'home')
      await failsWith('genesis-invalid', () =>
        createHome(home, { ...aHome(), genesisFile: new Uint8Array(3) }),
      )
      await failsWith('settings-invalid', () =>
        createHome(home, { ...aHome(), settings: { ...SETTINGS, name: '' } }),
      )
      await assert.rejects(stat(home))
    })
  })

  it('names what is missing or wrong', async () => {
    await inTemporaryDirectory(async (path) => {
      await failsWith('home-missing', () => loadHomeWithKeys(join(path, 'nowhere')))
      const empty = join(path, 'empty')
      await mkdir(empty)
      await failsWith('home-missing', () => loadHomeWithKeys(empty))
      const home = join(path, 'home')
      await createHome(home, aHome())
      await writeFile(join(home, 'keys', 'validator.key'), 'not a key\n')
      await failsWith('key-invalid', () => loadHomeWithKeys(home))
      await writeFile(join(home, 'genesis.json'), '{}')
      await failsWith('genesis-invalid', () => loadHomeWithKeys(home))
    })
  })

  it('with a passphrase has every key encrypted, and asks for it once', async () => {
    await inTemporaryDirectory(async (path) => {
      const content = aHome()
      const made = await createHome(path, content, PROTECTION)
      let asked = 0
      const opened = await loadHomeWithKeys(path, async () => {
        asked++
        return PROTECTION.passphrase
      })
      assert.deepEqual(opened, made)
      assert.deepEqual(opened.keys, content.keys)
      assert.equal(asked, 1)
      for (const name of ['network.key', 'validator.key', 'trustee.seed']) {
        const text = await readFile(join(path, 'keys', name), 'utf8')
        assert.match(text, /^\{"version":1,/)
        for (const key of Object.values(content.keys)) assert.ok(!text.includes(toHex(key)))
      }
      await failsWith('passphrase-missing', () => loadHomeWithKeys(path))
      await failsWith('passphrase-wrong', () => loadHomeWithKeys(path, async () => 'another'), /network\.key/)
    })
  })

  it('asks for no passphrase where no key is encrypted', async () => {
    await inTemporaryDirectory(async (path) => {
      await createHome(path, aHome())
      await loadHomeWithKeys(path, () => assert.fail('asked'))
    })
  })

  it('does not open with its encrypted keys swapped', async () => {
    await inTemporaryDirectory(async (path) => {
      await createHome(path, aHome(), PROTECTION)
      const [validator, seed] = [join(path, 'keys', 'validator.key'), join(path, 'keys', 'trustee.seed')]
      await rename(validator, `${seed}.other`)
      await rename(seed, validator)
      await rename(`${seed}.other`, seed)
      await failsWith(
        'passphrase-wrong',
        () => loadHomeWithKeys(path, async () => PROTECTION.passphrase),
        /validator/,
      )
    })
  })

  it('says its peer id and the card of its trustee without any key', async () => {
    await inTemporaryDirectory(async (path) => {
      const content = aHome()
      await createHome(path, content, PROTECTION)
      assert.equal((await readHome(path)).peerId, derivePeerName(content.keys.network))
      const card = JSON.parse(await readFile(join(path, 'card.json'), 'utf8'))
      const publicKey = toHex(deriveTrusteePublicKey(content.keys.trusteeSeed ?? new Uint8Array(0)))
      assert.deepEqual(card, { name: SETTINGS.name, publicKey })
      const observer = join(path, 'observer')
      await createHome(observer, { ...content, keys: { network: content.keys.network } })
      await assert.rejects(stat(join(observer, 'card.json')))
    })
  })

  it('does without a file of its peer id, and refuses a wrong one', async () => {
    await inTemporaryDirectory(async (path) => {
      const { peerId } = await createHome(path, aHome())
      await rm(join(path, 'peer-id'))
      assert.equal((await readHome(path)).peerId, undefined)
      assert.equal((await loadHomeWithKeys(path)).peerId, peerId)
      await writeFile(join(path, 'peer-id'), `${derivePeerName(privateKeyOf('another'))}\n`)
      await failsWith('settings-invalid', () => loadHomeWithKeys(path), new RegExp(peerId))
      await writeFile(join(path, 'peer-id'), 'somebody\n')
      await failsWith(
        'settings-invalid',
        () => readHome(path),
        /peer-id is not the peer id of an Ed25519 key/,
      )
    })
  })
})
