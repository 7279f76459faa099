/** The story of `bad-lines.test.ts`, which runs in namespaces of its own. */
import { strict as assert } from 'node:assert'
import { DIALS_OUT, HOSTS, type Lab, withLab } from '../../support/network/lab/lab.ts'
import { until, untilPrinted } from '../../support/processes/processes.ts'
import { statusOf } from '../../support/processes/town.ts'

await withLab(2, async (lab) => {
  await untilAllAreConnected(lab)
  await lab.setLine(150, 0.02)
  await (await lab.prepareBallot())()

  // No quorum is left, and only the host that dials out can repair its own connections.
  const cast = await lab.prepareBallot()
  await lab.forget([0, DIALS_OUT])
  await cast()
  // The regular pings would close the connections, too, but half a minute later and without this line.
  const logs = lab.nodes.map((node) => node.log(Number.POSITIVE_INFINITY)).join('')
  assert.match(logs, /^(?=.*dead connection replaced).*"validator":"node-\d"/m)
  await untilAllAreConnected(lab)

  await lab.nodes[DIALS_OUT]?.kill()
  const failure = `No connection to node-4 at /ip4/${HOSTS[DIALS_OUT]}/tcp/\\d+: no answer in time`
  await untilPrinted(['status', '--home', lab.homes[1] ?? ''], new RegExp(failure))
})

/** Waits until each node hears the others, and shows them at the addresses of their hosts. */
async function untilAllAreConnected({ homes }: Lab): Promise<void> {
  for (const [place, home] of homes.entries()) {
    const { peers } = await until(`${home} hears all others`, async () => {
      const status = await statusOf(home)
      const isComplete = status.peers.length === 3 && status.validators.every(({ isSilent }) => !isSilent)
      return isComplete ? status : undefined
    })
    const shown = peers.map(({ addresses }) => addresses[0]?.split('/')[2])
    assert.deepEqual(shown.sort(), HOSTS.toSpliced(place, 1))
  }
}
