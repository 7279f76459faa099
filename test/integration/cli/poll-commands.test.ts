/**
 * Polls over several electorates: the commands against peers on real connections, whose chain is the test's.
 */

import { strict as assert } from 'node:assert'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { TEXTS as REPORT_TEXTS } from '../../../apps/locales/compiled/report.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { peersOfCommands } from '../../support/client/web-peers.ts'
import { htmlErrors } from '../../support/desk/html.ts'
import { assertShows } from '../../support/doors/outcomes.ts'
import {
  aChain,
  aGenesis,
  aPaperCount,
  extend,
  privateKeyOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aTalliedPoll, type TestPoll } from '../../support/ledger/polls.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

interface County {
  readonly run: (...args: readonly string[]) => Promise<CommandRun>
  readonly path: (name: string) => string
}

/** Commands in a network of two peers with this chain, which takes whatever they are given. */
function inCounty(chain: TestChain, use: (county: County) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const { networkId } = chain
    const path = (name: string): string => join(directory, name)
    writeFileSync(path('genesis.json'), genesisFile(chain.genesis))
    let asked = 0
    const submit = (batch: Parameters<typeof extend>[1]) => {
      // Both peers are given the same.
      if (asked++ % 2 === 0) extend(chain, batch)
      return batch.map(() => ({ code: 'accepted' as const, detail: '' }))
    }
    const peers = await peersOfCommands(networkId, () => viewOf(chain), { submit })
    const network = ['--genesis', path('genesis.json'), ...peers.options]
    try {
      await use({ run: (...args) => runCommand([...args, ...network]), path })
    } finally {
      await peers.stop()
    }
  })
}

const json = <T>({ stdout }: CommandRun): T => JSON.parse(stdout) as T

