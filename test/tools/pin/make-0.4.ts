/**
 * Writes `released-0.4.tar.gz`: something in every format that the released version stores, made by its
 * own program in a network of two validators whose election is open. The second one has stopped, so that the
 * first has a journal of a height under way. `npx tsx test/tools/pin/make-0.4.ts` makes it anew;
 * `test/unit/released-formats.test.ts` opens it with the present code.
 */
import { strict as assert } from 'node:assert'
import { execFileSync } from 'node:child_process'
import { statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { psephosJson, startNode, until } from '../../support/processes/processes.ts'
import { releasedProgram } from '../../support/releases/released.ts'

const file = join(import.meta.dirname, '../../fixtures', 'released-0.4.tar.gz')
const program = releasedProgram('0.4')
assert.ok(program !== undefined, 'the released version is built from the history of a whole checkout')

/** A journal is larger with a block in it that waits for the other validator. */
const WAITING_BYTES = 400
const journalOf = (directory: string, home: string): number =>
  statSync(join(directory, home, 'data', 'journal')).size

/** Runs a command of the released version in the directory of the fixture. */
const run = <T>(cwd: string, line: string): Promise<T> => psephosJson<T>(line.split(' '), { program, cwd })

await inTemporaryDirectory(async (directory) => {
  const write = (name: string, text: string): void => writeFileSync(join(directory, name), text)
  write('passphrase.txt', 'a passphrase for tests\n')
  write('voters.csv', 'Ada\nBen\nCem\n')
  write('yes.json', '[[1,0]]')
  write(
    'draft.json',
    JSON.stringify({
      name: 'The bridge',
      questions: [{ question: 'Shall it be built?', answers: ['Yes', 'No'], blank: false, min: 1, max: 1 }],
      opensAt: '+15s',
      closesAt: '+9999d',
    }),
  )
  await run(directory, 'testnet town --validators 2')
  const locked = '--passphrase-file passphrase.txt'
  await run(directory, `keys create --office registrar --name Clerk --out clerk.key ${locked}`)
  await run(directory, `trustee init --home notary --name Notary --genesis town/genesis.json ${locked}`)
  const home = 'town/node-1'
  const [node, other] = await Promise.all(
    [home, 'town/node-2'].map((one) => startNode(join(directory, one), [], program)),
  )
  assert.ok(node !== undefined && other !== undefined)
  try {
    const drafted = 'election draft draft.json --key town/administrator.key'
    const { election: uuid } = await run<{ election: string }>(directory, `${drafted} --home ${home}`)
    await run(directory, `credentials generate --voters voters.csv --election ${uuid} --out letters`)
    await run(directory, `roll publish ${uuid} letters/roll.json --key town/registrar-1.key --home ${home}`)
    const isOpen = async (): Promise<true | undefined> => {
      const { phase } = await run<{ phase: string }>(directory, `election show ${uuid} --home ${home}`)
      return phase === 'open' ? true : undefined
    }
    await until('the election is open', isOpen, 60_000)
    const vote = `vote ${uuid} --answers @yes.json --home ${home} --credential letters/voters`
    await run(directory, `${vote}/1-Ada.txt --receipt receipt.json`)
    await run(directory, `${vote}/2-Ben.txt --challenge challenge.json`)
    await run(directory, `export ${uuid} --out election.bel --home ${home}`)
    await run(directory, `light sync --store light --home ${home}`)
    await run(directory, `backup --home ${home} --out backup`)
    await other.stop()
    await until(
      'it waits for the other one',
      async () => (journalOf(directory, home) > WAITING_BYTES ? true : undefined),
      60_000,
    )
  } finally {
    await Promise.all([node.kill(), other.kill()])
  }
  const without = ['town/node-2', 'LOG*', 'LOCK', 'owner*'].map((pattern) => `--exclude=${pattern}`)
  execFileSync('tar', ['-C', directory, '-czf', file, ...without, '.'])
})
process.stdout.write(`${file}\n`)
