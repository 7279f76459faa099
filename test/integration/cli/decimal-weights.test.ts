/** Lists with decimal weights, from the draft to the result. All parties are honest. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { contentFields } from '../../../apps/office/importing/drafts/copy.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { eligibleOf } from '../../../core/ledger/record/course.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { openPapers, succeeded } from '../../support/desk/ballot-papers.ts'
import { codesIn, type SparesScene, withSpares } from '../../support/desk/spares.ts'
import { ANY, assertFails, assertShows, withFields } from '../../support/doors/outcomes.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const HALVES = 'Name;Weight\nAda;1,5\nBen;2\nCy;15\n'
const WHOLES = 'Name;Weight\nDora;1\nEve;2\n'
const MOTION = {
  ...b.QUESTIONS[0],
  motion: { for: 'Yes', against: 'No' },
  majority: 'more than 1/2 of valid votes',
}
const BUDGET = { ...b.QUESTIONS[0], budget: 9, currency: 'EUR', costs: [1, 2], tooCostly: 'skip' }

async function draft({ as, save }: SparesScene, fields: object, list?: string): Promise<CommandRun> {
  const file = { name: 'Owners', questions: b.QUESTIONS, opensAt: '+2d', closesAt: '+3d', ...fields }
  const voters = list === undefined ? [] : ['--voters', await save('drafted.csv', list)]
  return as(
    'administrator 1',
    'election',
    'draft',
    await save('draft.json', JSON.stringify({ leastBallots: 1, ...file })),
    ...voters,
    '--json',
  )
}

async function drafted(...args: Parameters<typeof draft>) {
  return JSON.parse(succeeded(await draft(...args)))
}

/** Makes the codes offline in the directory `out`, and publishes their roll without the list. */
async function publish(
  { as, save, path }: SparesScene,
  uuid: string,
  list: string,
  out: string,
  ...more: readonly string[]
): Promise<CommandRun> {
  const files = ['--voters', await save(`${out}.csv`, list), '--out', path(out)]
  succeeded(await runCommand(['credentials', 'generate', '--election', uuid, ...files, '--yes', ...more]))
  return as('registrar 1', 'roll', 'publish', uuid, path(`${out}/roll.json`))
}

/** Signs the roll in `out` as the second registrar, and returns the total weight of its people. */
async function accept(
  { as, path, chain }: SparesScene,
  uuid: string,
  out: string,
  ...more: readonly string[]
): Promise<bigint> {
  const files = ['--voters', path(`${out}.csv`), '--register', path(`${out}/register.csv`), ...more]
  succeeded(await as('registrar 2', 'roll', 'sign', uuid, path(`${out}/roll.json`), ...files))
  return eligibleOf(b.recordOf(chain, uuid))!.totalWeight
}

async function both({ as }: SparesScene, ...args: readonly string[]): Promise<string> {
  succeeded(await as('registrar 1', ...args, '--yes'))
  const second = await as('registrar 2', ...args, '--yes')
  return second.stderr + succeeded(second)
}

