/**
 * A desk that is killed in the middle of each step: before every change of a file in turn, and when the
 * network has taken what it sent. Once, while it makes voting codes, the desk is a process that gets SIGKILL.
 * The other deaths are simulated.
 */
import { strict as assert } from 'node:assert'
import { atADesk } from '../support/desk/desk.ts'
import { aMortalDesk, type MortalDesk } from '../support/desk/mortal-desk.ts'
import { withSimulatedDesk } from '../support/desk/simulated-death.ts'
import { requireBuild } from '../support/processes/processes.ts'
import { prepare, STEPS } from './desk-steps.ts'

describe('a desk that is killed', () => {
  before(requireBuild)

  it('goes on where it was, in every step, with nothing doubled or half done', () =>
    withSimulatedDesk((simulated) => {
      const real = aMortalDesk()
      let desk: Omit<MortalDesk, 'pid'> = simulated
      let isTaken = false
      const taken = (): void => {
        if (isArmed) desk.kill()
        isTaken ||= isArmed
      }
      let isArmed = false
      return atADesk(
        async (given) => {
          let browser = await given.restart()
          const scene = await prepare(given, browser)
          for (const step of STEPS) {
            let deaths = 0
            for (let changes = 0; ; changes++) {
              isTaken = false
              isArmed = true
              await desk.dieAfter(changes)
              const reply = await step.act(browser, scene).catch(() => undefined)
              isArmed = false
              if (!(await desk.isDead(reply === undefined))) break
              deaths++
              desk = deaths === 1 && step.name === 'voting codes are made' ? real : simulated
              browser = await scene.restart()
              assert.equal((await browser.open(step.page(scene))).status, 200, step.name)
              if (isTaken) break
            }
            assert.ok(deaths > 0, step.name)
            await desk.dieAfter(undefined)
            await step.check(scene, await step.act(browser, scene))
          }
        },
        {
          registrar: 'registrar 2',
          start: (options) => desk.start(options),
          sent: () => assert.ok(!simulated.isDying()),
          taken,
        },
      )
    }))
})
