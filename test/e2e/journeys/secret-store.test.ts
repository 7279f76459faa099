import { strict as assert } from 'node:assert'
import { byDepth } from '../../support/basics/depth.ts'
import { withComputer } from '../../support/journeys/computer.ts'
import { AGREE, TerminalUser } from '../../support/journeys/person.ts'
import { reservePorts } from '../../support/processes/ports.ts'
import { program, skipWithout } from '../../support/programs/needs.ts'

/** The pause that the node announces when the store comes back: after a second, or after more than a minute. */
const LAST_PAUSE = byDepth(/Trying again in 2 s/, /(?:Trying again in 30 s.*){2}/s)

describe('an operator with a secret store', () => {
  it('keeps the passphrase in pass, and the node waits while the store is away', function () {
    skipWithout(this, program('pass'), program('gpg'))
    return withComputer(this, async (computer) => {
      const operator = new TerminalUser(computer, await computer.terminal())
      const port = await reservePorts(2)
      operator.uses({ DIR: 'city' })
      try {
        await operator.runs('gpg --batch --passphrase "" --quick-generate-key operator future-default')
        await operator.runs('pass init operator && pass generate --no-symbols psephos/city >/dev/null')
        const answers = `alone --name City --network Votes --domain 127.0.0.1:${port + 1} --port ${port} --tls none`
        await operator.runs(
          `${operator.looksUp('operators', '--passphrase-command')} ${answers} --service none --backup ~/backups`,
          AGREE,
        )
        const start = operator.terminal.advice('psephos start')

        await operator.runs('mv .password-store away')
        await operator.isRefused('psephos setup --home DIR', 'is not in the password store')
        const node = await operator.starts(start, 'the passphrase command ended with 1')
        await node.sees(LAST_PAUSE)
        await operator.runs('mv away .password-store')
        await node.sees('has started')

        // This is the file that units and lines of cron name.
        await operator.runs(
          'psephos backup --home DIR --into backups --keep 7 --passphrase-file DIR.passphrase',
        )
        await operator.sees('files, keys, and every block')
        await operator.runs('pass show psephos/city | grep -qE "^.{25}$"')
        assert.equal(await operator.runs('pass show psephos/city | grep -rlsFf - ~ "$TMPDIR"; true'), '')
      } finally {
        await (await computer.terminal()).run('gpgconf --kill all')
      }
    })
  })
})
