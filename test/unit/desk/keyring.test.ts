import assert from 'node:assert/strict'
import { Keyring } from '../../../apps/desk/model/keyring.ts'
import { DeskFolder } from '../../../apps/desk/store/folder.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import { withShiftedClock } from '../../support/basics/shifted-clock.ts'
import { atADesk, PASSPHRASE } from '../../support/desk/desk.ts'
import { dayIn, formFields } from '../../support/desk/desk-drafts.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { extend, keyOf } from '../../support/ledger/ledger-builders.ts'

describe("a desk's keyring", () => {
  it('opens both keys with their passphrase, until the clerk locks them', () =>
    atADesk(async ({ folder }) => {
      const keyring = new Keyring(await DeskFolder.open(folder))
      for (const wrong of ['', 'six red pears'])
        assert.equal(await keyring.unlock('registrar', wrong), undefined)
      assert.deepEqual((await keyring.unlock('registrar', PASSPHRASE))?.publicKey, keyOf('registrar 1'))
      assert.deepEqual((await keyring.key('administrator'))?.publicKey, keyOf('administrator 1'))
      keyring.lock()
      assert.deepEqual([await keyring.key('registrar'), keyring.until], [undefined, undefined])
    }))

  it('locks a quarter of an hour after the passphrase, however often the key was used', () =>
    atADesk(({ folder }) =>
      withShiftedClock(0, async (setHour) => {
        const keyring = new Keyring(await DeskFolder.open(folder))
        await keyring.unlock('registrar', PASSPHRASE)
        setHour(0.2)
        assert.ok(await keyring.unlock('registrar', ''))
        assert.ok(keyring.fileKey('codes'))
        setHour(0.3)
        assert.deepEqual([keyring.fileKey('codes'), keyring.fileKey('register')?.length], [undefined, 32])
        assert.equal(await keyring.key('registrar'), undefined)
      }),
    ))

  it("locks with a meeting's button, and shows a meeting's open keys on every page", () =>
    atADesk(
      async (s) => {
        const { browser, chain } = s
        extend(chain, [], Date.now())
        const empty = formFields((await browser.open('new-meeting')).text)
        await browser.send('new-meeting', {
          ...empty,
          'opens-date': dayIn(3),
          'opens-time': '18:00',
          'closes-date': dayIn(3),
          'closes-time': '23:00',
          name: 'Club',
          motions: '2',
          spares: '0',
          passphrase: PASSPHRASE,
        })
        const election = elections(chain.state)[0]!.draft.uuid
        await bringList(browser, election, 'name\nAda\nBen\nCy\n')
        await browser.send('codes', { election, passphrase: PASSPHRASE })
        const isOpen = async () => /action="lock"/.test((await browser.open('elections')).text)
        await browser.post('meeting', { election, does: 'unlock', passphrase: PASSPHRASE })
        await browser.post('meeting', { election, does: 'lock' })
        const openAfterLock = await isOpen()
        await browser.post('lock', {})
        assert.match(
          (await browser.post('meeting', { election, does: 'unlock', passphrase: PASSPHRASE })).text,
          /value="lock"/,
        )
        assert.deepEqual(
          { openAfterLock, shownWhileOpen: await isOpen() },
          { openAfterLock: false, shownWhileOpen: true },
        )
      },
      { registrars: 1 },
    ))
})
