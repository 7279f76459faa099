/**
 * A daemon that goes on to the next protocol version, and one after it that its release does not know: real
 * processes, and nothing lost.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { NEWEST_VERSION } from '../../core/ledger/protocol-version.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { decide } from '../support/processes/decide.ts'
import { expectFailure, psephos, psephosJson, requireBuild, until } from '../support/processes/processes.ts'
import { someOffices, statusOf, untilBlocksOrRest } from '../support/processes/town.ts'

/** Enough for two more commands before the effect. */
const BLOCKS_FOR_COMMANDS = 40
const UNKNOWN = NEWEST_VERSION + 1

/** Decides on the newest version, in a network of one validator, and waits until it holds. */
async function upgrade(home: string): Promise<void> {
  await decide([home], ['upgrade', '--protocol', `${NEWEST_VERSION}`])
  const holds = async (): Promise<true | undefined> =>
    (await statusOf(home)).protocol.version === NEWEST_VERSION ? true : undefined
  await until('the newest version holds', holds)
  // Commands read the version from the last block, which has to be one of that version.
  await untilBlocksOrRest(home, 1)
}

describe('an upgrade of the protocol that a daemon does not know', () => {
  before(requireBuild)

  it('is announced by status, stops the daemon in order at its height, and leaves the home whole', () =>
    inTemporaryDirectory(async (directory) => {
      const { homes, transport } = await someOffices(join(directory, 'town'), 1, [], {
        protocolVersion: NEWEST_VERSION - 1,
      })
      await transport.stop()
      const home = homes[0] ?? ''
      const genesis = join(home, 'genesis.json')
      const file = JSON.parse(readFileSync(genesis, 'utf8'))
      writeFileSync(genesis, JSON.stringify({ ...file, parameters: { noticeBlocks: 2, heartbeatMs: 250 } }))
      const daemon = psephos(['start', '--home', home])
      await until('it finalises', async () => {
        const status = await statusOf(home).catch(() => undefined)
        return status === undefined || status.height === 0 ? undefined : status.height
      })
      await upgrade(home)
      const at = (await statusOf(home)).height + BLOCKS_FOR_COMMANDS
      const propose = [
        'governance',
        'propose',
        'upgrade',
        '--protocol',
        `${UNKNOWN}`,
        '--at',
        `${at}`,
        '--home',
        home,
      ]
      assert.equal((await psephosJson<{ decided: boolean }>(propose)).decided, true)
      const { stdout } = await psephos(['status', '--home', home])
      assert.match(
        stdout,
        new RegExp(`version ${UNKNOWN} from height ${at} on, in \\d+ blocks, .*THIS NODE WILL STOP`),
      )

      const ended = await daemon
      assert.equal(ended.exitCode, 1)
      assert.match(ended.stderr, /"level":"warn",.*install a release that knows the next protocol version/)
      const reason = new RegExp(`upgrade-needed: protocol version ${UNKNOWN} holds from height ${at} on`)
      assert.match(ended.stderr, new RegExp(`\\nerror: ${reason.source}`))
      await expectFailure(['start', '--home', home], 'upgrade-needed', reason)
      const { exitCode, stdout: findings } = await psephos(['repair', '--home', home])
      assert.equal(exitCode, 0, findings)
    }))
})
