import assert from 'node:assert/strict'
import { Keyring } from '../../../apps/desk/model/keyring.ts'
import { DeskFolder } from '../../../apps/desk/store/folder.ts'
import { withShiftedClock } from '../../support/basics/shifted-clock.ts'
import { atADesk, PASSPHRASE } from '../../support/desk/desk.ts'
import { keyOf } from '../../support/ledger/ledger-builders.ts'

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
        setHour(0.3)
        assert.equal(await keyring.key('registrar'), undefined)
      }),
    ))
})
