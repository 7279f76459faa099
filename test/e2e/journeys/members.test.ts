import { strict as assert } from 'node:assert'
import { parse, stringify } from 'yaml'
import type { Colleague } from '../../support/journeys/colleague.ts'
import { journey } from '../../support/journeys/journey.ts'
import { commandsIn } from '../../support/journeys/manual.ts'
import {
  AGREE,
  type Clerk,
  NEW_PASSPHRASE,
  PASSPHRASE,
  type TerminalUser,
} from '../../support/journeys/person.ts'
import { DRAFT, DRAFTED, JourneyTown } from '../../support/journeys/town.ts'
import { until } from '../../support/journeys/until.ts'
import { reservePorts } from '../../support/processes/ports.ts'

describe('an institution', () => {
  journey(
    'members',
    'founds a network, replaces a registrar, and decides with a newcomer',
    async (city, colleague) => {
      const port = await reservePorts(5)
      await found(city, colleague, port)
      await holdTestElection(city, colleague)
      city.uses({ DIR: 'city' })
      await city.runs('psephos election draft election.yaml --key clerk.key --home city', PASSPHRASE, AGREE)
      city.uses({ UUID: await city.sees(DRAFTED) })

      await colleague.runs(
        'psephos keys create --office registrar --name Notary --out notary.key --unencrypted',
      )
      await colleague.runs(
        'psephos governance propose join notary.card.json --in-place-of "District court" --home DIR',
      )
      await takesEffect(city, colleague)
      city.uses({ 'registrar-1.key': 'registry.key' })
      await city.follows('changes', 'change successor', AGREE)
      await colleague.runs('psephos election show UUID --home DIR')
      await colleague.sees('Notary')

      await admitUniversity(city)
      await city.runs(`${city.looksUp('validators', 'propose parameter')} --at 50000`)
      await city.follows('validators', 'governance list')
      const id = await city.sees(/approve ([0-9a-f]{12})/)
      await city.runs(`psephos governance approve ${id} --home university`, PASSPHRASE, AGREE, AGREE)
      await city.sees('Decided:')
      await city.runs('psephos governance propose leave Notary --at 50000 --home DIR')
      await city.runs('psephos governance propose upgrade --protocol 7 --home DIR', AGREE)
      await city.runs(`sed -i s,tcp/${port},tcp/${port + 2}, city/node.yaml`)
      await city.runs(
        `${city.looksUp('validators', 'propose address')} /ip4/127.0.0.1/tcp/${port + 2}`,
        AGREE,
      )
      await city.sees(`tcp/${port + 2}`)
    },
  )
})

async function found(founder: TerminalUser, colleague: Colleague, port: number): Promise<void> {
  const { computer } = founder
  founder.uses({
    7001: `${port}`,
    7002: `${port + 1}`,
    'university/card.json bar/card.json paper/card.json': '',
  })
  await founder.runs(
    `${founder.looksUp('validators', 'init --home city')} --http-listen 127.0.0.1:${port + 3}`,
  )
  for (const key of ['clerk', 'registry', 'court']) await colleague.follows('validators', `--out ${key}.key`)
  await founder.runs('psephos keys protect --key clerk.key --office administrator', ...NEW_PASSPHRASE)
  await founder.runs('cp -p clerk.key spare.key')
  await founder.runs('psephos keys unprotect --key spare.key --office administrator', PASSPHRASE)
  await founder.follows('validators', 'genesis create')
  // By default, a decision applies only after 3,600 blocks.
  const genesis = JSON.parse(computer.read('genesis.json'))
  computer.write(
    'genesis.json',
    JSON.stringify({ ...genesis, parameters: { ...genesis.parameters, noticeBlocks: 2, heartbeatMs: 250 } }),
  )
  await colleague.follows('validators', 'genesis show')
  await founder.follows('validators', 'join --home city')
  const settings = parse(computer.read('city/node.yaml'))
  computer.write('city/node.yaml', stringify({ ...settings, pages: { listen: `127.0.0.1:${port + 4}` } }))
  await founder.starts(founder.terminal.advice('psephos start'), 'has started')
  await founder.follows('validators', 'until psephos governance show')
  computer.write('election.yaml', stringify(DRAFT))
}

/** Runs the manual's commands with the city's node for all four, the unencrypted key, and minutes for seconds. */
async function holdTestElection(clerk: TerminalUser, colleague: Colleague): Promise<void> {
  const town = new JourneyTown(clerk, 'city')
  clerk.uses({ UUID: 'TheBridgeVote27', '+30s': '+30m', '+90s': '+90m' })
  const all = commandsIn('docs/guides/validators.md', 'Four institutions found a network')
  const first = all.findIndex((command) => command.startsWith('cat > election.json'))
  let shown = ''
  // The last command stops the nodes.
  for (const command of all.slice(first, -1)) {
    if (command.startsWith('until psephos vote')) await town.opens()
    if (command.startsWith('until psephos election result')) {
      await town.closes()
      await town.reaches('tallied')
    }
    const runner = command.includes('psephos ') ? colleague : clerk
    const line = command.replace(/--home \w+/, '--home city').replace('clerk.key', 'spare.key')
    shown += `${await runner.runs(line)}\n`
  }
  assert.match(shown, /Shall the bridge be rebuilt\?\n\n.*\n.*\n +Yes +2 .*\n +No +1 /)
  assert.match(shown, /^All checks passed: 3 ballots, 3 counted;/m)
}

async function admitUniversity(city: TerminalUser): Promise<void> {
  const init = city.looksUp('validators', 'init --home university')
  await city.runs(init.replace('--unencrypted', ''), ...NEW_PASSPHRASE)
  await city.runs('psephos genesis join --newcomer --home university genesis.json')
  await city.starts(city.terminal.advice('psephos start'), 'has started', PASSPHRASE)
  await city.runs('psephos governance propose join university/card.json --home DIR')
  await takesEffect(city)
}

/** Waits for the height of the decision that the proposer sees. */
async function takesEffect(city: TerminalUser, proposer: Clerk = city): Promise<void> {
  const height = Number(await proposer.sees(/from height (\d+) on/))
  const { httpListen } = parse(city.computer.read('city/node.yaml'))
  await until('the decision takes effect', async () => {
    const status = await fetch(`http://${httpListen}/status`, { headers: { connection: 'close' } })
    return JSON.parse(await status.text()).height > height
  })
}