describe('a poll over several electorates', () => {
  const whole = aChain()
  const partial = aChain()
  let poll: TestPoll
  let cut: TestPoll
  before(() => {
    poll = aTalliedPoll(whole)
    cut = aTalliedPoll(partial, { unprepared: ['Piraeus'] })
  })

  it('is listed, and shown with each electorate and the sum', () =>
    inCounty(whole, async ({ run }) => {
      const list = await run('election', 'list')
      assertShows(list.stdout, `${poll.id} 3`)
      const show = await run('election', 'show', poll.id)
      assertShows(show.stdout, 'The bridge: part 2')
      assertShows(show.stdout, 'tallied 5 4')
      const result = await run('election', 'result', poll.id, '--json')
      assert.equal(result.exitCode, 0, result.stderr)
      const said = json<{ complete: boolean; result: unknown; electorates: { result: unknown }[] }>(result)
      assert.deepEqual(
        [said.complete, said.result, said.electorates.map((one) => one.result)],
        [true, [[6, 3]], [[[1, 1]], [[2, 1]], [[3, 1]]]],
      )
      const text = (await run('election', 'result', poll.id)).stdout
      assertShows(text, 'Yes 6', 'Athens', 'Yes 1', 'Marathon', 'Yes 3')
    }))

  it('goes on without an electorate that was abandoned, and says so wherever it has a sum', () =>
    inCounty(partial, async ({ run, path }) => {
      const text = (await run('election', 'result', cut.id)).stdout
      assertShows(text, '2 of 3', 'Piraeus', 'Yes 4')
      const { complete, result } = json<{ complete: boolean; result: unknown }>(
        await run('election', 'result', cut.id, '--json'),
      )
      assert.deepEqual([complete, result], [false, [[4, 2]]])
      assert.equal((await run('records', cut.id, '--html', path('report.html'))).exitCode, 0)
      assertShows(readFileSync(path('report.html'), 'utf8'), REPORT_TEXTS.poll.sum)
      const exported = await run('export', cut.id, '--out', path('archives'))
      assertShows(exported.stderr, 'warning: Piraeus')
      assert.deepEqual(readdirSync(path('archives')), [
        '1-Athens.bel',
        '1-Athens.proofs',
        '3-Marathon.bel',
        '3-Marathon.proofs',
      ])
    }))

  it('has an archive for each electorate, which an audit accepts, and a report with the sum', () =>
    inCounty(whole, async ({ run, path }) => {
      assert.equal((await run('export', poll.id, '--out', path('archives'))).exitCode, 0)
      const files = readdirSync(path('archives')).filter((file) => !file.endsWith('.proofs'))
      assert.deepEqual(files, ['1-Athens.bel', '2-Piraeus.bel', '3-Marathon.bel'])
      for (const file of files)
        assert.equal((await runCommand(['audit', path(`archives/${file}`)])).exitCode, 0)
      const written = await run('records', poll.id, '--html', path('report.html'))
      assert.equal(written.exitCode, 0, written.stderr)
      const page = readFileSync(path('report.html'), 'utf8')
      assert.deepEqual(await htmlErrors(page), [])
      assertShows(page, 'Yes 6', 'No 3', REPORT_TEXTS.poll.result)
      assert.equal(page.split('All 18 checks passed.').length, 4)
      const acts = json<{ electorates: { electorate: string; acts: unknown[] }[] }>(
        await run('records', poll.id, '--json'),
      )
      assert.deepEqual(
        acts.electorates.map(({ electorate }) => electorate),
        ['Athens', 'Piraeus', 'Marathon'],
      )
    }))

  it('adds up the paper ballots, too, and says whose are not counted yet', () => {
    const chain = aChain()
    const { id, uuids } = aTalliedPoll(chain, { onPaper: ['Athens', 'Marathon'] })
    const count = (uuid: string): void => {
      const totals = { ballots: 1, counts: [[0n, 1n]] }
      extend(
        chain,
        ['registrar 1', 'registrar 2'].map((name) => aPaperCount(chain, uuid, name, totals)),
      )
    }
    count(uuids[2]!)
    return inCounty(chain, async ({ run, path }) => {
      const early = await run('election', 'result', id)
      assert.match(
        early.stdout,
        /All 3 electorates together, without the paper ballots of Athens \(not counted yet\):/,
      )
      count(uuids[0]!)
      assertShows((await run('election', 'result', id)).stdout, 'No 3 2 5')
      const { complete, result, paper, sum } = json<Record<string, unknown>>(
        await run('election', 'result', id, '--json'),
      )
      assert.deepEqual(
        [complete, result, paper, sum],
        [true, [[6, 3]], { ballots: 2, result: [[0, 2]] }, [[6, 5]]],
      )
      assert.equal((await run('election', 'result', id, '--save', path('result.csv'))).exitCode, 0)
      const table = readFileSync(path('result.csv'), 'utf8')
      assertShows(table, 'electorate,question,', ',No,3,2,5 ,,ballots,', 'Athens,')
      const written = await run('records', id, '--html', path('report.html'))
      assert.equal(written.exitCode, 0, written.stderr)
      const page = readFileSync(path('report.html'), 'utf8')
      assertShows(page, 'No 3 2 5')
      assert.deepEqual(await htmlErrors(page), [])
    })
  })

  it('is drafted by one file, and not twice', () => {
    const chain = aChain(
      aGenesis({ trustees: aGenesis().validators.map(({ name, publicKey }) => ({ name, publicKey })) }),
    )
    extend(chain, [], Date.now())
    const inDays = (days: number): Date => new Date(chain.state.head.time + days * 86_400_000)
    return inCounty(chain, async ({ run, path }) => {
      const file = {
        name: 'The bridge',
        questions: [{ question: 'Shall it be built?', answers: ['Yes', 'No'], blank: false, min: 1, max: 1 }],
        opensAt: inDays(1),
        closesAt: inDays(2),
        electorates: ['Athens', { name: 'Piraeus', registrars: ['registrar 2'], trustees: ['validator 2'] }],
      }
      writeFileSync(path('poll.json'), JSON.stringify(file))
      writeFileSync(path('administrator.key'), toHex(privateKeyOf('administrator 1')), {
        mode: 0o600,
      })
      const draft = ['election', 'draft', path('poll.json'), '--key', path('administrator.key'), '--json']
      const first = await run(...draft)
      assert.equal(first.exitCode, 0, first.stderr)
      const { poll: id, electorates } = json<{ poll: string; electorates: { name: string }[] }>(first)
      assert.deepEqual(
        electorates.map(({ name }) => name),
        ['Athens', 'Piraeus'],
      )
      const { height } = chain.state.head
      assert.deepEqual(json<{ poll: string }>(await run(...draft)).poll, id)
      assert.equal(chain.state.head.height, height, 'nothing was drafted again')
      const shown = json<{ electorates: { registrars: string[] }[] }>(
        await run('election', 'show', id, '--json'),
      )
      assert.deepEqual(
        shown.electorates.map(({ registrars }) => registrars.length),
        [3, 1],
      )
    })
  })
})
