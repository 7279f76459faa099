/** Enrolment through glewlwyd, an identity provider that shares no code with the libraries of psephos. */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { fetchToken } from '../../client/enrolment/requests.ts'
import { anOpenEntry } from '../support/enrolment/log-in-entries.ts'
import { inLogInTown, LOG_IN_ELECTION } from '../support/enrolment/log-in-town.ts'
import { runCommand } from '../support/processes/command-line.ts'
import { redirectOf, withGlewlwyd } from '../support/programs/glewlwyd.ts'
import { program, skipWithout } from '../support/programs/needs.ts'

describe('a log-in at glewlwyd', () => {
  before(function () {
    skipWithout(this, program('glewlwyd'), program('sqlite3'))
  })

  it('passes the trial, and puts the voter on the roll', () =>
    inLogInTown(({ path, network, networkId, provider, addresses: [desk = ''], enrolment, open }) =>
      withGlewlwyd(path('.'), `${desk}logged-in`, async ({ issuer, logIn }) => {
        const key = ['--key', path('registrar-1.key'), '--out', path('desk-1.key')]
        await enrolment('key', LOG_IN_ELECTION, ...key, ...network)
        const file = path('desk-1.yaml')
        // glewlwyd sends no email_verified.
        const own = `"${issuer}", kind: glewlwyd, acceptsSessions: true, assignsAddresses: true`
        writeFileSync(file, readFileSync(file, 'utf8').replace(`"${provider.issuer}"`, own))
        const trial = await runCommand(['enrolment', 'check', '--log-in', '--config', file], '', {
          ask: (question) => logIn(/http\S+/.exec(question)![0]),
        })
        assert.match(trial.stdout + trial.stderr, /ok +log-in: it fits "Ada Nguyen"/)
        await open([1], async () => {
          const entry = anOpenEntry({ network: networkId, election: LOG_IN_ELECTION })
          const form = await redirectOf(`${desk}log-in?nonce=${entry.nonce}&return=${desk}`)
          const back = await redirectOf(await logIn(form))
          const token = await fetchToken({ desk, reference: back.split('.').at(-1)! })
          const answer = await fetch(`${desk}entries`, {
            method: 'POST',
            body: JSON.stringify(entry.with(token)),
          })
          assert.ok(answer.ok, await answer.text())
        })
        await enrolment('export', '--config', file, '--out', path('evidence'))
        const roll = await enrolment(
          'roll',
          path('evidence'),
          '--voters',
          path('voters.csv'),
          '--out',
          path('roll'),
        )
        assert.match(roll.stdout, /^1 of 5 voters have enrolled.*\n! the servers have set acceptsSessions/)
      }),
    ))
})
