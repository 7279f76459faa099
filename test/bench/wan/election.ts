/** A whole election as an institution and three voters hold it, by the program's commands. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { saveOfficeKey } from '../../../apps/office/signing/keys.ts'
import { assert } from '../../../core/base/index.ts'
import { createUuid } from '../../../core/election/index.ts'
import { systemRandom } from '../../../node/index.ts'
import { privateKeyOf } from '../../support/basics/parties.ts'
import { PSEPHOS } from '../daemons.ts'
import { type BenchReporter, progress } from '../report.ts'
import { runWell } from './run.ts'
import type { WanSite } from './site.ts'

const VOTERS = ['Ada', 'Ben', 'Cleo'] as const
const LOOK_MS = 200

/**
 * Holds an election that opens and closes so many seconds after its draft. Fails if the network misses a
 * deadline.
 */
export async function measureElection(
  report: BenchReporter,
  { hosts, network, voters }: WanSite,
  [opens = 0, closes = 0]: readonly number[],
): Promise<void> {
  progress(`an election that opens after ${opens} s and closes after ${closes} s`)
  const uuid = createUuid(systemRandom)
  const file = (name: string): string => join(network.directory, name)
  const psephos = async (host: number, ...args: readonly string[]): Promise<string> => {
    const began = performance.now()
    const printed = await runWell([...hosts.on(host), ...PSEPHOS, ...args])
    progress(`${((performance.now() - began) / 1000).toFixed(1)} s: psephos ${args.slice(0, 2).join(' ')}`)
    return printed
  }
  for (const office of ['administrator', 'registrar'] as const)
    await saveOfficeKey(file(`${office}.key`), privateKeyOf(`${office} 1`), { office, name: `${office} 1` })
  await writeFile(file('voters.csv'), `name\n${VOTERS.join('\n')}\n`)
  const questions = [{ question: 'Shall the bridge be rebuilt?', answers: ['Yes', 'No'], min: 1, max: 1 }]
  const draft = { uuid, name: 'The bridge', questions, opensAt: `+${opens}s`, closesAt: `+${closes}s` }
  await writeFile(file('election.json'), JSON.stringify(draft))
  const lists = ['--voters', file('voters.csv'), '--out', file('letters')]
  await psephos(1, 'credentials', 'generate', ...lists, '--election', uuid)

  const clerk = (office: string): readonly string[] => [
    '--home',
    network.nodes[0]!.home,
    '--key',
    file(`${office}.key`),
  ]
  await psephos(1, 'election', 'draft', file('election.json'), ...clerk('administrator'))
  const draftedAt = Date.now()
  await psephos(1, 'roll', 'publish', uuid, join(file('letters'), 'roll.json'), ...clerk('registrar'))
  const anywhere = ['--genesis', network.genesisPath]
  /** Waits for one of these phases. Returns the closing time of the election. */
  const reach = async (...phases: readonly string[]): Promise<number> => {
    for (;;) {
      const show = [...hosts.on(1), ...PSEPHOS, 'election', 'show', uuid, ...anywhere, '--json']
      const { phase, closesAt } = JSON.parse(await runWell(show))
      if (phases.includes(phase)) return Date.parse(closesAt)
      assert(phase !== 'abandoned', 'the election opens in time')
      await wait(LOOK_MS)
    }
  }
  await reach('frozen', 'open')
  report('wan.election.frozen', (Date.now() - draftedAt) / 1000, 's', { note: 'from the draft on' })
  await reach('open')
  await Promise.all(
    VOTERS.map((name, i) => {
      const credential = ['--credential', join(file('letters'), 'voters', `${i + 1}-${name}.txt`)]
      const answers = ['--answers', i === 1 ? '[[0,1]]' : '[[1,0]]']
      return psephos(voters, 'vote', uuid, ...anywhere, ...credential, ...answers)
    }),
  )
  const closedAt = await reach('tallied')
  report('wan.election.tallied', (Date.now() - closedAt) / 1000, 's', { note: 'from the closing on' })
  await psephos(voters, 'verify', uuid, ...anywhere)
}
