/** The desk's list after a signature under a strike has been retracted without it. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../../core/base/bytes.ts'
import { atADesk, PASSPHRASE as passphrase } from '../../../support/desk/desk.ts'
import { aClosedVote, duePages, paperLine } from '../../../support/desk/ending.ts'
import { strike, takeOver } from '../../../support/desk/registrar.ts'
import { credentialOf } from '../../../support/ledger/changes.ts'
import { aStrike, extend } from '../../../support/ledger/ledger-builders.ts'

describe('a retraction that the desk has not noted', () => {
  it('can be repeated although no strike waits, so that the desk forgets the voter', () =>
    atADesk(async ({ browser, chain, restart }) => {
      const election = aClosedVote(chain, { paper: true, release: true, leastBallots: 3 }, [3, 2])
      await takeOver(browser, election, paperLine(0))
      await strike(browser, election, { trust: 'yes' })
      extend(chain, [aStrike(chain, election, 'registrar 1', [0], true)])

      const restarted = await restart()
      assert.ok((await duePages(restarted, election)).includes('paper'))
      await restarted.send('retract-strike', { election, voter: toHex(credentialOf(0)), passphrase })
      assert.ok(!(await duePages(await restart(), election)).includes('paper'))
    }))
})
