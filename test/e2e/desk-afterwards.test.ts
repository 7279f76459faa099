/**
 * A real election up to the town's archive, at the desk of a registrar: votes at home and on paper, the
 * result, the recount, and what is destroyed.
 */
import { strict as assert } from 'node:assert'
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { unzipSync } from 'fflate'
import { startDesk } from '../../apps/desk/index.ts'
import { toHex } from '../../core/base/index.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { type SkipTo, withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { aBrowser, type Browser, PASSPHRASE } from '../support/desk/desk.ts'
import { psephosJson, requireBuild } from './processes.ts'
import { anElectionOpenAtOnce, aTownHere, type Prepared, skipToClosing, type Town } from './town.ts'

/**
 * Two of three voters vote at home. The second one then votes on paper, so that the electronic ballot does
 * not count.
 */
async function hold(town: Town, skipTo: SkipTo): Promise<Prepared> {
  const election = await anElectionOpenAtOnce(town, 3, skipTo)
  const { uuid, credentials } = election
  for (const credential of credentials.slice(0, 2))
    await town.client.vote(uuid, credential, [[1, 0]], MAX_WAIT_MS)
  const list = join(town.directory, 'paper.csv')
  writeFileSync(list, 'voter 2\n')
  const register = join(town.directory, `letters-${uuid}`, 'register.csv')
  const strike = ['roll', 'strike', uuid, list, '--register', register, '--yes', '--home', town.homes[0]!]
  await Promise.all(town.registrarKeys.map((key) => psephosJson([...strike, '--key', key])))
  await skipToClosing(town, uuid, skipTo)
  return election
}

/** Types the totals of the paper ballots as one person. */
async function type(browser: Browser, election: string): Promise<string> {
  const { text } = await browser.open(`totals?election=${election}`)
  const seen = /name="seen" value="(\w+)"/.exec(text)?.[1] ?? ''
  const numbers = { ballots: '1', 'votes-1-1': '0', 'votes-1-2': '1' }
  return (await browser.send('totals', { election, seen, does: 'type', ...numbers })).text
}

describe("a registrar's desk after the vote", () => {
  before(requireBuild)

  it('leads from the paper ballots to an archive that everybody can recount', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const town = await aTownHere(join(directory, 'town'), 1)
      const folder = join(directory, 'desk')
      const desk = await startDesk({ folder })
      try {
        const browser = await aBrowser(desk.url)
        await browser.send('network', {
          genesis: readFileSync(town.genesis),
          id: toHex(town.trust.networkId),
        })
        const file = readFileSync(town.registrarKeys[0])
        await browser.send('key', { office: 'registrar', does: 'take', file, 'file-passphrase': PASSPHRASE })
        const { uuid: election } = await hold(town, skipTo)
        const own = join(folder, 'elections', election)
        cpSync(join(town.directory, `letters-${election}`), join(own, 'credentials'), { recursive: true })
        await town.client.waitFor(election, ({ phase }) => phase === 'tallied', MAX_WAIT_MS)

        await type(browser, election)
        const both = await type(browser, election)
        assert.match(both, /Sign the totals of 1 paper ballot</)
        assert.match(both, /Sign the totals/)
        const signed = await browser.send('totals', { election, does: 'sign', passphrase: PASSPHRASE })
        assert.match(signed.text, /Waiting for registrar-2/)
        const count = join(directory, 'count.json')
        writeFileSync(count, '{"ballots": 1, "result": [[0, 1]]}')
        const second = ['--key', town.registrarKeys[1], '--home', town.homes[0]!]
        const stated = await psephosJson<{ agreed: boolean }>([
          'election',
          'paper',
          election,
          count,
          ...second,
        ])
        assert.equal(stated.agreed, true)

        const recounted = await browser.send('result', { election, does: 'recount' })
        assert.match(recounted.text, /recounted all electronic ballots \(1\).*Turnout: 2 of 3 on the roll/s)
        const { bytes } = await browser.open(`kept?election=${election}&file=all`)
        const record = join(directory, 'election.bel')
        writeFileSync(record, unzipSync(new Uint8Array(bytes))['election.bel']!)
        const audit = await psephosJson<{ ok: boolean; ballots: number }>(['audit', record])
        assert.deepEqual([audit.ok, audit.ballots], [true, 1])

        await browser.send('destroy', { election, what: 'codes' })
        await browser.send('destroy', { election, what: 'register' })
        assert.deepEqual(readdirSync(join(own, 'credentials')), ['roll.json'])
      } finally {
        await desk.stop()
        await town.close()
      }
    }))
})
