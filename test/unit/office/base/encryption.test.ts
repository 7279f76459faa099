/** The encryption of codes and registers in a desk's folder. */
import { strict as assert } from 'node:assert'
import { createDecipheriv, hkdfSync } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { keyKindOf } from '../../../../apps/desk/store/files.ts'
import { changeFile } from '../../../../apps/office/base/files/change-file.ts'
import {
  decryptStored,
  deriveFileKey,
  encryptBelow,
  encryptLike,
  LockedError,
  requireUnlocked,
  type SecretKind,
} from '../../../../apps/office/base/files/encryption.ts'
import {
  readText,
  replaceFile,
  replaceFileBy,
  writeNewFileOf,
} from '../../../../apps/office/base/files/read-write.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

const PRIVATE_KEY = new Uint8Array(32).fill(7)
const TEXT = 'name,credential\nZoë,a secret\n'
const CODES_LINE = 'psephos/encrypted/1 codes\n'

interface Desk {
  readonly root: string
  /** Returns a path in the encrypted folder, and creates its directory. */
  readonly path: (name: string) => string
  /** The keys that are unlocked. */
  readonly keys: Map<SecretKind, Uint8Array>
  readonly release: () => void
}

function atDesk(use: (desk: Desk) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (root) => {
    const keys = new Map<SecretKind, Uint8Array>(
      (['codes', 'register'] as const).map((kind) => [kind, deriveFileKey(PRIVATE_KEY, kind)]),
    )
    const release = encryptBelow(join(root, 'desk'), (kind) => keys.get(kind), keyKindOf)
    const path = (name: string): string => {
      mkdirSync(dirname(join(root, 'desk', name)), { recursive: true })
      return join(root, 'desk', name)
    }
    await use({ root, path, keys, release }).finally(release)
  })
}

async function stored(path: string): Promise<Buffer> {
  await replaceFile(path, TEXT)
  return readFileSync(path)
}

const read = (path: string): Promise<string> => readText(path, 1000)
const firstLineOf = (bytes: Buffer): string => bytes.toString().split('\n')[0]!

describe('an encrypted file', () => {
  it('is a line, a nonce, AES-256-GCM and a tag, whichever function writes it', () =>
    atDesk(async ({ path, keys }) => {
      const writers = [
        (file: string) => replaceFile(file, TEXT),
        (file: string) => changeFile(file, async () => TEXT),
        (file: string) => writeNewFileOf(file, [TEXT.slice(0, 5), Buffer.from(TEXT.slice(5))], 0o600),
      ]
      for (const [i, write] of writers.entries()) {
        const file = path(`${i}/credentials.csv`)
        await write(file)

        const bytes = readFileSync(file)
        assert.equal(bytes.subarray(0, CODES_LINE.length).toString(), CODES_LINE)
        const body = bytes.subarray(CODES_LINE.length)
        const cipher = createDecipheriv('aes-256-gcm', keys.get('codes')!, body.subarray(0, 12))
        cipher.setAuthTag(body.subarray(-16))
        assert.equal(Buffer.concat([cipher.update(body.subarray(12, -16)), cipher.final()]).toString(), TEXT)
        assert.equal(await read(file), TEXT)
      }
    }))

  it('has a new nonce each time, also for the same content', () =>
    atDesk(async ({ path }) => {
      const nonces = new Set<string>()
      for (let i = 0; i < 3; i++)
        nonces.add(toHex((await stored(path('credentials.csv'))).subarray(CODES_LINE.length).subarray(0, 12)))
      assert.equal(nonces.size, 3)
    }))

  it('is refused if any byte after its first line is changed, or if it is cut or extended', () =>
    atDesk(async ({ path }) => {
      const file = path('credentials.csv')
      const bytes = await stored(file)
      const damaged: Uint8Array[] = [Buffer.concat([bytes, Buffer.of(0)])]
      for (let at = CODES_LINE.length; at < bytes.length; at++)
        damaged.push(
          bytes.map((byte, i) => (i === at ? byte ^ 1 : byte)),
          bytes.subarray(0, at),
        )
      for (const one of damaged) assert.throws(() => decryptStored(file, one), { code: 'desk-damaged' })
    }))

  it('opens neither as a register if it has codes, nor with the key of another registrar', () =>
    atDesk(async ({ path, keys }) => {
      const file = path('credentials.csv')
      const body = (await stored(file)).subarray(CODES_LINE.length)
      const relabelled = Buffer.concat([Buffer.from('psephos/encrypted/1 register\n'), body])
      assert.throws(() => decryptStored(file, relabelled), { code: 'desk-damaged' })

      keys.set('codes', deriveFileKey(new Uint8Array(32).fill(8), 'codes'))
      await assert.rejects(read(file), { code: 'desk-damaged' })
    }))

  it('has the key that HKDF derives from the signing key and its first line', () => {
    for (const kind of ['codes', 'register'] as const) {
      const key = hkdfSync('sha256', PRIVATE_KEY, '', `psephos/encrypted/1 ${kind}`, 32)
      assert.equal(toHex(deriveFileKey(PRIVATE_KEY, kind)), toHex(new Uint8Array(key)))
    }
  })

  it('cannot be read outside its desk', () =>
    atDesk(async ({ path, release }) => {
      await stored(path('register-1.csv'))
      release()
      await assert.rejects(read(path('register-1.csv')), { code: 'file-unreadable' })
      await requireUnlocked(path('register-1.csv'))
    }))
})

