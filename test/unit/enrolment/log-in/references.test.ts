/** The references by which a device fetches the token of its log-in. */

import { strict as assert } from 'node:assert'
import { REFERENCE_MS, REFERENCES_MAX } from '../../../../apps/enrolment/limits.ts'
import { createTokenReferences } from '../../../../apps/enrolment/log-in/references.ts'
import { fetchToken } from '../../../../client/enrolment/requests.ts'
import { anEnrolmentServer } from '../../../support/enrolment/enrolment-server.ts'
import { anIdentityProvider, logInByForm } from '../../../support/enrolment/identity-provider.ts'
import { anOpenEntry } from '../../../support/enrolment/log-in-entries.ts'

describe('the token of a log-in', () => {
  it("is not in an address of the browser's history, and its reference is valid once", async () => {
    const provider = await anIdentityProvider({ ada: { email: 'ada@x.example' } })
    const desk = await anEnrolmentServer({ provider, voters: 'name,email\nAda,ada@x.example\n' })
    try {
      const open = anOpenEntry(desk.terms)
      const door = `${desk.address}log-in?nonce=${open.nonce}&return=http://127.0.0.1:9/back`
      const { hash } = await logInByForm(door, 'ada')
      assert.match(hash, new RegExp(`^#log-in-reference=${open.nonce}\\.[0-9a-f]{64}$`))
      const logIn = { desk: desk.address, reference: hash.slice(-64) }
      const body = JSON.stringify(open.with(await fetchToken(logIn)))
      assert.equal((await fetch(`${desk.address}entries`, { method: 'POST', body })).status, 200)
      await assert.rejects(fetchToken(logIn), { code: 'desk-failed', message: /used before/ })
      assert.equal((await fetch(`${desk.address}token`, { method: 'POST', body: 'null' })).status, 400)
    } finally {
      await desk.stop()
      await provider.stop()
    }
  })

  it('waits for a limited time, and among a limited number', () => {
    let now = 0
    const references = createTokenReferences(() => now)
    const [first, second, third, fourth] = Array.from({ length: REFERENCES_MAX + 1 }, (_, i) =>
      references.keep(`${i}`),
    )
    assert.deepEqual([references.take(first!), references.take(second!)], [undefined, '1'])
    now = REFERENCE_MS
    assert.equal(references.take(third!), '2')
    now += 1
    assert.equal(references.take(fourth!), undefined)
  })
})
