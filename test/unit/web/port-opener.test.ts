import { strict as assert } from 'node:assert'
import { PortOpener } from '../../../node/system/http/port-opener.ts'
import { PORT_RETRY_MS } from '../../../node/system/limits.ts'
import { parseListenAddress } from '../../../node/system/listen-address.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'

describe('a port that cannot be opened', () => {
  it('is tried again whatever the cause, which is logged once, until the node stops', async () => {
    const clock = createManualClock(0)
    const advice: unknown[] = []
    const opener = new PortOpener({ clock, log: (_, __, fields) => void advice.push(fields.advice) })
    const codes = ['EADDRNOTAVAIL', 'EADDRNOTAVAIL', 'EACCES']
    await opener.open('httpListen', '127.0.0.1:443', () =>
      Promise.reject(Object.assign(new Error(), { code: codes.shift() })),
    )
    await clock.advance(2 * PORT_RETRY_MS)
    assert.deepEqual(opener.listClosedPorts(), [{ setting: 'httpListen', port: 443, code: 'EACCES' }])
    assert.match(advice.join('\n'), /^.*machine has the address.*\n.*CAP_NET_BIND_SERVICE.*$/)
    await opener.stop()
    assert.equal(clock.nextTimer(), undefined)
  })

  it('is an invalid setting if its address is malformed', () => {
    for (const place of ['127.0.0.256:80', '127.0.0.1.1:80', '*:80', 'a,b:80'])
      assert.equal(parseListenAddress(place), undefined, place)
  })
})
