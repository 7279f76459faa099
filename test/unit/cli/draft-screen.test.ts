/** What `election draft` tells a person at a terminal about trust. */
import { strict as assert } from 'node:assert'
import { runCommandLine } from '../../../apps/cli/run.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { aChain, aGenesis, aTrustee, QUESTIONS } from '../../support/ledger/ledger-builders.ts'

const DRAFT = { name: 'Council', questions: QUESTIONS, opensAt: '+10d', closesAt: '+12d' }

/** Returns the screen of a draft with these fields. A question is answered with no. */
async function screenOf(fields: object, ...options: readonly string[]): Promise<string> {
  let screen = ''
  const sink = { write: (text: string) => (screen += text), isTTY: true, columns: 200 }
  const trustees = [1, 2, 3].map((number) => aTrustee(`trustee ${number}`))
  await withChainCommands(
    aChain(aGenesis({ registrars: 4, trustees })),
    async ({ write, key, path, peer }) => {
      const file = write('draft.json', JSON.stringify({ ...DRAFT, ...fields }))
      const network = [
        '--genesis',
        path('genesis.json'),
        '--peer',
        peer,
        '--key',
        await key('administrator 1'),
      ]
      await runCommandLine(['election', 'draft', file, ...network, ...options], {
        stdout: sink,
        stderr: sink,
        stdin: (async function* () {})(),
        terminal: { ask: async () => 'no' },
        signal: () => new AbortController().signal,
        self: ['psephos'],
        version: '1',
      })
    },
  )
  return screen
}

describe('a draft at a terminal', () => {
  it('names its trustees and registrars, and a person who declines is not told of --yes', async () => {
    const screen = await screenOf({ registrars: ['registrar 1'] })
    assert.match(
      screen,
      /Registrars needed: 1 of 1.*can decrypt together.*trustee 3.*One registrar alone.*registrar 1/s,
    )
    assert.match(screen, /nothing was signed/)
    assert.doesNotMatch(screen, /--yes/)
  })

  it('shows no terms under --yes, but warns of a lone trustee', async () => {
    const screen = await screenOf({ trustees: ['trustee 1'] }, '--yes')
    assert.match(screen, /^warning: .*trustee 1/m)
    assert.doesNotMatch(screen, /Registrars needed/)
  })

  it("does not present one electorate's registrars as those of the whole poll", async () => {
    const electorates = [
      { name: 'North', registrars: ['registrar 1', 'registrar 2'] },
      { name: 'South', registrars: ['registrar 3', 'registrar 4'] },
    ]
    const screen = await screenOf({ electorates })
    assert.match(screen, /North, South/)
    assert.match(
      screen,
      /North.*: Registrars needed.*registrar 1.*\n.*South.*: Registrars needed.*registrar 3/,
    )
  })
})
