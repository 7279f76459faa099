/** The keys of a desk: made, brought, copied. */
import { strict as assert } from 'node:assert'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { toHex } from '../../../core/base/bytes.ts'
import { loadKey } from '../../../node/keys/files/key-files.ts'
import { atADesk, PASSPHRASE } from '../../support/desk/desk.ts'
import { keyOf, privateKeyOf } from '../../support/ledger/ledger-builders.ts'

const plain = (name: string): Uint8Array => Buffer.from(`${toHex(privateKeyOf(name))}\n`)

describe("the desk's keys", () => {
  it('are made with a name and a passphrase, and registered by a card', () =>
    atADesk(async ({ browser, folder }) => {
      rmSync(join(folder, 'keys'), { recursive: true })
      const fields = { office: 'registrar', does: 'create', name: 'Ada <i>', passphrase: PASSPHRASE }
      assert.match((await browser.send('key', { ...fields, again: 'x' })).text, /are different/)
      assert.ok(!existsSync(join(folder, 'keys')), 'a mistake writes nothing')
      assert.equal((await browser.send('key', { ...fields, again: PASSPHRASE })).page, 'backup')
      const path = join(folder, 'keys/registrar/registrar.key')
      assert.equal((await loadKey(path, 'registrar', async () => PASSPHRASE)).length, 32)
      const page = await browser.open('keys')
      assert.match(
        page.text,
        /has the key of &quot;Ada &lt;i&gt;&quot;, but the network has not registered it yet/,
      )
      const card = JSON.parse((await browser.open('card?office=registrar')).text)
      assert.equal(card.name, 'Ada <i>')
      await browser.send('key', { ...fields, name: 'Ben', again: PASSPHRASE })
      assert.equal(JSON.parse((await browser.open('card?office=registrar')).text).name, 'Ada <i>')
    }))

  it('can be imported without unfolding anything, above the form for a new key', () =>
    atADesk(async ({ browser }) => {
      const [main] = /<main.*<\/main>/s.exec((await browser.open('key?office=registrar')).text)!
      assert.match(main, /Import this key.*Make the key/s)
      assert.doesNotMatch(main, /<details/)
    }))

  it('can be brought if the network knows them for this office', () =>
    atADesk(async ({ browser, folder }) => {
      rmSync(join(folder, 'keys'), { recursive: true })
      const bring = (office: string, file: Uint8Array): ReturnType<typeof browser.send> =>
        browser.send('key', { office, does: 'take', file, 'file-passphrase': PASSPHRASE })
      assert.match(
        (await bring('administrator', plain('registrar 2'))).text,
        /This key is not registered for this role/,
      )
      assert.match((await bring('registrar', Buffer.from('no key'))).text, /This file is not a key/)
      assert.equal((await bring('registrar', plain('registrar 2'))).page, 'backup')
      assert.match((await browser.open('keys')).text, /You hold this role as &quot;registrar 2&quot;/)
      const card = JSON.parse((await browser.open('card?office=registrar')).text)
      assert.equal(card.publicKey, toHex(keyOf('registrar 2')))
      assert.match(readFileSync(join(folder, 'keys/registrar/registrar.key'), 'utf8'), /"scrypt"/)
    }))

  it('are the subject of a reminder until the clerk has shown a copy of each', () =>
    atADesk(async ({ browser, folder }) => {
      const isReminded = async (): Promise<boolean> =>
        (await browser.open('elections')).text.includes('no checked backup copy')
      assert.ok(await isReminded())
      for (const office of ['administrator', 'registrar']) {
        assert.match(
          (await browser.send('backup', { copy: plain('registrar 1') })).text,
          /does not match any key/,
        )
        const copy = readFileSync(join(folder, 'keys', office, `${office}.key`))
        assert.equal((await browser.open(`key-file?office=${office}`)).text, copy.toString())
        assert.equal((await browser.send('backup', { copy })).status, 200)
      }
      assert.ok(!(await isReminded()))
    }))
})
