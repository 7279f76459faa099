/** Validators that run as daemons move to another port, and decide together. */
import assert from 'node:assert/strict'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fingerprintOfCards } from '../../apps/office/founding/reply.ts'
import { noticeBlocks } from '../../core/ledger/governance/measure-rules.ts'
import { NEWEST_VERSION } from '../../core/ledger/protocol-version.ts'
import { encodeCard } from '../../node/home/card.ts'
import { byDepth } from '../support/basics/depth.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { anOffice } from '../support/node/founders.ts'
import { reservePorts } from '../support/processes/ports.ts'
import { psephos, psephosJson, until } from '../support/processes/processes.ts'
import { aTownHere, type RunningTown } from '../support/processes/town.ts'

interface Decisions {
  readonly decided: boolean
  readonly motions: readonly { readonly from: number; readonly isLatest?: true }[]
}

function inTown(
  options: readonly string[],
  use: (town: RunningTown) => Promise<void>,
  validators = 2,
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const town = await aTownHere(join(directory, 'town'), validators, options)
    await use(town).finally(() => town.close())
  })
}

/** Returns the command that admits a new registrar. */
async function admission(directory: string, name: string): Promise<readonly string[]> {
  const card = anOffice('registrar', name, new Date(Date.now() - 1000).toISOString())
  const file = join(directory, `${name}.json`)
  await writeFile(file, encodeCard(card))
  return ['admit', file, '--check', fingerprintOfCards([card])]
}

/** Lets both validators admit a registrar, and returns the motion, the decision and the first preview. */
async function admitClerk({ directory, homes, client }: RunningTown, ...options: readonly string[]) {
  const words = [...(await admission(directory, 'Clerk')), ...options, '--home']
  const { stdout, stderr } = await psephos([...words, homes[0]!])
  const { motions } = await psephosJson<Decisions>([...words, homes[0]!, '--yes'])
  const { decided } = await psephosJson<Decisions>([...words, homes[1]!, '--yes'])
  assert.ok(decided)
  const decision = await until('the amendment', async () => (await client.governance()).amendments[0])
  return { preview: stdout + stderr, motion: motions[0]!, decision }
}

describe('validators that run', () => {
  it('move to another port with the keys that they have', () =>
    inTown([], async (town) => {
      const [other, home] = town.homes as [string, string]
      const before = town.addresses[1]!.replace(/\/p2p\/.*/, '')
      const after = `/ip4/127.0.0.1/tcp/${await reservePorts(1)}`
      const path = join(home, 'node.yaml')
      await town.nodes.get(1)!.stop()
      await writeFile(path, (await readFile(path, 'utf8')).replace(before, after))
      await town.start(1)
      const doctor = async (): Promise<string> => (await psephos(['doctor', '--home', home])).stdout
      assert.match(await doctor(), /no report from.*propose\s+address/s)
      await psephosJson(['governance', 'propose', 'address', after, '--home', home, '--yes'])
      await until(
        'doctor reaches the node',
        async () => (await doctor()).includes(`answers at ${after}`) || undefined,
      )
      assert.ok(!(await doctor()).includes(`${before}/`))
      const { stdout } = await psephos(['governance', 'show', '--home', other])
      assert.deepEqual([stdout.includes(`${after}/`), stdout.includes(`${before}/`)], [true, false])

      const countPeers = async (...options: readonly string[]): Promise<number> =>
        (await psephosJson<{ peers: unknown[] }>(['light', 'sync', '--home', other, ...options])).peers.length
      await until('a light client asks both', async () => (await countPeers()) === 2 || undefined)
      assert.equal(await countPeers('--peer', town.addresses[0]!), 1)
    }))

  it('decide one motion for each wish that all four send at once', () =>
    inTown(
      [],
      async ({ directory, homes, client }) => {
        const propose = (...words: readonly string[]) => ['governance', 'propose', ...words]
        const first = await admission(directory, 'Clerk 0')
        const wishes = [
          (round: number) => (round === 0 ? first : admission(directory, `Clerk ${round}`)),
          (round: number) => propose('leave', `Clerk ${round - 1}`),
          (round: number) => propose('parameter', 'roundTimeoutCapMs', `${20_000 + round}`),
        ]
        const rounds = byDepth(4, 20)
        for (let round = 0; round < rounds; round++) {
          const wish =
            round === rounds - 1
              ? propose('upgrade', '--protocol', `${NEWEST_VERSION + 1}`)
              : await wishes[round % 3]!(round)
          await Promise.all(homes.map((home) => psephosJson([...wish, '--home', home, '--yes'])))
          const { decisions, motions } = await until('the decision', async () => {
            const { governance } = await client.governance()
            return governance.decisions > round ? governance : undefined
          })
          assert.deepEqual([decisions, motions], [round + 1, []])
        }

        const again = await psephos([...first, '--home', homes[0]!, '--yes'])
        assert.match(again.stderr, /measure-invalid: the validators have removed this key/)
      },
      4,
    ))

  it('count the notice of an admission from the last approval', () =>
    inTown([], async (town) => {
      const { preview, motion, decision } = await admitClerk(town)
      assert.match(preview, /after a quorum has approved,\nand in about .* at the latest/)
      const from = decision.decided + noticeBlocks(town.trust.genesis)
      assert.deepEqual([motion.isLatest, decision.measure.from], [true, from])
      assert.ok(from < motion.from)
    }))

  it('keep the exact height of an admission if a holder leaves', () =>
    inTown([], async (town) => {
      const { preview, motion, decision } = await admitClerk(town, '--in-place-of', 'registrar-1')
      assert.match(preview, /This applies in about/)
      assert.deepEqual([motion.isLatest, decision.measure.from], [undefined, motion.from])
    }))
})
