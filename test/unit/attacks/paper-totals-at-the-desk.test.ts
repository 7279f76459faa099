/** What the desk and the commands tell a registrar whose paper totals do not count. */
import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { stateOf } from '../../../apps/desk/afterwards/journal.ts'
import { agreedTotals, type PaperTotals } from '../../../core/ledger/index.ts'
import { saveKey } from '../../../node/keys/keys.ts'
import { atADesk, type Browser, type DeskScene, PASSPHRASE } from '../../support/desk/desk.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { runCommand } from '../cli/command-line.ts'

const YES: PaperTotals = { ballots: 1, counts: [[1n, 0n]] }
const NO: PaperTotals = { ballots: 1, counts: [[0n, 1n]] }
const { uuid: election } = b.aDraft()

/**
 * Closes an election with one voter on paper. The first registrar states "Yes", then the second one has "No"
 * agreed.
 */
function overrule({ chain }: DeskScene): void {
  const registrars = [b.keyOf('registrar 1'), b.keyOf('registrar 2')]
  const questions = [{ question: 'Build it?', answers: ['Yes', 'No'], blank: false, min: 1, max: 1 }]
  b.anOpenElection(chain, { draft: { registrars, registrarThreshold: 1, questions }, voters: 4 })
  b.extend(chain, [b.aStrike(chain, election, 'registrar 1', [1])])
  b.closeElection(chain, election)
  while (b.recordOf(chain, election).phase === 'sorting') b.extend(chain, [])
  b.extend(chain, [b.aPaperCount(chain, election, 'registrar 1', YES)])
  b.extend(chain, [b.aPaperCount(chain, election, 'registrar 2', NO)])
}

async function send(browser: Browser, fields: Readonly<Record<string, string>>): Promise<string> {
  const { text } = await browser.open(`totals?election=${election}`)
  const seen = /name="seen" value="(\w+)"/.exec(text)?.[1] ?? ''
  return (await browser.send('totals', { election, seen, ...fields })).text
}

describe('a registrar whose paper totals were overruled', () => {
  it('reads at the desk that other totals count, and signs again after both people have typed again @long', () =>
    atADesk(
      async (scene) => {
        const { browser, chain } = scene
        overrule(scene)
        const { text } = await browser.open(`totals?election=${election}`)
        assert.match(text, /they do not count.*sign again.*which count now/s)
        await send(browser, { does: 'restart' })
        const typed = { does: 'type', ballots: '1', 'votes-1-1': '1', 'votes-1-2': '0' }
        assert.match(await send(browser, { ...typed, ballots: '5' }), /more ballots or votes than the list/)
        await send(browser, typed)
        await send(browser, typed)
        assert.match(await send(browser, { does: 'sign', passphrase: PASSPHRASE }), /The registrars agree on/)
        assert.deepEqual(agreedTotals(b.recordOf(chain, election)), YES)
      },
      { protocolVersion: 4 },
    ))

  it('states them again with the same command', () =>
    atADesk(
      async (scene) => {
        const { folder, peer, chain } = scene
        overrule(scene)
        const [key, count] = [join(folder, 'plain.key'), join(folder, 'count.json')]
        await saveKey(key, b.privateKeyOf('registrar 1'), 'registrar')
        await writeFile(count, '{"ballots": 1, "result": [[1, 0]]}')
        const network = ['--genesis', join(folder, 'genesis.json'), '--peer', peer]
        const run = await runCommand([
          'election',
          'paper',
          election,
          count,
          '--key',
          key,
          '--json',
          ...network,
        ])
        assert.equal(JSON.parse(run.stdout).fate, 'agreed')
        assert.deepEqual(agreedTotals(b.recordOf(chain, election)), YES)
      },
      { protocolVersion: 4 },
    ))
})

describe('paper totals that only one registrar has stated', () => {
  it('do not make desks ask for a new recount, unlike agreed ones', () => {
    const chain = b.aChain()
    b.anOpenElection(chain, { voters: 4 })
    b.closeElection(chain, election)
    const closed = b.recordOf(chain, election)
    const stateWith = (...all: readonly PaperTotals[]): string => {
      const totals = all.map((one, registrar) => ({ registrar, number: 1, totals: one }))
      return stateOf({ ...closed, paper: { totals } } as unknown as typeof closed)
    }
    assert.equal(stateWith(YES), stateWith())
    assert.equal(stateWith(NO, NO, YES), stateWith(NO, NO))
    assert.equal(new Set([stateWith(), stateWith(YES, YES), stateWith(NO, NO)]).size, 3)
  })

  for (const [struck, notice] of [
    [[], /too few other registrars have signed the same totals.*href="totals/],
    [[1], /The votes on paper are not in this result yet.*href="totals/],
  ] as const)
    it(`are ${struck.length > 0 ? '' : 'not '}called missing votes with ${struck.length} struck off`, () =>
      atADesk(
        async ({ browser, chain }) => {
          const names = ['registrar 1', 'registrar 2']
          const registrars = names.map((name) => b.keyOf(name))
          const questions = [{ question: 'Build it?', answers: ['Yes', 'No'], blank: false, min: 1, max: 1 }]
          const mandatoryTrustees = [b.aTrustee('trustee 1')]
          b.anOpenElection(chain, { draft: { registrars, mandatoryTrustees, questions }, voters: 4 })
          for (const voter of struck)
            for (const name of names) b.extend(chain, [b.aStrike(chain, election, name, [voter])])
          b.closeElection(chain, election)
          while (b.recordOf(chain, election).phase === 'sorting') b.extend(chain, [])
          b.extend(chain, [b.aDecryption(chain, election, 'trustee 1')])
          b.extend(chain, [b.aPaperCount(chain, election, 'registrar 2', YES)])
          assert.match((await browser.open(`result?election=${election}`)).text, notice)
        },
        { protocolVersion: 4 },
      ))
})
