/** Spare codes, by the commands of two registrars who each have their own files. */

import { strict as assert } from 'node:assert'
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { TEXTS as LETTERS_TEXTS } from '../../../apps/locales/compiled/letters.ts'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { newSpares } from '../../../apps/office/register/codes/spare-lines.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { MAX_SPARES } from '../../../core/election/rules/limits.ts'
import { publicCredentialsJson } from '../../../core/election/voters/roll.ts'
import { eligibleOf } from '../../../core/ledger/record/course.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { generated, openPapers, succeeded, voteOn, withPapers } from '../../support/desk/ballot-papers.ts'
import { sharedScene } from '../../support/desk/shared-scene.ts'
import { codesIn, LIST, type SparesScene, withSpares } from '../../support/desk/spares.ts'
import {
  ANY,
  assertFails,
  assertLacks,
  assertShows,
  failure,
  withCode,
} from '../../support/doors/outcomes.ts'
import { withFrontEnds } from '../../support/doors/scene.ts'
import { agreeOn, declaring, decryptBy } from '../../support/ledger/endings.ts'
import {
  aPreparation,
  aRoll,
  closeElection,
  extend,
  QUESTIONS,
  recordOf,
} from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const told = ({ stdout, stderr }: CommandRun): string => stdout + stderr

async function signed(scene: SparesScene): Promise<void> {
  await scene.publish('registrar 1')
  await scene.save('register.csv', readFileSync(scene.path('codes/register.csv')))
  succeeded(await scene.cosign(scene.path('codes/roll.json')))
  scene.open()
}

const withSigned = sharedScene<[SparesScene]>((use) =>
  withSpares(async (scene) => {
    await signed(scene)
    await use(scene)
  }),
)

function run({ as, path }: SparesScene, registrar: 1 | 2, ...args: readonly string[]): Promise<CommandRun> {
  const register = path(registrar === 1 ? 'codes/register.csv' : 'register.csv')
  return as(`registrar ${registrar}`, ...args, '--register', register, '--yes')
}

async function agree(scene: SparesScene, kind: string, ...args: readonly string[]): Promise<string> {
  succeeded(await run(scene, 1, 'change', kind, scene.uuid, ...args, '--reason', 'Why'))
  const second = await run(scene, 2, 'change', kind, scene.uuid, ...args)
  return second.stderr + succeeded(second)
}

async function strikeOff(scene: SparesScene, name: string): Promise<void> {
  const paper = await scene.save('paper.csv', `${name}\n`)
  for (const one of [1, 2] as const) succeeded(await run(scene, one, 'roll', 'strike', scene.uuid, paper))
}

/** Cancels an election, and returns its frozen copy. `from` and `to` are the folders of their codes. */
async function corrected(scene: SparesScene, uuid: string, from: string, to: string): Promise<string> {
  const { as, path, save, chain } = scene
  for (const name of ['registrar 1', 'registrar 2'])
    await as(name, 'change', 'cancel', uuid, '--reason', 'Typo', '--yes')
  const times = { opensAt: '+1h', closesAt: '+2h' }
  const draft = { name: 'Again', questions: QUESTIONS, spares: 2, corrects: uuid, ...times }
  const file = await save(`${to}.json`, JSON.stringify(draft))
  const drafted = await as('administrator 1', 'election', 'draft', file, '--json')
  const copy: string = JSON.parse(succeeded(drafted)).election
  const options = ['--election', copy, '--voters', await save('again.csv', LIST), '--out', path(to)]
  succeeded(await as('', 'credentials', 'copy', path(from), ...options))
  const roll = [copy, path(`${to}/roll.json`), '--earlier-paper', 'void']
  succeeded(await as('registrar 1', 'roll', 'publish', ...roll))
  succeeded(await as('registrar 2', 'roll', 'sign', ...roll))
  extend(chain, aPreparation(chain.networkId, recordOf(chain, copy).draft, aRoll(1)).keys)
  return copy
}

