/**
 * An institution joins a running network and another one leaves it, with nothing but the commands, while
 * ballots are cast. `test/simulation/scenarios/membership.test.ts` has larger networks.
 */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { answersFile } from '../support/basics/answers-file.ts'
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
import { anElectionOpenAtOnce, aQuickTownHere, statusOf } from '../support/processes/town.ts'

describe('institutions that join and leave', () => {
  before(requireBuild)

  it('do so by their cards while ballots are cast, and clients follow from the genesis file', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const town = await aQuickTownHere(join(directory, 'town'))
      const home = join(directory, 'theatre')
      const store = join(directory, 'light')
      let theatre: NodeProcess | undefined
      const validators = async (): Promise<readonly string[]> => {
        const sync = ['light', 'sync', '--genesis', town.genesis, '--store', store]
        return (await psephosJson<{ head: { validators: readonly string[] } }>(sync)).head.validators
      }
      try {
        const { uuid, letters } = await anElectionOpenAtOnce(town, 3, skipTo)
        const vote = async (voter: number): Promise<void> => {
          const answers = ['--credential', letters[voter] ?? '', '--answers', answersFile('[[1,0]]')]
          await psephosJson(['vote', uuid, ...answers, '--genesis', town.genesis])
        }
        await vote(0)
        const founders = await validators()
        assert.equal(founders.length, 1)

        const listen = ['--listen', `/ip4/127.0.0.1/tcp/${await reservePorts(1)}`, '--unencrypted']
        await psephosJson(['init', '--home', home, '--name', 'The theatre', ...listen])
        await psephosJson(['genesis', 'join', '--newcomer', '--home', home, town.genesis])
        theatre = await startNode(home, [], HERE)
        const founder = town.homes[0]!
        const joins = await decide([founder], ['join', join(home, 'card.json')])
        await until('two validators', async () => {
          const { height, validators: all } = await statusOf(founder)
          return height >= joins && all.length === 2 ? all : undefined
        })
        // Each block now needs the newcomer's vote.
        await vote(1)
        const leaves = await decide([home, founder], ['leave', 'node-1'])
        const status = await until('an observer', async () => {
          const now = await statusOf(founder)
          return now.height > leaves && now.role === 'observer' ? now : undefined
        })
        assert.deepEqual(
          status.validators.map(({ name }) => name),
          ['The theatre'],
        )
        await vote(2)
        assert.equal((await town.client.election(uuid)).record.voted, 3)
        const present = await validators()
        assert.equal(present.length, 1)
        assert.notDeepEqual(present, founders)
      } finally {
        await theatre?.stop()
        await town.close()
      }
    }))
})
