/** The metrics of an enrolment server. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import { assertShows } from '../../support/doors/outcomes.ts'
import { anEnrolmentServer } from '../../support/enrolment/enrolment-server.ts'
import { anIdentityProvider } from '../../support/enrolment/identity-provider.ts'
import { anOpenEntry } from '../../support/enrolment/log-in-entries.ts'
import { ROOT } from '../../support/source/source-files.ts'

const DAY_MS = 86_400_000

function valuesIn(metrics: string, ...names: readonly string[]): readonly number[] {
  const values = Object.fromEntries(metrics.split('\n').map((line) => line.split(' ')))
  return names.map((name) => Number(values[`psephos_enrolment_${name}`]))
}

describe('the metrics of an enrolment server', () => {
  it('say what works, and show entries only when their day is over (T38)', async () => {
    const provider = await anIdentityProvider({})
    let now = Date.parse('2027-04-01T10:00:00Z')
    const [port = 0] = await findFreePorts(1)
    const desk = await anEnrolmentServer({
      provider,
      voters: 'name,email\nAda,ada@x.example\nBen,ben@x.example\n',
      settings: { metrics: `127.0.0.1:${port}`, opensAt: now - 1, closesAt: now + 2 * DAY_MS },
      dependencies: { database: createMemoryDatabase(), now: () => now },
    })
    const read = async (): Promise<string> => {
      const answer = await fetch(`http://127.0.0.1:${port}/metrics`)
      assertShows(answer.headers.get('content-type') ?? '', 'text/plain')
      return answer.text()
    }
    const enter = async (email: string): Promise<number> => {
      const open = anOpenEntry(desk.terms)
      const at = Math.floor(now / 1000)
      const claims = { email, aud: 'desk-1', nonce: open.nonce, iat: at, auth_time: at }
      const body = JSON.stringify(open.with(await provider.token(claims)))
      return (await fetch(`${desk.address}entries`, { method: 'POST', body })).status
    }
    try {
      const before = await read()
      assert.deepEqual(valuesIn(before, 'open', 'provider_up', 'eligible'), [1, 1, 2])
      assert.deepEqual([await enter('ada@x.example'), await enter('eve@x.example')], [200, 403])
      assert.equal(await read(), before)
      now += DAY_MS
      const after = await read()
      const lastDay = ['entries', 'not-on-list'].map((what) => `last_day{what="${what}"}`)
      assert.deepEqual(valuesIn(after, 'enrolled', ...lastDay), [1, 1, 1])
      const manual = readFileSync(join(ROOT, 'docs/reference/metrics.md'), 'utf8')
      const names = [...after.matchAll(/^# TYPE (\w+)/gm)].map(([, name = '']) => name)
      assert.deepEqual(
        names.toSorted(),
        [...manual.matchAll(/`(psephos_enrolment_\w+)`/g)].map(([, name = '']) => name).toSorted(),
      )
    } finally {
      await desk.stop()
      await provider.stop()
    }
  })
})
