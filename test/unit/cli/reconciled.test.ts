/** Sealed ballots and voided results in `verify`, `export`, `records` and `election show`. */
import { strict as assert } from 'node:assert'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { aChain, aDraft } from '../../support/ledger/ledger-builders.ts'
import { SEALED, UNSTRUCK } from '../../support/ledger/reconciled.ts'

const { uuid } = aDraft()

describe("the auditor's commands", () => {
  for (const [{ name, play }, verified, shown] of [
    [SEALED, /ballots of 1 voter stayed sealed/, /3 cast, none counting, 1 sealed/],
    [UNSTRUCK, /voided.*each strike that was taken back/s, /4 cast, 2 in the voided result/],
  ] as const)
    it(`accept and explain an election in which ${name}`, async () => {
      const chain = aChain()
      play(chain)
      await withChainCommands(chain, async ({ run, path }) => {
        const said = async (...args: readonly string[]): Promise<string> => {
          const { exitCode, stdout, stderr } = await run(...args)
          assert.equal(exitCode, 0, stderr)
          return stdout.replace(/\s+/g, ' ')
        }
        assert.match(await said('verify', uuid), verified)
        assert.match(await said('election', 'show', uuid), shown)
        assert.match(await said('export', uuid, '--out', path('bridge.bel')), /proofs of the decryptions/)
        assert.match(await said('records', uuid, '--html', path('report.html')), /every check passed/)
      })
    })
})
