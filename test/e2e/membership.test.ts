/**
 * An institution joins a running network and another one leaves it, with nothing but the commands, while
 * ballots are cast.
 */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { asResult } from '../../client/index.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { decide } from '../support/processes/decide.ts'
import { reservePorts } from '../support/processes/ports.ts'
import {
  HERE,
  type NodeProcess,
  psephosJson,
  requireBuild,
  startNode,
  until,
} from '../support/processes/processes.ts'
import { anElectionOpenAtOnce, aTownHere, statusOf } from '../support/processes/town.ts'

describe('institutions that join and leave', () => {
  before(requireBuild)

  it('do so by their cards while ballots are cast, and clients follow from the genesis file', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const town = await aTownHere(join(directory, 'town'), 4)
      const home = join(directory, 'theatre')
      const store = join(directory, 'light')
      let theatre: NodeProcess | undefined
      const validators = async (): Promise<readonly string[]> => {
        const sync = ['light', 'sync', '--genesis', town.genesis, '--store', store]
        return (await psephosJson<{ head: { validators: readonly string[] } }>(sync)).head.validators
      }
      try {
        const { uuid, letters } = await anElectionOpenAtOnce(town, 4, skipTo)
        const vote = async (voter: number): Promise<void> => {
          const answers = ['--credential', letters[voter] ?? '', '--answers', '[[1,0]]']
          await psephosJson(['vote', uuid, ...answers, '--genesis', town.genesis])
        }
        await vote(0)
        const founders = await validators()
        assert.equal(founders.length, 4)

        const listen = ['--listen', `/ip4/127.0.0.1/tcp/${await reservePorts(1)}`, '--unencrypted']
        await psephosJson(['init', '--home', home, '--name', 'The theatre', ...listen])
        await psephosJson(['genesis', 'join', '--newcomer', '--home', home, town.genesis])
        theatre = await startNode(home, [], HERE)
        const [one = '', two = '', three = '', four = ''] = town.homes
        const joins = await decide([one, two, three], ['join', join(home, 'card.json')])
        await vote(1)
        await until('five validators', async () => {
          const { height, validators: all } = await statusOf(two)
          return height >= joins && all.length === 5 ? all : undefined
        })
        // Four of five decide now: without one of the founders it takes the newcomer's vote.
        await town.kill(3)
        await vote(2)
        await town.start(3)
        const leaves = await decide([two, three, four, home], ['leave', 'node-1'])
        const status = await until('an observer', async () => {
          const now = await statusOf(one)
          return now.height > leaves && now.role === 'observer' ? now : undefined
        })
        assert.deepEqual(
          status.validators.map(({ name }) => name),
          ['node-2', 'node-3', 'node-4', 'The theatre'],
        )
        await vote(3)
        const { record } = await asResult(town.client.election(uuid)).then((read) =>
          read.ok ? read.value : assert.fail(),
        )
        assert.equal(record.voted, 4)
        const present = await validators()
        assert.deepEqual(present.slice(0, 3), founders.slice(1))
        assert.equal(present.length, 4)
      } finally {
        await theatre?.stop()
        await town.close()
      }
    }))
})
