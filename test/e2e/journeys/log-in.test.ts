import { strict as assert } from 'node:assert'
import { stringify } from 'yaml'
import { anIdentityProvider, CLIENT_SECRET, logInByForm } from '../../support/enrolment/identity-provider.ts'
import { journey } from '../../support/journeys/journey.ts'
import { AGREE, choosing, type TerminalUser } from '../../support/journeys/person.ts'
import { reservePorts } from '../../support/processes/ports.ts'

describe('the guide to log-ins', () => {
  journey('log-in', 'leads from an account at the provider to a ballot', async (clerk, colleague) => {
    const { computer } = clerk
    const town = await colleague.startsTown()
    await town.drafts({ logIn: true }, colleague)
    computer.write('voters.csv', 'name,email\nAda,ada@town.example\nBen,ben@town.example\n')
    clerk.uses({ 'voters.xlsx': 'voters.csv', 'university.evidence': '' })
    await clerk.follows('log-in', 'enrolment key')
    const provider = await anIdentityProvider({ ada: { email: 'ada@town.example' } })
    try {
      await writeSettings(clerk, provider.issuer, town.page)
      await logIn(clerk, `${clerk.looksUp('log-in', 'enrolment check')} --log-in`, '/logged-in')
      const server = await clerk.starts(clerk.looksUp('log-in', 'enrolment run'), '0 of 2 voters')
      const [, address] = await server.sees(/is open at (\S+):/)
      const enrol = clerk.looksUp('voting-by-command', '--log-in')
      await logIn(clerk, enrol.replace(/(?:https:\S+ )+/, `${address} `))
      await clerk.sees('Ada')
      await clerk.follows('log-in', 'enrolment status')
      await clerk.sees('1 of 2 voters have enrolled')
      await server.interrupt()
      await town.skipsTo(computer.now() + 2 * 3_600_000)
      await clerk.follows('log-in', 'enrolment export')
      await clerk.follows('log-in', '--out ./roll', AGREE)
      await colleague.follows('log-in', 'credentials generate')
      await colleague.follows('log-in', '--out ./whole-roll')
    } finally {
      await provider.stop()
    }
    await colleague.runs('psephos roll publish UUID whole-roll/roll.json --key registrar-1.key --home DIR')
    await town.opens()
    await colleague.runs(
      'psephos vote UUID --credential credential.txt --genesis genesis.json',
      ...choosing('Yes'),
    )
    await colleague.sees('Your ballot is final')
    await town.closes()
    await clerk.follows('log-in', 'enrolment forget', AGREE)
    assert.deepEqual(clerk.skipped('log-in'), [])
  })
})

async function writeSettings(clerk: TerminalUser, issuer: string, page: string): Promise<void> {
  const { computer } = clerk
  const listen = `127.0.0.1:${await reservePorts(1)}`
  const settings = {
    election: clerk.fill('UUID'),
    genesis: 'genesis.json',
    opens: new Date(computer.now() - 60_000).toISOString(),
    closes: new Date(computer.now() + 3_600_000).toISOString(),
    listen,
    address: `http://${listen}/`,
    key: 'desk.key',
    data: 'data',
    contact: 'City clerk',
    pages: [page],
    provider: { issuer, name: 'Town account', clientId: 'desk-1', secretFile: 'secret.txt' },
    voters: { file: 'voters.csv' },
    person: { email: 'email' },
    confirmation: 'post',
  }
  computer.write('enrolment.yaml', stringify(settings))
  computer.write('secret.txt', CLIENT_SECRET)
}

/** Logs in at the address that a command prints, and pastes the browser's last address. */
async function logIn(person: TerminalUser, command: string, lastPath?: string): Promise<void> {
  person.terminal.type(person.fill(command))
  const address = await person.sees(/this address in a browser.*? (http\S+) .*paste/i)
  await person.terminal.answer(/paste .*: $/i, (await logInByForm(address, 'ada', lastPath)).href)
  await person.terminal.ends()
}
