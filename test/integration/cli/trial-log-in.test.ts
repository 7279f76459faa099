/** A registrar tries a log-in at a real identity provider. */

import { strict as assert } from 'node:assert'
import { assertFails, assertShows } from '../../support/doors/outcomes.ts'
import { logInByForm } from '../../support/enrolment/identity-provider.ts'
import { inLogInTown, LOG_IN_ELECTION } from '../../support/enrolment/log-in-town.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const ACCOUNTS = {
  ada: { email: 'ad@athens.example', email_verified: true },
  guest: { email: 'guest@athens.example', email_verified: true },
  bare: {},
}

describe('psephos enrolment check --log-in', () => {
  it('shows claims and verdict with and without a running server, and enrols no one', () =>
    inLogInTown(async ({ path, network, enrolment, open }) => {
      const key = ['--key', path('registrar-1.key'), '--out', path('desk-1.key')]
      await enrolment('key', LOG_IN_ELECTION, ...key, ...network)
      const config = ['--config', path('desk-1.yaml')]
      const check = ['enrolment', 'check', '--log-in', ...config]
      const tried = (browse: (address: string) => Promise<URL>, ...options: string[]): Promise<CommandRun> =>
        runCommand([...check, ...options], '', {
          ask: async (question) => (await browse(/http\S+/.exec(question)![0])).href,
        })
      for (const [account, exitCode, expected] of [
        ['ada', 0, ['"email": "ad@athens.example"', 'ok log-in:', '"Ada Nguyen"']],
        ['guest', 1, ['"guest@athens.example"', 'PROBLEM log-in:']],
        ['bare', 1, ['PROBLEM log-in:', 'email']],
        [undefined, 1, ['PROBLEM log-in:', '"access_denied"']],
      ] as const) {
        const run = await tried((address) => logInByForm(address, account, '/logged-in'))
        assertShows(run.stdout, expected)
        assert.equal(run.exitCode, exitCode)
      }
      assertShows((await runCommand(check, 'logged-in?code=a&state=b\n')).stdout, 'PROBLEM log-in:')
      assertFails(await runCommand(check), 'interrupted')
      await open([1], async () => {
        const { stdout } = await tried(async (address) => {
          const back = await logInByForm(address, 'ada')
          await (await fetch(back)).text()
          return back
        }, '--json')
        const { ok, claims } = JSON.parse(stdout)
        assert.deepEqual([ok, claims.email], [true, 'ad@athens.example'])
      })
      assertShows((await enrolment('status', ...config)).stdout, '0 of 5')
    }, ACCOUNTS))
})