describe('the folder of a desk', () => {
  it('encrypts each file with the key of its group', () =>
    atDesk(async ({ path }) => {
      const registers = ['register.csv', 'register-for-mails.csv', 'reserve-register.csv', 'registers.zip']
      const kinds = {
        codes: ['credentials/credentials.csv', 'credentials.roll-1/spare-codes.csv'],
        register: [
          ...registers.map((name) => `credentials/${name}`),
          'credentials.new-1/paper/register.csv',
          'register-received-1-registers.zip',
          ...['voters-1.csv', 'paper.json', 'paper-1.xlsx', 'who-voted.xlsx'],
          ...['register-added.json', 'credentials/register-added.json'],
        ],
      }
      for (const [kind, names] of Object.entries(kinds))
        for (const name of names)
          assert.equal(firstLineOf(await stored(path(name))), `psephos/encrypted/1 ${kind}`, name)

      const companions = ['credentials/roll.json', 'register-offered-roll.json']
      for (const name of [...companions, 'enrolment/lists/register.csv', '../desk-2/credentials.csv'])
        assert.equal((await stored(path(name))).toString(), TEXT, name)
    }))

  it('encrypts a file that no group names, or refuses it', () =>
    atDesk(async ({ path, keys }) => {
      for (const name of [
        'proxies.csv',
        'proxies/roll.json',
        'credentials/credentials.xlsx',
        'credentials/voters/1-Ada.txt',
      ]) {
        assert.equal(`${firstLineOf(await stored(path(name)))}\n`, CODES_LINE, name)
        assert.equal(await read(path(name)), TEXT)
      }

      await assert.rejects(
        replaceFileBy(path('new.csv'), (file) => file.write(TEXT)),
        /must be encrypted/,
      )
      keys.delete('codes')
      await assert.rejects(stored(path('new.csv')), LockedError)
    }))

  it('neither reads nor writes locked codes, while its registers and older plain files stay open', () =>
    atDesk(async ({ path, keys }) => {
      const [codes, register, older] = [
        path('credentials.csv'),
        path('register-1.csv'),
        path('spare-codes.csv'),
      ]
      const before = await stored(codes)
      await stored(register)
      writeFileSync(older, TEXT)
      await requireUnlocked(codes)
      keys.delete('codes')

      await assert.rejects(read(codes), LockedError)
      await assert.rejects(requireUnlocked(codes), { code: 'passphrase-missing' })
      await assert.rejects(replaceFile(codes, 'new'), LockedError)
      await assert.rejects(
        changeFile(codes, async () => 'new'),
        LockedError,
      )
      assert.deepEqual([readFileSync(codes), readdirSync(dirname(codes)).length], [before, 3])
      for (const file of [register, older, path('missing/credentials.csv')]) await requireUnlocked(file)
      assert.deepEqual([await read(register), await read(older)], [TEXT, TEXT])

      await assert.rejects(read(codes), { code: 'passphrase-missing', kind: 'codes' })
      await assert.rejects(read(path('missing.csv')), { code: 'file-not-found' })
      keys.delete('register')
      await assert.rejects(requireUnlocked(register), LockedError)
    }))

  it('lends its keys to a temporary directory, but only for content from the desk', () =>
    atDesk(async ({ root, path }) => {
      const file = join(root, 'unpacked')
      for (const [source, firstLine] of [
        [path('credentials/registers.zip'), 'psephos/encrypted/1 register'],
        [join(root, 'registers.zip'), 'name,credential'],
      ] as const) {
        const release = encryptLike(source, root)
        assert.equal(firstLineOf(await stored(file).finally(release)), firstLine)
      }
    }))

  it('uses the keys of a practice below it for the practice', () =>
    atDesk(async ({ path }) => {
      const release = encryptBelow(path('practice'), () => undefined, keyKindOf)
      await assert.rejects(stored(path('practice/credentials.csv')).finally(release), LockedError)
    }))
})
