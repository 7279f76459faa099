import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { atADesk, type DeskScene } from '../../support/desk/desk.ts'
import { openLibraryAt } from '../../support/desk/same-offers.ts'
import { aDraft, aPreparation, aRoll, extend, keyOf } from '../../support/ledger/ledger-builders.ts'
import { runCommand } from '../../support/processes/command-line.ts'

/** Publishes a draft without a roll, and returns its uuid. */
function publish({ chain }: DeskScene): string {
  const opensAt = Date.now() + 3_600_000
  const draft = aDraft({
    opensAt,
    closesAt: opensAt + 3_600_000,
    registrars: ['registrar 1', 'registrar 2'].map(keyOf),
  })
  extend(chain, [aPreparation(chain.networkId, draft, aRoll(3)).draft], Date.now())
  return draft.uuid
}

describe("an officer's situation", () => {
  it('says what a draft waits for, which acts are possible, and why others are not', () =>
    atADesk(async (scene) => {
      const uuid = publish(scene)
      await using library = await openLibraryAt(scene)
      const { status, waitsFor, acts } = await library.situation(uuid)
      assert.deepEqual([status, waitsFor], ['draft', 'roll'])
      assert.deepEqual(acts['publish-roll'], { isPossible: true, elections: [uuid] })
      const signing = acts['sign-roll']!
      assert.deepEqual(signing.isPossible || [signing.code, signing.values], [
        'roll-unknown',
        { election: uuid },
      ])
    }))

  it('is printed for an administrator too, but not for an unknown name', () =>
    atADesk(async (scene) => {
      const network = ['--genesis', join(scene.folder, 'genesis.json'), '--peer', scene.peer]
      const show = ['election', 'show', publish(scene), ...network, '--officer']
      const { stdout } = await runCommand([...show, 'administrator 1'])
      const [possible, refused] = stdout.split('This officer cannot now:')
      assert.ok(possible!.includes('  draft\n') && refused!.includes('  publish-roll'), stdout)
      assert.ok(refused!.includes('  word-motion, sign-motion, open-motion'), stdout)
      const { exitCode, stderr } = await runCommand([...show, 'nobody'])
      assert.ok(exitCode !== 0 && stderr.includes('"registrar 1"'), stderr)
    }))
})
