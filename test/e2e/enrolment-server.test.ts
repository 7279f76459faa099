/** The process of an enrolment server: killed while voters enrol, started again, and stopped in order. */
import { strict as assert } from 'node:assert'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { inLogInTown, LOG_IN_ELECTION, untilOpen } from '../support/enrolment/log-in-town.ts'
import { MAIN, requireBuild } from '../support/processes/processes.ts'

describe('the process of an enrolment server', () => {
  before(() => requireBuild())

  it('keeps every entry that has a receipt when it is killed, and ends in order when it is stopped', () =>
    inLogInTown(async ({ path, network, enrolment, enrol, addresses }) => {
      const key = ['--key', path('registrar-1.key'), '--out', path('desk-1.key')]
      await enrolment('key', LOG_IN_ELECTION, ...key, ...network)
      const config = ['--config', path('desk-1.yaml')]
      const start = async (): Promise<ChildProcess> => {
        const child = spawn(process.execPath, [MAIN, 'enrolment', 'run', ...config, '--json'], {
          stdio: 'pipe',
        })
        await untilOpen(addresses[0]!)
        return child
      }
      const first = await start()
      assert.deepEqual(await enrol('Ada Nguyen', [1]), [200])
      assert.deepEqual(await enrol('Bo Lund', [1]), [200])
      first.kill('SIGKILL')
      await once(first, 'exit')
      const second = await start()
      assert.deepEqual(await enrol('Cy Ortiz', [1]), [200])
      const { stdout } = await enrolment('status', ...config)
      assert.match(stdout, /^3 of 5 voters have enrolled/)
      const third = spawn(process.execPath, [MAIN, 'enrolment', 'run', ...config], { stdio: 'pipe' })
      assert.match(await text(third.stderr!), /error: locked/)
      const said = text(second.stdout!)
      second.kill('SIGTERM')
      assert.deepEqual(await once(second, 'exit'), [0, null])
      const { ready, enrolled } = JSON.parse(await said) as {
        readonly ready: boolean
        readonly enrolled: number
      }
      assert.deepEqual([ready, enrolled], [true, 2])
    }))
})
