import { strict as assert } from 'node:assert'
import { journey } from '../../support/journeys/journey.ts'
import { AGREE, NEW_PASSPHRASE } from '../../support/journeys/person.ts'
import { JourneyTown } from '../../support/journeys/town.ts'
import { reservePorts } from '../../support/processes/ports.ts'

describe('an operator', () => {
  journey('operator', 'sets up a node, admits a clerk, and recovers from a lost disk', async (operator) => {
    const { computer, terminal } = operator
    const port = await reservePorts(2)
    await operator.runs('mkdir backups')
    operator.uses({ DIR: '"City hall"' })
    await operator.runs(
      `${operator.looksUp('operators', 'psephos setup')} --home DIR --port ${port} --notice 2 --service none`,
      ['How does this node get its network?', 'alone'],
      ['What is the network called?', 'Votes of Athens'],
      ['What is your institution called?', 'City of Athens'],
      ['What is the public name', `127.0.0.1:${port + 1}`],
      ['Where does the certificate', 'none'],
      ['Where shall the daily backup go?', `${computer.home}/backups`],
      AGREE,
    )
    const node = await operator.starts(terminal.advice('psephos start'), 'has started')
    const town = new JourneyTown(operator, 'City hall')
    await town.hasBlock()
    await operator.pastes('psephos setup')
    const [doctor, admit] = [terminal.advice('psephos doctor'), terminal.advice('psephos admit')]
    await operator.runs(
      'psephos keys create --office registrar --name Clerk --out clerk.key',
      ...NEW_PASSPHRASE,
    )
    const fingerprint = await operator.sees(/(?:[0-9a-f]{4} ){7}[0-9a-f]{4}/)
    operator.uses({ FILE: 'clerk.card.json' })
    await operator.runs(admit, ['Which fingerprint', '0000 '.repeat(8)], ['differs', fingerprint], AGREE)

    operator.uses({ '/backup': 'backups', FILE: '"City hall.passphrase"' })
    await operator.follows('operators', 'psephos backup')
    terminal.type(operator.fill(doctor))
    // The health checks also measure the machine, which the test does not control.
    if ((await terminal.exitCode()) !== 0) await terminal.sees(/follow the advice for: health $/)
    await operator.follows('monitoring', 'psephos status')
    await operator.runs('psephos support --home DIR')
    await operator.runs(operator.looksUp('monitoring', 'psephos confirm-clock'), AGREE)
    const top = await operator.starts(operator.looksUp('monitoring', 'psephos top'), 'City of Athens')
    top.press('q')
    assert.doesNotMatch(await top.ends(), /City of Athens/, 'the terminal is as it was')
    await operator.runs(`psephos pages check ${town.page}`)
    await operator.runs('psephos pages export public --home DIR')
    await operator.runs(
      'psephos pages export public --home DIR --office "Town hall" --telephone 5550100',
      AGREE,
    )
    assert.match(computer.read('public/site.json'), /Town hall/)
    await node.interrupt()
    for (const command of ['check', 'stat', 'compact'])
      await operator.runs(`psephos db ${command} --home DIR`)

    await operator.runs('mv DIR lost')
    await operator.runs('psephos restore "$(ls -d backups/2* | tail -1)" --home DIR')
    await operator.pastes('psephos repair --home "City hall" --confirm-block', AGREE)
    await operator.pastes('psephos setup')
    await operator.starts(terminal.advice('psephos start'), 'has started')
    await operator.follows('validators', 'propose parameter')
    await operator.runs('psephos governance show --home DIR')
    await operator.sees('Clerk')
  })
})
