import { strict as assert } from 'node:assert'
import { fetchReport, readReport } from '../../../../apps/cli/operating/report.ts'
import { protocolText, reportText } from '../../../../apps/cli/operating/report-text.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { assertLacks, assertShows } from '../../../support/doors/outcomes.ts'
import { aNodeNetwork, aRunningNetwork, nameOf } from '../../../support/node/node-network.ts'

describe('the report of a node', () => {
  it('is read as a node makes it, and refused in words where its time is none', async () => {
    const network = await aRunningNetwork(4)
    const [first] = network.running.values()
    const report = first!.node.diagnostics()
    await network.stopAll()
    assert.equal(readReport(utf8(JSON.stringify(report))).height, report.height)
    const closed = { uuid: 'xVDErXArD7asnG', name: 'The bridge', awaits: 'standstill', until: 0 } as const
    const statuses = { ...report.statuses!, closed: 1, declared: 2 }
    const waiting = reportText(
      readReport(utf8(JSON.stringify({ ...report, statuses, closedElections: [closed] }))),
    )
    assertShows(waiting, '1 closed, 2 declared', 'xVDErXArD7asnG standstill 1970-01-01T00:00:00')
    for (const blockTime of [1e300, -1e300, 8.65e15])
      assert.throws(() => readReport(utf8(JSON.stringify({ ...report, blockTime }))), /has an unknown form/)
  })

  it('tells peers, which anybody can be, that the disk is nearly full, and not how full', async () => {
    const network = aNodeNetwork(4)
    const machine = { readings: () => ({ diskFreeBytes: 123_456_789 }), stop: () => undefined }
    const { node } = await network.start(0, { machine })
    const asking = network.hub.transport('somebody')
    await asking.start()
    const report = await fetchReport(asking, nameOf(0))
    assert.deepEqual(
      report.checks.filter(({ name }) => name === 'disk').map(({ state }) => state),
      ['fail'],
    )
    assertShows(JSON.stringify(node.diagnostics()), '123456789')
    assertLacks(JSON.stringify(report), '123456789', 'GiB')
    await network.stopAll()
  })

  it('says how long is left until a node has to have a newer release', () => {
    const upgrade = { version: 2, from: 900, blocksLeft: 300, aboutMs: 300_000, isKnown: false }
    const text = protocolText({ version: 1, knownTo: 1, upgrade })
    assertShows(text, 'version 2', 'height 900', '300 blocks', '5 min', 'STOP')
    const ready = protocolText({ version: 1, knownTo: 2, upgrade: { ...upgrade, isKnown: true } })
    assertShows(ready, '5 min')
  })
})