function carry(
  { as, path }: SparesScene,
  registrar: 1 | 2,
  copy: string,
  from: string,
  to: string,
): Promise<CommandRun> {
  const files = ['--register', path(`${to}/register.csv`), '--old-register', path(`${from}/register.csv`)]
  return as(`registrar ${registrar}`, 'roll', 'carry', copy, ...files, '--yes')
}

describe('spare codes by commands', () => {
  it('are shared among the weights, up to their limit', () => {
    const voters = [5n, 1n, 1n, 1n].map((weight) => ({ name: 'A', weight }))
    assert.equal(
      newSpares(voters, 6)
        .map(({ weight }) => weight)
        .join(),
      '1,5,1,1,1,5',
    )
    assert.equal(newSpares(voters, MAX_SPARES).length, MAX_SPARES)
    assert.throws(() => newSpares(voters, MAX_SPARES + 1), withCode('usage', `${MAX_SPARES}`))
  })

  it("replace a stolen code by one of the same weight, and take the thief's ballot out", () =>
    withSigned(async (scene) => {
      scene.vote(codesIn(scene.path('codes/credentials.csv'))[2]!)
      assertShows(
        await agree(scene, 'replace', 'Cy'),
        'letter 2',
        say.consequences['has-ballot']({ names: ANY }),
        say.spares.handOut({ number: 2, isProxy: false, name: 'Cy (13)' }),
      )
      assert.equal(scene.record().voted, 0)
      scene.vote(codesIn(scene.path('codes/spare-codes.csv'))[1]!)
      assert.deepEqual([scene.record().voted, eligibleOf(scene.record())?.voters], [1, 5])
    }))

  it('are not signed if the roll file marks others than the register', () =>
    withSpares(async (scene) => {
      await scene.publish('registrar 1')
      await scene.save('register.csv', readFileSync(scene.path('codes/register.csv')))
      const file = scene.path('codes/roll.json')
      const { spares, roll } = JSON.parse(readFileSync(file, 'utf8')) as { spares: number[]; roll: string[] }
      const voter = roll.findIndex((_, place) => !spares.includes(place))
      for (const wrong of [spares.slice(1), [...spares.slice(1), voter].sort()]) {
        writeFileSync(file, JSON.stringify({ spares: wrong, roll }))
        assertFails(told(await scene.cosign(file)), 'register-unfit', 'spare')
      }
      assert.equal(scene.record().roll, undefined)
    }))

  it('are printed with numbers and the rules of the draft, and forgotten', () =>
    withSpares(
      async ({ publish, path, save, as, uuid }) => {
        await publish('registrar 1')
        const shown = await save('show.json', succeeded(await as('', 'election', 'show', uuid, '--json')))
        const options = ['--draft', shown, '--where', 'Hall', '--out', path('spares.html'), '--spares']
        succeeded(await runCommand(['credentials', 'letters', path('codes'), ...options]))
        const letters = readFileSync(path('spares.html'), 'utf8')
        assertShows(
          letters,
          LETTERS_TEXTS.phrases.spare({ number: 4 }),
          LETTERS_TEXTS.phrases.movable({ time: ANY }),
        )
        assert.doesNotMatch(letters, /vote again|>Ada</)
        assert.deepEqual(codesIn(path('spares.html')), codesIn(path('codes/spare-codes.csv')))
        succeeded(await runCommand(['credentials', 'forget', path('codes'), '--yes']))
        assert.ok(!existsSync(path('codes/credentials.csv')))
        rmSync(path('spares.html'))
        succeeded(await runCommand(['credentials', 'letters', path('codes'), ...options]))
        assert.equal(readFileSync(path('spares.html'), 'utf8'), letters)
      },
      { oneBallot: true, latestClosing: '+1h' },
    ))

  it('keep their register until the election has ended, and so does a corrected copy', () =>
    withSigned(async (scene) => {
      const { as, path, uuid } = scene
      const forget = (folder: string, ...more: readonly string[]): Promise<CommandRun> =>
        as('', 'credentials', 'forget', path(folder), '--yes', ...more)
      const copy = await corrected(scene, uuid, 'codes', 'again')
      for (const id of [uuid, copy]) assertFails(await forget('codes', '--election', id), 'register-needed')
      assert.ok(existsSync(path('codes/credentials.csv')))
      succeeded(await forget('codes'))
      assert.deepEqual(
        ['credentials', 'register', 'spare-codes'].map((name) => existsSync(path(`codes/${name}.csv`))),
        [false, true, true],
      )

      for (const name of ['registrar 1', 'registrar 2'])
        succeeded(await as(name, 'change', 'cancel', copy, '--reason', 'Off', '--yes'))
      assertFails(await forget('codes', '--election', copy), 'register-needed')
      writeFileSync(path('again/roll.json'), publicCredentialsJson(aRoll(3), false))
      assertFails(await forget('again', '--election', copy, '--without-correction'), 'register-needed')
      succeeded(await forget('codes', '--election', copy, '--without-correction'))
      assert.ok(!existsSync(path('codes/spare-codes.csv')))
      assert.deepEqual(
        ['codes', 'again'].map((name) => existsSync(path(`${name}/register.csv`))),
        [false, true],
      )
    }))

  it('stay with their register until the result is declared', () =>
    withSigned(async (scene) => {
      const { as, path, uuid, chain } = scene
      const forget = (...more: readonly string[]): Promise<CommandRun> =>
        as('', 'credentials', 'forget', path('codes'), '--election', uuid, '--yes', ...more)
      scene.vote(codesIn(path('codes/credentials.csv'))[0]!)
      closeElection(chain, uuid)
      decryptBy(chain, uuid, ['trustee 1'])
      assertFails(await forget('--without-correction'), 'register-needed', 'tallied')

      agreeOn(chain, uuid, declaring())
      succeeded(await forget())
      assert.deepEqual(readdirSync(path('codes')), ['roll.json'])
    }))

  it('are followed by strikes and by the list of those who voted', () =>
    withSpares(async (scene) => {
      const { uuid, path } = scene
      await signed(scene)
      await agree(scene, 'add', 'Eve', '--number', '15')
      await agree(scene, 'proxy', 'Ada')
      await agree(scene, 'replace', 'Cy')
      scene.vote(codesIn(path('codes/credentials.csv'))[1]!)
      await agree(scene, 'remove', 'Ben')
      for (const code of codesIn(path('codes/spare-codes.csv')).slice(0, 3)) scene.vote(code)
      const paper = await scene.save('paper.csv', 'Name\nEve\nAda\nBen\n')
      for (const one of [1, 2] as const)
        assertFails(told(await run(scene, one, 'roll', 'strike', uuid, paper)), 'unknown-credential', '"Ben"')
      assert.deepEqual([scene.record().voted, scene.record().paper?.struck], [1, 2])
      succeeded(
        await scene.as('', 'roll', 'voted', uuid, '--register', path('register.csv'), '--out', path('v.csv')),
      )
      const voted = readFileSync(path('v.csv'), 'utf8')
      assert.match(voted, /Ada.*on paper.*\s+.*Cy.*electronically.*\s+.*Eve.*on paper/)
      assertLacks(voted, 'Ben')
      for (const [kind, name, reason, refusal] of [
        ['add', 'dora', 'Why', failure('change-invalid', say.spares.onList({ name: 'Dora (14)' }))],
        ['add', '14.00', 'Why', failure('change-invalid', say.spares.onList({ name: 'Dora (14)' }))],
        ['add', 'Ben', 'Why', failure('change-invalid', say.spares.onList({ name: ANY }))],
        ['replace', 'Ada', 'Why', failure('change-invalid', say.spares.onPaper({ name: ANY }))],
        ['replace', 'Dora', 'Dora lost it', failure('usage', 'reason')],
        ['replace', 'Cy', 'Why', failure('change-invalid', say.spares.usedUp({ weight: '2' }))],
      ] as const)
        assertShows(told(await run(scene, 1, 'change', kind, uuid, name, '--reason', reason)), refusal)
    }))

  it('stay valid in a corrected copy, and revoked codes do not come back', () =>
    withSpares(async (scene) => {
      const { path, as } = scene
      await signed(scene)
      await agree(scene, 'add', 'Eve')
      await agree(scene, 'replace', 'Cy')
      await agree(scene, 'remove', 'Ben')
      const copy = await scene.correct()
      const list = ['--voters', await scene.save('list.csv', LIST)]
      succeeded(
        await as(
          '',
          'credentials',
          'copy',
          path('codes'),
          ...list,
          '--election',
          copy,
          '--out',
          path('copy'),
        ),
      )
      const [old, spares] = [codesIn(path('codes/credentials.csv')), codesIn(path('codes/spare-codes.csv'))]
      assert.deepEqual(codesIn(path('copy/credentials.csv')), [old[0], spares[1], old[3], old[4], spares[0]])
      assert.deepEqual(codesIn(path('copy/spare-codes.csv')), spares.slice(2))
      succeeded(await as('registrar 1', 'roll', 'publish', copy, path('copy/roll.json')))
      const sign = [
        'roll',
        'sign',
        copy,
        path('copy/roll.json'),
        ...list,
        '--register',
        path('copy/register.csv'),
      ]
      assertFails(told(await as('registrar 2', ...sign)), 'people-differ', 'Eve', 'Ben')
      succeeded(await as('registrar 2', ...sign, '--old-register', path('register.csv')))
      assert.equal(scene.record().course?.successor, copy)
    }))

  it('are not counted as voters when a second roll is refused', () =>
    withSigned(async (scene) => {
      const again = await scene.as(
        'registrar 1',
        'roll',
        'publish',
        scene.uuid,
        scene.path('codes/roll.json'),
      )
      assertFails(again, 'roll-exists', 5)
    }))

  it('serve all ballot papers of a voter with one letter', () =>
    withPapers(
      async (scene) => {
        const { id, as, records } = scene
        const zip = `${await generated(scene)}/registers.zip`
        assertShows(succeeded(await as('registrar 1', 'roll', 'publish', id, zip)), 'Mayor 5 1')
        succeeded(
          await as(
            'registrar 2',
            'roll',
            'sign',
            id,
            zip,
            '--voters',
            zip.replace('letters/registers.zip', 'voters.csv'),
          ),
        )
        openPapers(scene)
        const both = async (...args: readonly string[]): Promise<string> => {
          succeeded(await as('registrar 1', ...args, '--register', zip, '--yes'))
          return succeeded(await as('registrar 2', ...args, '--register', zip, '--yes'))
        }
        assertShows(await both('change', 'replace', id, 'Ben', '--reason', 'Lost'), 'letter 1')
        assertShows(await both('change', 'add', id, 'Eve', '--paper', 'South', '--reason', 'New'), 'letter 2')
        await both('roll', 'strike', id, await scene.save('paper.csv', 'Name\nEve\nBen\n'))
        assert.deepEqual(
          records().map(
            (one) => `${eligibleOf(one)?.voters} ${one.changes?.made.length} ${one.paper?.struck}`,
          ),
          ['5 1 1', '2 1 1', '4 1 1'],
        )
        const south = records()[2]!.draft.uuid
        const beside = (name: string): string => join(zip, '..', name)
        for (const one of [1, 2])
          succeeded(await as(`registrar ${one}`, 'change', 'cancel', south, '--reason', 'Typo', '--yes'))
        const file = {
          name: 'South',
          questions: QUESTIONS,
          spares: 3,
          corrects: south,
          opensAt: '+1h',
          closesAt: '+2h',
        }
        const draft = await scene.save('copy.json', JSON.stringify(file))
        const { election } = JSON.parse(
          succeeded(await as('administrator 1', 'election', 'draft', draft, '--json')),
        )
        const files = ['--voters', beside('../voters.csv'), '--out', beside('copy')]
        assertShows(
          succeeded(await as('', 'credentials', 'copy', beside(south), '--election', election, ...files)),
          '4 of 4',
        )
        assertShows(readFileSync(beside('copy/register.csv'), 'utf8'), 'Eve')
      },
      { spares: 3 },
    ))

  it('reach the copy of a cancelled ballot paper by its codes, or else when they are repeated', () =>
    withPapers(
      async (scene) => {
        const { id, as, save, chain } = scene
        const out = await generated(scene)
        const [zip, south, copied] = [join(out, 'registers.zip'), memberUuid(id, 2), join(out, 'copy')]
        const list = ['--voters', join(out, '../voters.csv')]
        const both = async (...args: readonly string[]): Promise<string> => {
          succeeded(await as('registrar 1', ...args, '--yes'))
          return succeeded(await as('registrar 2', ...args, '--yes'))
        }
        succeeded(await as('registrar 1', 'roll', 'publish', id, zip))
        succeeded(await as('registrar 2', 'roll', 'sign', id, zip, ...list))
        await both('change', 'cancel', south, '--reason', 'Typo')
        const replace = ['change', 'replace', id, 'Cy', '--reason', 'Stolen', '--register', zip]
        succeeded(await as('registrar 1', ...replace, '--yes'))
        const { stdout, stderr } = await as('registrar 2', ...replace, '--yes')
        assertShows(stdout, 'letter 1', 'Cy')
        assertShows(stderr, say.spares.missed({ paper: 'South' }))
        const listed = await as('', 'change', 'voters', id, '--register', zip)
        assertShows(told(listed), say.spares.missed({ paper: 'South' }))

        const file = { name: 'South', questions: QUESTIONS, spares: 3, opensAt: '+1h', closesAt: '+2h' }
        const draft = await save('copy.json', JSON.stringify({ ...file, corrects: south }))
        const drafted = succeeded(await as('administrator 1', 'election', 'draft', draft, '--json'))
        const copy: string = JSON.parse(drafted).election
        const from = [join(out, south), '--election', copy, ...list, '--out', copied]
        const alone = join(out, '../alone/south')
        cpSync(join(out, south), alone, { recursive: true })
        assertFails(
          await as('', 'credentials', 'copy', ...from.with(0, alone)),
          'register-unfit',
          '--other-registers',
        )
        succeeded(await as('', 'credentials', 'copy', ...from))
        const copiedCodes = codesIn(join(copied, 'credentials.csv'))
        assert.ok(copiedCodes.includes(codesIn(join(out, 'spare-codes.csv'))[0]!))
        assert.ok(!copiedCodes.includes(codesIn(join(out, 'credentials.csv'))[3]!))
        const late = replace.with(3, 'Dora')
        await both(...late)
        const [roll, register] = [join(copied, 'roll.json'), join(copied, 'register.csv')]
        const published = await as('registrar 1', 'roll', 'publish', copy, roll)
        assertShows(published.stderr, '--old-register', say.spares.mayRevive)
        const old = ['--register', register, '--old-register', join(out, south, 'register.csv')]
        const signed = await as('registrar 2', 'roll', 'sign', copy, roll, ...list, ...old)
        assertShows(signed.stderr, 'Dora (15)', say.spares.revived({ names: '"Dora (15)"' }))
        assertShows(await both(...late, '--register', register), 'letter 2', 'Dora')
        assert.equal(recordOf(chain, copy).changes?.made.length, 1)

        for (const uuid of [memberUuid(id, 0), copy]) await both('change', 'cancel', uuid, '--reason', 'Typo')
        const refused = await as('registrar 1', ...replace, '--register', register, '--yes')
        assertFails(
          refused,
          'change-invalid',
          say.spares.missed({ paper: 'Mayor' }),
          say.spares.missed({ paper: 'South' }),
        )
      },
      { spares: 3 },
    ))

  it('revoke a stolen code while only one ballot paper still votes', () =>
    withPapers(
      async (scene) => {
        const { id, as, chain, records } = scene
        const codes = await generated(scene)
        const zip = join(codes, 'registers.zip')
        succeeded(await as('registrar 1', 'roll', 'publish', id, zip))
        succeeded(await as('registrar 2', 'roll', 'sign', id, zip, '--voters', join(codes, '../voters.csv')))
        openPapers(scene)
        const both = async (...args: readonly string[]): Promise<string> => {
          succeeded(await as('registrar 1', 'change', ...args, '--reason', 'Decided', '--yes'))
          return told(await as('registrar 2', 'change', ...args, '--reason', 'Decided', '--yes'))
        }
        const { uuid: south, closesAt } = records()[2]!.draft
        await both('closing', south, '--to', isoTime(closesAt + 3_600_000))
        await voteOn(scene, codes, 3, 0)
        extend(chain, [], closesAt)
        await voteOn(scene, codes, 3, 2)
        const said = await both('replace', id, 'Cy', '--register', zip)
        assertShows(said, 'letter 1', 'Cy')
        assertShows(said, 'Mayor', say.consequences['held-paper']({ names: '"Mayor"' }))
        assert.deepEqual([records()[0]!.voted, records()[2]!.voted], [1, 0])
      },
      { spares: 2, oneBallot: true, latestClosing: isoTime(Date.now() + 7_200_000) },
    ))

  it('carry the strikes of a cancelled election into its copy', () =>
    withSigned(async (scene) => {
      await agree(scene, 'replace', 'Cy')
      await strikeOff(scene, 'Cy')
      const copy = await corrected(scene, scene.uuid, 'codes', 'copy')
      const shown = succeeded(await carry(scene, 1, copy, 'codes', 'copy'))
      assertShows(shown, 'Cy')
      await withFrontEnds(scene, async ({ registrar }) => {
        const files = {
          register: scene.path('copy/register.csv'),
          oldRegister: scene.path('codes/register.csv'),
        }
        const plan = await registrar.planCarry(copy, files)
        assert.deepEqual(plan.view.parts[1], { list: ['Cy (13)'], isNumbered: true })
        await plan.sign({ accept: plan.problems.map(({ code }) => code) })
      })
      assert.equal(recordOf(scene.chain, copy).paper?.struck, 1)
    }))

  it('carry the strikes of an earlier original past a copy that was cancelled without them', () =>
    withSigned(async (scene) => {
      await strikeOff(scene, 'Cy')
      const first = await corrected(scene, scene.uuid, 'codes', 'first')
      const second = await corrected(scene, first, 'first', 'second')
      succeeded(await carry(scene, 1, second, 'first', 'second'))
      assertFails(
        told(await carry(scene, 1, second, 'second', 'second')),
        'register-unfit',
        'second/register.csv',
      )
      for (const registrar of [1, 2] as const)
        assertShows(succeeded(await carry(scene, registrar, second, 'codes', 'second')), 'Cy')
      assert.equal(recordOf(scene.chain, second).paper?.struck, 1)
    }))

  it('carry no strike of an earlier original that its copy has taken back', () =>
    withSigned(async (scene) => {
      const { as, path, chain } = scene
      for (const name of ['Ada', 'Cy']) await strikeOff(scene, name)
      const first = await corrected(scene, scene.uuid, 'codes', 'first')
      const wrong = [await scene.save('wrong.csv', 'Cy\n'), '--register', path('first/register.csv')]
      for (const one of [1, 2] as const) succeeded(await carry(scene, one, first, 'codes', 'first'))
      for (const one of [1, 2])
        succeeded(
          await as(`registrar ${one}`, 'roll', 'unstrike', first, ...wrong, '--reason', 'Slip', '--yes'),
        )

      const second = await corrected(scene, first, 'first', 'second')
      assertFails(told(await carry(scene, 1, second, 'codes', 'second')), 'register-unfit')
      cpSync(path('first'), path(first), { recursive: true })
      for (const one of [1, 2] as const)
        assertLacks(succeeded(await carry(scene, one, second, 'codes', 'second')), 'Cy')
      assert.equal(recordOf(chain, second).paper?.struck, 1)
    }))
})
