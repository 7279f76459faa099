/** A daemon that is told by SIGHUP that its settings changed. */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { reservePorts } from '../support/processes/ports.ts'
import {
  HERE,
  MAIN,
  type NodeProcess,
  psephosJson,
  requireBuild,
  startNode,
  until,
} from '../support/processes/processes.ts'
import { testnet } from '../support/processes/town.ts'

interface Status {
  readonly addresses: readonly string[]
  readonly peerId: string
}

describe('a daemon at SIGHUP', () => {
  before(requireBuild)

  it('dials and drops peers and changes its log level without a restart, and keeps on with a broken file', () =>
    inTemporaryDirectory(async (directory) => {
      const town = join(directory, 'town')
      await psephosJson(await testnet(town, 1))
      const started: NodeProcess[] = []
      const start = async (
        home: string,
        program: string,
        options: readonly string[] = [],
      ): Promise<NodeProcess> => {
        const node = await startNode(home, options, program)
        started.push(node)
        return node
      }
      const observe = async (name: string, program: string): Promise<NodeProcess> => {
        const listen = `/ip4/127.0.0.1/tcp/${await reservePorts(1)}`
        const genesis = join(town, 'genesis.json')
        return start(join(directory, name), program, ['--observe', '--genesis', genesis, '--listen', listen])
      }
      try {
        await start(join(town, 'node-1'), HERE)
        // Two observers know of the validator only.
        const [one, other] = [await observe('one', MAIN), await observe('other', HERE)]
        const { peerId, addresses } = await psephosJson<Status>(['status', '--home', other.home])
        const file = join(one.home, 'node.yaml')
        const sound = readFileSync(file, 'utf8')
        const change = (text: string): void => {
          writeFileSync(file, text)
          process.kill(one.pid, 'SIGHUP')
        }
        const logged = (pattern: RegExp): Promise<unknown> =>
          until(
            `${pattern}`,
            async () => (pattern.test(one.log(Infinity)) ? true : undefined),
            MAX_WAIT_MS,
            50,
          )

        assert.doesNotMatch(one.log(), new RegExp(`"level":"debug"|${peerId}`))
        change(
          sound
            .replace(/^peers: .*$/m, `peers: [${addresses[0]}]`)
            .replace(/^logLevel: .*$/m, 'logLevel: debug')
            .replace(/^name: .*$/m, 'name: another'),
        )
        await logged(/"level":"warn".*"taken":\["peers","logLevel"\],"needRestart":\["name"\]/)
        await logged(/"level":"debug"/)
        await logged(new RegExp(`"level":"info".*"peer":"${peerId}".*"msg":"peer connected"`))
        change('peers: []')
        await logged(/"level":"error".*node\.yaml: name: is missing/)
        assert.doesNotMatch(one.log(), /peer disconnected/)
        change(sound)
        await logged(new RegExp(`"peer":"${peerId}".*"msg":"peer disconnected"`))
      } finally {
        for (const node of started.reverse()) assert.equal(await node.stop(), 0)
      }
    }))
})
