/** A running enrolment server whose workbook shows M00042, which release 0.5 read as 00042. */
import { strict as assert } from 'node:assert'
import { mkdirSync, writeFileSync } from 'node:fs'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { openEnrolmentServer } from '../../../apps/enrolment/open.ts'
import { parseSettings } from '../../../apps/enrolment/settings.ts'
import type { RunningEnrolmentServer } from '../../../apps/enrolment/start.ts'
import type { DeskRefusal } from '../../../client/index.ts'
import { isoTime } from '../../../core/base/index.ts'
import { createLogger } from '../../../node/system/log/logger.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { peersOfCommands } from '../../support/client/web-peers.ts'
import { anIdentityProvider, type IdentityProvider } from '../../support/enrolment/identity-provider.ts'
import { anOpenEntry } from '../../support/enrolment/log-in-entries.ts'
import { draftBy } from '../../support/ledger/companions.ts'
import { aChain, aDraft, extend } from '../../support/ledger/ledger-builders.ts'
import { anXlsx } from '../../support/office/workbooks.ts'

const DAY_MS = 86_400_000
const ROWS = [['name', 'number'], ...[42, 43, 44].map((value) => [`Member ${value}`, { value, style: 1 }])]

describe('an enrolment server that restarts after each log-in', () => {
  let provider: IdentityProvider
  before(async () => {
    provider = await anIdentityProvider({})
  })
  after(() => provider.stop())

  async function enter({ terms, address }: RunningEnrolmentServer, sub: string): Promise<string> {
    const open = anOpenEntry(terms)
    const entry = open.with(await provider.token({ sub, aud: 'desk-1', nonce: open.nonce }))
    const answer = await fetch(`${address}entries`, { method: 'POST', body: JSON.stringify(entry) })
    const { code } = (await answer.json()) as DeskRefusal
    return answer.ok ? 'receipt' : code
  }

  async function answersTo(accounts: readonly string[], data: 'new' | 'of 0.5'): Promise<readonly string[]> {
    const chain = aChain()
    const draft = aDraft({ opensAt: Date.now() + DAY_MS, closesAt: Date.now() + 2 * DAY_MS })
    const { uuid: election, opensAt } = draft
    extend(chain, [draftBy(chain, draft)], Date.now())
    const answers: string[] = []
    await withChainCommands(chain, async ({ run, path, write, key }) => {
      await run('enrolment', 'key', election, '--out', path('desk.json'), '--key', await key('registrar 1'))
      writeFileSync(path('voters.xlsx'), anXlsx([{ name: 'A', rows: ROWS }], ['"M"00000']))
      mkdirSync(path('data'), { mode: 0o700 })
      const facts = { election, electionName: '', opensAt, registrars: [], exchanges: [] }
      if (data === 'of 0.5') write('data/election.json', JSON.stringify(facts))
      const file = {
        election,
        genesis: 'genesis.json',
        key: 'desk.json',
        data: 'data',
        opens: isoTime(Date.now() - 60_000),
        closes: isoTime(opensAt - 1000),
        voters: { file: 'voters.xlsx' },
        person: { sub: 'number' },
        provider: { issuer: provider.issuer, name: 'Town', clientId: 'desk-1' },
        confirmation: 'post',
      }
      const peers = await peersOfCommands(chain.networkId, () => viewOf(chain))
      try {
        for (const account of accounts) {
          const listen = `127.0.0.1:${(await findFreePorts(1))[0]}`
          const text = JSON.stringify({ ...file, listen, address: `http://${listen}/` })
          const desk = await openEnrolmentServer(
            { ...parseSettings(text, path('enrolment.yaml')), peers: peers.options.slice(1) },
            { signal: () => new AbortController().signal },
            createLogger('silent', { write: () => {} }),
          )
          answers.push(await enter(desk, account).finally(() => desk.stop()))
        }
      } finally {
        await peers.stop()
      }
    })
    return answers
  }

  it('takes only the shown number if it is new', async () => {
    const answers = await answersTo(['00042', 'M00043', '00044'], 'new')
    assert.deepEqual(answers, ['not-on-list', 'receipt', 'not-on-list'])
  })

  it('takes both numbers if release 0.5 has used its directory', async () => {
    const answers = await answersTo(['00042', 'M00043', '00044'], 'of 0.5')
    assert.deepEqual(answers, ['receipt', 'receipt', 'receipt'])
  })
})
