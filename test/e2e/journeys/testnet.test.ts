/** What a user of `psephos testnet --start` meets beside the README's way. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { withComputer } from '../../support/journeys/computer.ts'
import { until } from '../../support/journeys/until.ts'

const START = 'psephos testnet "my town" --start'
const RUNNING = 'is running. Ctrl+C stops it.'

describe('psephos testnet --start', () => {
  it('outlasts an interrupted start, a second start and a dead node, and ends with its terminal', function () {
    return withComputer(this, async (computer) => {
      const [first, second] = [await computer.terminal(), await computer.terminal()]
      first.type(`${START} --validators 2`)
      await first.sees('starting the new network')
      first.press('\x03')
      await first.exitCode()
      await first.sees(/error: interrupted|The network has stopped/)

      const shell = Number(await first.run('echo $$'))
      first.type(START)
      await first.sees(RUNNING)
      second.type(START)
      await second.ends(1)
      await second.sees(/node-\d is already running/)

      const [, dashboard, pid] = await first.sees(/(\S+\/) \d+ node-2 \S+ \S+ (\d+)/)
      await second.run(`kill -9 ${pid}`)
      await first.sees(/node-2 has ended \(SIGKILL\).* psephos start .*node-2"/)
      second.type(first.advice('psephos start'))
      await second.sees('node-2 has started')
      assert.match(await (await fetch(`${dashboard}metrics`)).text(), /psephos_consensus_height/)

      const log = (): string => computer.read('my town/node-1/log.jsonl')
      const { length } = log()
      process.kill(shell, 'SIGHUP')
      await until('the stop of node-1', async () => log().includes('"msg":"stopped"', length))
    })
  })

  it('asks once for the passphrase, prints JSON when ready, and names a busy port', function () {
    return withComputer(this, async (computer) => {
      const terminal = await computer.terminal()
      await terminal.run(
        'echo "a long secret" | psephos testnet "my town" --validators 1 --passphrase-file -',
      )
      terminal.type(`${terminal.advice('psephos testnet')} --json`)
      await terminal.answer('Passphrase of the keys in', 'a long secret')
      const [json = ''] = await terminal.sees(/\{"ok".*"created":false.*\}/)
      const { ready, encrypted, nodes, sample } = JSON.parse(json)
      assert.deepEqual([ready, encrypted, sample], [true, true, 'MyFirstTownVote'])
      process.kill(nodes[0].pid, 'SIGKILL')
      await terminal.ends(1)
      await terminal.sees('all nodes that this command started have ended')

      const { port } = new URL(nodes[0].pages)
      const other = createServer().listen(Number(port), '127.0.0.1')
      try {
        await once(other, 'listening')
        terminal.type(`echo "a long secret" | ${START} --passphrase-file -`)
        await terminal.ends(1)
        await terminal.sees(
          new RegExp(`node-1 did not start: .*${port}, which another program uses.*node\\.yaml`),
        )
      } finally {
        other.close()
      }
    })
  })
})
