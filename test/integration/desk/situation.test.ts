import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { CHANGE_ACTS, type ChangeAct } from '../../../apps/office/acts/requests/changes.ts'
import { withSkippingClock } from '../../support/basics/shifted-clock.ts'
import { atADesk, type DeskScene } from '../../support/desk/desk.ts'
import { LibraryActs, ONLINE_VOTER, PAPER_VOTER } from '../../support/desk/library-acts.ts'
import { aDeskDraft } from '../../support/desk/registrar.ts'
import { Doors, openLibraryAt } from '../../support/desk/same-offers.ts'
import { aVote, frozenWith } from '../../support/ledger/changes.ts'
import { aDraftWith, draftBy } from '../../support/ledger/companions.ts'
import { aDraft, aPreparation, aRoll, extend, keyOf } from '../../support/ledger/ledger-builders.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const HOUR_MS = 3_600_000

/** Publishes a draft without a roll, and returns its uuid. */
function publish({ chain }: DeskScene): string {
  const opensAt = Date.now() + HOUR_MS
  const draft = aDraft({
    opensAt,
    closesAt: opensAt + HOUR_MS,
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

  // The desks' random walk has no draft that allows these changes.
  it('is the same at all doors if candidates can withdraw, and the voting can close early or reopen', () =>
    withSkippingClock((skipTo) =>
      atADesk(async (scene) => {
        const { chain, browser } = scene
        const passTo = (time: number): void => {
          extend(chain, [], time)
          skipTo(time)
        }
        const opensAt = Date.now() + HOUR_MS
        const closesAt = opensAt + 2 * HOUR_MS
        const closing = {
          earliest: opensAt + 1,
          latest: closesAt + 48 * HOUR_MS,
          reopenMs: HOUR_MS,
          leastVoters: 3,
        }
        const provisions = { closing, withdrawals: true, release: true } as const
        extend(chain, [], Date.now())
        const draft = aDraftWith({ provisions, timeZone: 'UTC' }, aDeskDraft({ opensAt, closesAt }))
        const { uuid } = draft
        extend(chain, [draftBy(chain, draft)])

        await using library = new LibraryActs([scene], [ONLINE_VOTER, PAPER_VOTER])
        const compare = async (): Promise<readonly ChangeAct[]> => {
          const page = await browser.open(`election?election=${uuid}`)
          const desk = { hasRegister: false, hasTick: false, page }
          const clerk = { registrar: 'registrar 1', scene, browser }
          const offers = await new Doors(library, CHANGE_ACTS).assertSameOffers(clerk, uuid, desk)
          return CHANGE_ACTS.filter((act) => offers[act].isPossible)
        }

        assert.deepEqual(await compare(), ['move', 'correct', 'withdraw', 'draft', 'cancel'])
        frozenWith(chain, draft)
        passTo(opensAt)
        extend(
          chain,
          [0, 1, 2].map((voter) => aVote(chain, uuid, voter)),
        )
        passTo(opensAt + 60_000)
        assert.deepEqual(await compare(), ['move', 'correct', 'withdraw', 'shorten', 'close', 'cancel'])
        for (const time of [closesAt - 1, closesAt]) passTo(time)
        assert.deepEqual(await compare(), ['reopen', 'correct', 'withdraw', 'cancel'])
      }),
    ))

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
