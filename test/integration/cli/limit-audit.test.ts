/** An audit that has not checked a budget's limits says so in every door, and accuses nobody. */

import { strict as assert } from 'node:assert'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { TEXTS as RESULTS_TEXTS } from '../../../apps/locales/compiled/results.ts'
import { streamZip } from '../../../apps/office/base/files/zip.ts'
import { drawOutcome } from '../../../apps/pages/results/recount/outcome.ts'
import { companionFileOf } from '../../../client/archive/companion.ts'
import { proofsFileOf } from '../../../client/archive/proofs.ts'
import { concatAll } from '../../../core/base/bytes.ts'
import { auditArchive, openAudit } from '../../../core/election/audit/audit.ts'
import { encodeLimitLine } from '../../../core/election/audit/proofs-file.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { archiveOf, viewOf } from '../../support/client/certified-peers.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { declareAll, decrypt } from '../../support/client/declared.ts'
import { drawnText } from '../../support/client/drawn-text.ts'
import { assertFails, assertShows } from '../../support/doors/outcomes.ts'
import {
  aChain,
  anOpenElection,
  closeElection,
  extend,
  recordOf,
} from '../../support/ledger/ledger-builders.ts'
import {
  AT_LIMIT,
  aBudgetDraft,
  aLimitedBallot,
  ONE_CENT_OVER,
} from '../../support/ledger/limited-election.ts'
import { runCommand } from '../../support/processes/command-line.ts'

/** Declares a budget with two ballots. If `isOver`, the validators have accepted a second one that breaks the limit. */
async function aDeclaredBudget(isOver = false) {
  const chain = aChain()
  const uuid = anOpenElection(chain, { draft: aBudgetDraft(), voters: 2 })
  const second = aLimitedBallot(chain, uuid, 1, [isOver ? ONE_CENT_OVER : AT_LIMIT])
  const cast = [
    aLimitedBallot(chain, uuid, 0, [AT_LIMIT]).honest(),
    isOver ? second.forged()[0]! : second.honest(),
  ]
  for (const transaction of cast) extend(chain, [transaction], undefined, () => true)
  closeElection(chain, uuid)
  decrypt(chain, uuid)
  declareAll(chain, [uuid])
  extend(chain, [])

  const record = recordOf(chain, uuid)
  const [proofs, swapped] = [cast, cast.toReversed()].map((from) => {
    const lines = cast.map(({ ballot }, i) => encodeLimitLine(ballotId(ballot), from[i]!.limitProof))
    return proofsFileOf(record, concatAll(lines))!
  }) as [Uint8Array, Uint8Array]
  const bel = await archiveOf(viewOf(chain), uuid)
  return { chain, uuid, record, bel, proofs, swapped, companion: companionFileOf(record)! }
}

describe('the audit of a budget with limits', () => {
  let budget: Awaited<ReturnType<typeof aDeclaredBudget>>
  before(async () => {
    budget = await aDeclaredBudget()
  })

  it('certifies on the page only with both files, and otherwise asks for them', async () => {
    const { bel, proofs, companion, record } = budget
    const head = openAudit(bel).head!
    const draw = (files: readonly (Uint8Array | undefined)[], known: typeof record | undefined) => {
      const outcome = {
        report: auditArchive(bel, undefined, undefined, ...files),
        head,
        seconds: 1,
        record: known,
      }
      return drawnText((words) => drawOutcome(words, outcome, () => {}).body)
    }

    assertShows(await draw([proofs, companion], record), RESULTS_TEXTS.recount.agrees)
    for (const files of [[], [proofs], [undefined, companion]]) {
      const text = await draw(files, record)
      assertShows(text, RESULTS_TEXTS.recount.incomplete)
      assert.doesNotMatch(text, /certified result|evidence|failed/i)
      assertShows(await draw(files, undefined), RESULTS_TEXTS.recount.limitsUnchecked)
    }
  })

  it('says in the command and in its report that a file is missing', () =>
    withChainCommands(budget.chain, async ({ path }) => {
      writeFileSync(path('e.bel'), budget.bel)
      for (const given of ['bel', 'proofs', 'companion'] as const) {
        writeFileSync(path(`e.${given}`), budget[given])
        const ran = await runCommand(['audit', path('e.bel'), '--html', path(`${given}.html`)])
        const page = readFileSync(path(`${given}.html`), 'utf8')
        assert.equal(ran.exitCode, given === 'bel' ? 0 : 1)
        assertShows(page, RESULTS_TEXTS.recount.limitsUnchecked)
        assert.doesNotMatch(
          page + ran.stdout + ran.stderr,
          /not prove its result|has failed|FAILED|Not sound/,
        )
        if (given !== 'bel') rmSync(path(`e.${given}`))
      }
    }))

  it("verifies a dossier's own proofs if its archive comes separately", () =>
    withChainCommands(budget.chain, async ({ run, path }) => {
      await run('records', budget.uuid, '--declaration', path('declaration.html'))
      writeFileSync(path('e.bel'), budget.bel)
      const verify = async (proofs: Uint8Array) => {
        const files = [
          { name: 'declaration.html', content: [readFileSync(path('declaration.html'))] },
          { name: 'election.proofs', content: [proofs] },
        ]
        writeFileSync(path('d.zip'), await buffer(streamZip(files)))
        return run('verify', path('d.zip'), '--archive', path('e.bel'))
      }

      assertShows((await verify(budget.proofs)).stdout, 'election.proofs')
      writeFileSync(path('e.proofs'), budget.proofs)
      assertFails(await verify(budget.swapped), 'audit-failed', 'A21')
    }))

  it('fails for a final ballot over the limit, which the export saves as evidence', async () => {
    const { chain, uuid } = await aDeclaredBudget(true)
    await withChainCommands(chain, async ({ run, path }) => {
      assert.equal((await run('export', uuid, '--out', path('e.bel'))).exitCode, 0)
      for (const ran of [await run('verify', uuid), await runCommand(['audit', path('e.bel')])]) {
        assert.equal(ran.exitCode, 1)
        assertFails(ran, 'audit-failed', 'A21')
      }
    })
  })
})
