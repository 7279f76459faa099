/** `psephos vote --receipt`, repeated after a ballot with return codes became final. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { verifyReceipt } from '../../../client/voting/receipt.ts'
import { unwrap } from '../../../core/base/result.ts'
import { answersFile } from '../../support/basics/answers-file.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { ADA, publicIn } from '../../support/client/voters-with-codes.ts'
import { aChain, extend } from '../../support/ledger/ledger-builders.ts'
import { aDraftWithReturnCodes, keyedElection } from '../../support/ledger/return-codes.ts'

describe('psephos vote, repeated for the check numbers', () => {
  it('goes on without a receipt, writes that of the earlier ballot, and overwrites no file', () => {
    const [chain, opensAt] = [aChain(), Date.now()]
    extend(chain, [], opensAt - 10_000)
    const draft = aDraftWithReturnCodes({ opensAt, closesAt: opensAt + 3_600_000 })
    keyedElection(chain, draft, [{ credential: publicIn(draft.uuid, ADA), weight: 1n }])
    extend(chain, [], opensAt)
    return withChainCommands(chain, async ({ run, path, write }) => {
      // These peers give no envelopes, so each run keeps the ballot's opening.
      const given = [
        '--credential',
        write('code', ADA),
        '--answers',
        answersFile('[[1,0]]'),
        '--keep',
        path('kept'),
      ]
      const vote = async (...more: readonly string[]): Promise<string> => {
        const { stdout, stderr } = await run('vote', draft.uuid, ...given, '--timeout', '1', ...more)
        return (stdout + stderr).replace(/\s+/g, ' ')
      }
      const first = await vote('--receipt', path('code/below-a-file'))
      assert.match(await vote('--receipt', path('receipt')), /earlier ballot counts.*receipt can be checked/)
      assert.ok(first.includes(unwrap(verifyReceipt(readFileSync(path('receipt'), 'utf8'), chain)).tracker))
      assert.doesNotMatch(await vote('--receipt', path('receipt')), /no receipt was written/)
      assert.match(await vote('--receipt', path('code')), /no receipt was written.*asking the trustees/)
    })
  })
})
