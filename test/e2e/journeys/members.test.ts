import { parse, stringify } from 'yaml'
import type { Colleague } from '../../support/journeys/colleague.ts'
import { journey } from '../../support/journeys/journey.ts'
import {
  AGREE,
  type Clerk,
  NEW_PASSPHRASE,
  PASSPHRASE,
  type TerminalUser,
} from '../../support/journeys/person.ts'
import { DRAFT, DRAFTED } from '../../support/journeys/town.ts'
import { until } from '../../support/journeys/until.ts'
import { reservePorts } from '../../support/processes/ports.ts'

describe('an institution', () => {
  journey(
    'members',
    'founds a network, changes its keys, replaces a registrar, and decides with a newcomer',
    async (city, colleague) => {
      const port = await reservePorts(4)
      await found(city, colleague, port)
      city.uses({ DIR: 'city' })
      await city.runs(`${city.looksUp('validators', 'keys rotate')} --backup backups`, AGREE)
      await city.runs('until psephos status --home DIR | grep "keys retire"; do sleep 1; done')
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

      await city.runs('psephos keys retire --home DIR', AGREE)
      await admitUniversity(city, port + 1)
      await city.runs(`${city.looksUp('validators', 'propose parameter')} --at 50000`)
      await city.follows('validators', 'governance list')
      const id = await city.sees(/approve ([0-9a-f]{12})/)
      await city.runs(`psephos governance approve ${id} --home university`, PASSPHRASE, AGREE, AGREE)
      await city.sees('Decided:')
      await city.runs('psephos governance propose leave Notary --at 50000 --home DIR')
      await city.runs('psephos governance propose upgrade --protocol 8 --home DIR', AGREE)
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
  await founder.runs(
    `psephos init --home city --name City --listen /ip4/127.0.0.1/tcp/${port} --http-listen 127.0.0.1:${port + 3} --unencrypted`,
  )
  for (const holder of [
    'administrator --name Clerk --out clerk.key',
    'registrar --name Registry --out registry.key',
    'registrar --name "District court" --out court.key',
  ])
    await colleague.runs(`psephos keys create --office ${holder} --unencrypted`)
  await founder.runs('psephos keys protect --key clerk.key --office administrator', ...NEW_PASSPHRASE)
  await founder.runs('cp -p clerk.key spare.key')
  await founder.runs('psephos keys unprotect --key spare.key --office administrator', PASSPHRASE)
  await founder.runs(
    'psephos genesis create --name Votes --out genesis.json --card city/card.json ' +
      '--administrator clerk.card.json --registrar registry.card.json court.card.json',
  )
  // By default, a decision applies only after 3,600 blocks.
  const genesis = JSON.parse(computer.read('genesis.json'))
  computer.write(
    'genesis.json',
    JSON.stringify({ ...genesis, parameters: { ...genesis.parameters, noticeBlocks: 2, heartbeatMs: 250 } }),
  )
  await founder.runs('psephos genesis join --home city genesis.json')
  await founder.starts(founder.terminal.advice('psephos start'), 'has started')
  await founder.runs('until psephos governance show --home city; do sleep 1; done')
  computer.write('election.yaml', stringify(DRAFT))
}

async function admitUniversity(city: TerminalUser, port: number): Promise<void> {
  await city.runs(
    `psephos init --home university --name University --listen /ip4/127.0.0.1/tcp/${port}`,
    ...NEW_PASSPHRASE,
  )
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
