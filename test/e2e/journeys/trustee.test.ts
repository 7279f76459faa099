import { strict as assert } from 'node:assert'
import { journey } from '../../support/journeys/journey.ts'
import { AGREE, choosing, NEW_PASSPHRASE, PASSPHRASE } from '../../support/journeys/person.ts'

describe('a trustee without a validator', () => {
  journey(
    'trustee',
    'moves to another machine, allows a count, and destroys its key',
    async (notary, colleague) => {
      const { computer } = notary
      const town = await colleague.startsTown()
      notary.uses({ DIR: 'old' })
      await notary.runs(
        'psephos trustee init --home DIR --name Notary --genesis genesis.json',
        ...NEW_PASSPHRASE,
      )
      // A new trustee has month keys, so this is only another backup.
      await notary.follows('forgetting', 'month-keys', PASSPHRASE, ...NEW_PASSPHRASE)
      await notary.runs('psephos trustee backup --home DIR --out "my backup"', PASSPHRASE, ...NEW_PASSPHRASE)
      notary.uses({ DIR: 'new', FILE: 'genesis.json', '--old-is-stopped': '--unencrypted' })
      await notary.pastes('psephos trustee restore', ['stopped for good?', 'yes'], PASSPHRASE)
      await notary.runs('echo "trusteeMinVoters: 5" >> new/node.yaml')
      const trustee = await notary.starts('psephos trustee run --home DIR --poll 1', 'is running')

      await town.drafts({ trustees: [JSON.parse(computer.read('new/card.json'))] }, colleague)
      await notary.follows('elections', '> voters.csv')
      await colleague.follows('elections', 'credentials generate')
      await colleague.follows('elections', 'roll publish')
      await town.opens()
      await colleague.follows('elections', 'psephos vote', ...choosing('Yes'))
      await town.closes()
      await trustee.sees('psephos trustee allow')
      await notary.runs('psephos trustee allow UUID --home DIR', AGREE)
      await colleague.runs('psephos election result UUID --wait --genesis genesis.json')
      await colleague.sees(/Yes 1 .*No 0 /)
      await trustee.interrupt()

      await town.skipsTo(computer.now() + 40 * 86_400_000)
      const month = new Date(computer.now()).toISOString().slice(0, 7)
      notary.uses({ '2031-03': month })
      await notary.follows('forgetting', '--before', AGREE, ...NEW_PASSPHRASE)
      assert.ok(computer.read(`new/trustee/forgotten/${month}.json`).includes(notary.fill('UUID')))
    },
  )
})