describe('decimal weights', () => {
  it('have one scale in all electorates of a poll', () =>
    withSpares(async (scene) => {
      const { electorates } = await drafted(scene, { electorates: ['East', 'West'] }, HALVES)
      const [east, west] = electorates.map(({ election }: { election: string }) => election)
      assertShows(
        (await publish(scene, east, HALVES, 'east')).stderr,
        say.weights.rounded({
          found: ANY,
          step: '20.0',
          isEqual: true,
          distinct: 1,
          weight: '15.0',
          after: 33.33,
          before: 81.08,
        }),
      )
      assertFails(await publish(scene, west, WHOLES, 'unscaled'), 'scale-differs', '--weight-scale 10')
      succeeded(await publish(scene, west, WHOLES, 'west', '--weight-scale', '10'))
      assert.deepEqual([await accept(scene, east, 'east'), await accept(scene, west, 'west')], [185n, 30n])
    }))

  it('need their scale in a draft with other electorates, paper ballots, or numbers of votes', () =>
    withSpares(async (scene) => {
      for (const [i, fields] of [
        { electorates: ['East', 'West'] },
        { paper: undefined },
        { quorum: 'at least 10 weight' },
        { eligible: { people: 4, weight: 20 } },
        { questions: [{ ...BUDGET, minimumVotes: 3 }] },
      ].entries()) {
        const { election, electorates } = await drafted(scene, {
          name: `Owners ${i}`,
          paper: false,
          ...fields,
        })
        const refused = await publish(scene, election ?? electorates[0].election, HALVES, `codes-${i}`)
        assertFails(refused, 'scale-differs', 'weightScale: 10', say.scale.newDraft({ scale: '10' }))
      }
    }))

  it('get a warning at the draft if they give votes away', () =>
    withSpares(async (scene) => {
      const { stderr } = await draft(scene, {}, 'name,weight\nAda,0.1\nBo,0.2\nCy,0.4\n')
      assertShows(stderr, '3 of 3', say.weights.found({ exposed: 3, voters: 3, least: 20, weights: ANY }))
    }))

  it('are the unit of the numbers in a draft, and in its copy', () =>
    withSpares(async (scene) => {
      const numbers = { quorum: 'more than 10 weight', eligible: { people: 4, weight: 200 } }
      const { election } = await drafted(
        scene,
        { ...numbers, questions: [{ ...BUDGET, minimumVotes: 3 }] },
        HALVES,
      )
      const { rules } = companionOf(b.recordOf(scene.chain, election))
      assertShows(
        JSON.stringify(rules),
        withFields({ minimumVotes: 30 }),
        withFields({ needs: 101 }),
        withFields({ weight: 2000 }),
      )
      assertShows(succeeded(await scene.as('', 'election', 'show', election)), '3.0', '10.1', '200.0')
      const copy = await drafted(scene, contentFields(b.recordOf(scene.chain, election)))
      assert.deepEqual(companionOf(b.recordOf(scene.chain, copy.election)).rules, rules)
      assertFails(await draft(scene, { weightScale: 3 }, HALVES), 'draft-invalid', 'weightScale: 30')
    }))

  it('give the tickets of a part of the list to the right exchanges', () =>
    withSpares(async (scene) => {
      const { as, save, path } = scene
      const exchange = { weights: [1.5, 15], reserve: false }
      const { election } = await drafted(scene, { weightScale: 10, exchange })
      const shown = succeeded(await as('', 'election', 'show', election, '--json'))
      const [light, heavy] = JSON.parse(shown).exchanges
      assert.deepEqual([light.weight, heavy.weight], [15, 150])
      const files = ['--voters', await save('cy.csv', 'Name;Weight\nCy;15\n'), '--out', path('tickets')]
      succeeded(
        await runCommand(['credentials', 'tickets', await save('show.json', shown), ...files, '--yes']),
      )
      const list = ['--voters', await save('all.csv', 'Name;Weight\nAda;1,5\nCy;15\n')]
      const register = ['--register', path(`tickets/${heavy.uuid}/register.csv`)]
      succeeded(
        await as(
          'registrar 1',
          'roll',
          'publish',
          heavy.uuid,
          path(`tickets/${heavy.uuid}/roll.json`),
          ...list,
          ...register,
        ),
      )
    }))

  it('pass from a meeting to its motions', () =>
    withSpares(async (scene) => {
      const { as, save, path, chain } = scene
      const file = await save(
        'meeting.yaml',
        'name: Owners\nopensAt: +2h\nclosesAt: +5h\nmotions: 1\nweightScale: 10\n',
      )
      const { meeting, roster } = JSON.parse(
        succeeded(await as('administrator 1', 'meeting', 'draft', file, '--json')),
      )
      assertFails(await publish(scene, roster, HALVES, 'codes'), 'reveals-votes')
      succeeded(
        await as('registrar 1', 'roll', 'publish', roster, path('codes/roll.json'), '--accept-disclosure'),
      )
      await accept(scene, roster, 'codes', '--accept-disclosure')
      b.extend(chain, b.aPreparation(chain.networkId, b.recordOf(chain, roster).draft, b.aRoll(1)).keys)
      succeeded(await as('', 'meeting', 'prepare', meeting, path('codes')))
      const rules = ['--majority', MOTION.majority, '--quorum', 'at least 3.5 weight']
      succeeded(await as('administrator 1', 'meeting', 'word', meeting, 'Roof?', ...rules))
      await both(scene, 'meeting', 'sign', meeting, '1', '--motions', path('codes/motions.json'))
      const motion = b.recordOf(chain, memberUuid(meeting, 1))
      assert.deepEqual([companionOf(motion).rules?.quorum?.needs, motion.roll?.totalWeight], [35, 185n])
      assert.equal(motion.secrecy?.isAcceptedWithRoll, true)
    }))

  it('are typed in paper totals, and shown in the result', () =>
    withSpares(async (scene) => {
      const { as, save, path, chain } = scene
      const { election } = await drafted(
        scene,
        { questions: [MOTION], opensAt: '+3m', closesAt: '+4m' },
        HALVES,
      )
      succeeded(await publish(scene, election, HALVES, 'codes'))
      await accept(scene, election, 'codes')
      openPapers({ ...scene, records: () => [b.recordOf(chain, election)] })
      const secret = credentialSecret(election, codesIn(path('codes/credentials.csv'))[0]!)
      const ballot = createBallot(b.beleniosOf(chain, election), secret, [[0, 1]], b.seededRandom('Ada'))
      b.extend(chain, [b.cast(unwrap(ballot))])
      await both(
        scene,
        'roll',
        'strike',
        election,
        await save('paper.csv', 'Ben\n'),
        '--register',
        path('codes/register.csv'),
      )
      b.closeElection(chain, election)
      const { trustees, trusteeThreshold } = b.recordOf(chain, election).draft
      b.extend(
        chain,
        trustees.slice(0, trusteeThreshold).map(({ name }) => b.aDecryption(chain, election, name)),
      )
      const count = await save('count.json', '{"ballots": 1, "weight": 2, "result": [[2, 0]]}')
      const stated = await both(scene, 'election', 'paper', election, count)
      const result = succeeded(await as('', 'election', 'result', election))
      assertShows(result, 'Yes 0.0 2.0 2.0', 'No 1.5 0.0 1.5')
      assertShows(result, '1.8', '3.5')
      assertShows(stated, '2.0', say.totals.rows.weight)
    }))

  it('are typed for an added voter, who keeps her share in a copy with a finer list', () =>
    withSpares(
      async (scene) => {
        const { as, save, path, uuid } = scene
        succeeded(await publish(scene, uuid, HALVES, 'codes', '--spares', '4'))
        await accept(scene, uuid, 'codes')
        scene.open()
        const register = path('codes/register.csv')
        await both(
          scene,
          'change',
          'add',
          uuid,
          'Fay',
          '--weight',
          '15',
          '--reason',
          'Late',
          '--register',
          register,
        )
        assert.equal(eligibleOf(scene.record())?.totalWeight, 335n)
        const copy = await scene.correct({ paper: false })
        const files = [
          '--voters',
          await save('copy.csv', HALVES.replace('1,5', '1,25')),
          '--out',
          path('copy'),
        ]
        succeeded(await as('', 'credentials', 'copy', path('codes'), '--election', copy, ...files))
        succeeded(await as('registrar 1', 'roll', 'publish', copy, path('copy/roll.json')))
        assert.equal(await accept(scene, copy, 'copy', '--old-register', register), 3325n)
        assertShows(readFileSync(path('copy/credentials.csv'), 'utf8'), 'Fay', '15.00')
      },
      { paper: false },
    ))
})
