/** The commands for a draft that names the maker of its codes. */

import { strict as assert } from 'node:assert'
import { copyFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { TEXTS as CUSTODY_TEXTS } from '../../../../apps/locales/compiled/custody.ts'
import { say } from '../../../../apps/office/base/diagnostics/message.ts'
import { MAX_ROLL_REPLACEMENTS } from '../../../../core/ledger/limits.ts'
import { findNamedCodeMaker } from '../../../../core/ledger/record/maker.ts'
import { memberUuid } from '../../../../core/ledger/record/series.ts'
import { generated, succeeded, WARD_LIST, withPapers } from '../../../support/desk/ballot-papers.ts'
import { codesIn } from '../../../support/desk/spares.ts'
import { ANY, assertLacks, assertShows, exits, failure } from '../../../support/doors/outcomes.ts'
import { aChange, changeOffices } from '../../../support/ledger/governance-builders.ts'
import * as b from '../../../support/ledger/ledger-builders.ts'
import { aMakersElection } from '../../../support/ledger/maker.ts'
import { rollChunksBy } from '../../../support/ledger/roll-builders.ts'
import { inTown, type OfficeTown } from '../../../support/office/town.ts'
import { type CommandRun, runCommand } from '../../../support/processes/command-line.ts'

const LIST = 'Name,Number\nAda,11\nBen,12\nCy,13\n'
const FILE = { name: 'Club', questions: b.QUESTIONS, opensAt: '+1h', closesAt: '+2h', maker: 'registrar 2' }

type Seat = Parameters<OfficeTown['as']>[0]

interface Scene extends OfficeTown {
  readonly uuid: string
  readonly voters: readonly string[]
  draft(file: object): Promise<CommandRun>
  /** Makes codes in a new directory, and returns its path. */
  generate(name: string, ...more: readonly string[]): Promise<string>
  publish(by: Seat, directory: string, uuid?: string): Promise<CommandRun>
  sign(by: Seat, directory: string, register?: string, uuid?: string): Promise<CommandRun>
}

const aNetwork = (): b.TestChain =>
  b.aChain(
    b.aGenesis({
      trustees: [1, 2].map((n) => b.aTrustee(`trustee ${n}`)),
      noticeBlocks: 2,
    }),
  )
const uuidIn = (run: CommandRun): string => JSON.parse(succeeded(run)).election

function withMaker(use: (scene: Scene) => Promise<void>, more: object = {}): Promise<void> {
  return inTown(async (town) => {
    const { as, write, path, administer } = town
    const draft: Scene['draft'] = (file) =>
      administer('draft', write('draft.json', JSON.stringify(file)), '--json')
    const uuid = uuidIn(await draft({ ...FILE, ...more }))
    const voters = ['--voters', write('list.csv', LIST)]
    await use({
      ...town,
      uuid,
      voters,
      draft,
      generate: async (name, ...options) => {
        succeeded(
          await runCommand([
            'credentials',
            'generate',
            ...voters,
            '--election',
            uuid,
            '--out',
            path(name),
            '--spares',
            '0',
            ...options,
          ]),
        )
        return path(name)
      },
      publish: (by, directory, id = uuid) => as(by, 'roll', 'publish', id, join(directory, 'roll.json')),
      sign: (by, directory, register = join(directory, 'register.csv'), id = uuid) =>
        as(by, 'roll', 'sign', id, join(directory, 'roll.json'), ...voters, '--register', register),
    })
  }, aNetwork())
}

const registerOf = (directory: string): string => readFileSync(join(directory, 'register.csv'), 'utf8')

describe('commands for an election that names its maker', () => {
  it('take a roll only from the maker, and sign only its newest one', () =>
    withMaker(
      async ({ chain, uuid, generate, publish, sign }) => {
        const [old, fresh] = [await generate('old'), await generate('fresh')]
        await exits(
          publish(1, old),
          1,
          failure('not-maker', say.roll.errors.notMaker({ name: 'registrar 2' })),
        )
        await exits(publish(2, old), 0)
        await exits(sign(1, old), 0)
        await exits(publish(2, fresh), 0, say.maker.lapses)
        await exits(publish(3, old), 1, failure('not-maker'))
        await exits(sign(1, old), 1, failure('roll-unknown'))
        await exits(sign(1, fresh), 0)
        await exits(sign(3, fresh), 0)
        assert.deepEqual(
          b.recordOf(chain, uuid).roll?.signers,
          [2, 1, 3].map((n) => b.keyOf(`registrar ${n}`)),
        )
      },
      { registrarThreshold: 3 },
    ))

  it('sign only after a comparison with the sealed register, in any order of its lines', () =>
    withMaker(
      async ({ chain, uuid, voters, as, run, write, generate, publish, sign }) => {
        const codes = await generate('codes', '--spares', '2')
        const roll = join(codes, 'roll.json')
        succeeded(await publish(2, codes))
        for (const options of [[], voters])
          await exits(as(1, 'roll', 'sign', uuid, roll, ...options), 2, failure('usage', 'register'))
        const unsealed = write('unsealed.csv', registerOf(codes).replace(/seal:[^,"\r\n]+/, ''))
        await exits(sign(1, codes, unsealed), 1, failure('register-unsealed'))
        assert.equal(b.recordOf(chain, uuid).roll, undefined)
        const [head, ...lines] = registerOf(codes).trimEnd().split(/\r?\n/)
        const sorted = write('sorted.csv', [head, ...lines.toReversed()].join('\n'))
        await exits(sign(1, codes, sorted), 0)
        assert.ok(b.recordOf(chain, uuid).roll)
        const check = ['roll', 'check', roll, '--election', uuid]
        await exits(run(...check, ...voters, '--register', sorted), 0, /cover exactly this register/)
        await exits(run(...check), 0, say.roll.compared.nothing({ count: 3 }))
        const file = JSON.parse(readFileSync(roll, 'utf8'))
        const other = write('other.json', JSON.stringify({ ...file, spares: file.spares.slice(1) }))
        await exits(
          run('roll', 'check', other, '--election', uuid),
          1,
          failure('roll-differs', say.register.otherSpares),
        )
      },
      { spares: 2 },
    ))

  it('let the maker publish files from elsewhere only after a comparison with its own list', () =>
    withMaker(async ({ uuid, voters, as, path, generate, publish }) => {
      const codes = await generate('codes')
      for (const name of ['roll.json', 'register.csv']) copyFileSync(join(codes, name), path(name))
      await exits(publish(2, path('')), 2, failure('usage', '--voters', '--register'))
      copyFileSync(join(await generate('other'), 'register.csv'), join(codes, 'register.csv'))
      await exits(publish(2, codes), 1, failure('register-unsealed'))
      await exits(
        as(2, 'roll', 'publish', uuid, path('roll.json'), ...voters, '--register', path('register.csv')),
        0,
      )
    }))

  it('keep the maker and the codes in a copy, and sign only the register that the maker signed', () =>
    withMaker(
      async ({ chain, uuid, voters, run, change, path, draft, generate, publish, sign }) => {
        const codes = await generate('codes')
        succeeded(await publish(2, codes))
        succeeded(await sign(1, codes))
        for (const by of [1, 2] as const) succeeded(await change(by, 'cancel', uuid, '--reason', 'Typo'))
        succeeded(await run('election', 'copy', uuid, '--out', path('copy.json')))
        const file = JSON.parse(readFileSync(path('copy.json'), 'utf8'))
        assert.equal(file.maker, 'registrar 2')
        const other = await draft({ ...file, maker: 'registrar 3' })
        assertShows(other.stderr, say.maker.changed({ holder: 'registrar 2', maker: 'registrar 3' }))
        assert.deepEqual(findNamedCodeMaker(b.recordOf(chain, uuidIn(other))), b.keyOf('registrar 3'))
        const same = await draft(file)
        assertLacks(same.stderr, say.maker.changed({ holder: ANY, maker: ANY }))
        const copy = uuidIn(same)
        // Both directories have the same roll, but each has a seal of its own.
        const [first, second] = [path('first'), path('second')] as const
        for (const out of [first, second])
          succeeded(await run('credentials', 'copy', codes, ...voters, '--election', copy, '--out', out))
        assert.deepEqual(codesIn(join(first, 'credentials.csv')), codesIn(join(codes, 'credentials.csv')))
        succeeded(await publish(2, first, copy))
        await exits(sign(1, second, undefined, copy), 1, failure('register-differs'))
        await exits(sign(1, first, undefined, copy), 0)
        assert.ok(b.recordOf(chain, copy).roll)
        await exits(sign(3, second, undefined, copy), 1, failure('register-differs'))
      },
      { spares: 0 },
    ))

  it('pass the role to a successor', () =>
    withMaker(async ({ chain, uuid, change, generate, publish, sign }) => {
      const codes = await generate('codes')
      succeeded(await publish(2, codes))
      b.extend(chain, [])
      changeOffices(chain, aChange('registrar', { leaving: 'registrar 2', joining: 'registrar 4' }))
      await exits(sign(1, codes), 1, failure('roll-invalid'))
      for (const by of [1, 3] as const) await exits(change(by, 'successor', uuid), 0, say.maker.leaves)
      const own = await generate('own')
      await exits(publish(1, own), 1, failure('not-maker', say.roll.errors.notMaker({ name: 'registrar 4' })))
      succeeded(await publish(4, own))
      await exits(sign(3, own), 0)
      assert.ok(b.recordOf(chain, uuid).roll)
    }))

  it('name the holder of the accepted codes, also after its seat has passed on', () =>
    withMaker(async ({ chain, uuid, run, change, generate, publish, sign }) => {
      const codes = await generate('codes')
      succeeded(await publish(2, codes))
      succeeded(await sign(1, codes))
      b.extend(chain, [])
      changeOffices(chain, aChange('registrar', { leaving: 'registrar 2', joining: 'registrar 4' }))
      for (const by of [1, 3] as const) succeeded(await change(by, 'successor', uuid))
      assert.deepEqual(findNamedCodeMaker(b.recordOf(chain, uuid)), b.keyOf('registrar 4'))
      await exits(run('election', 'show', uuid), 0, CUSTODY_TEXTS.maker({ name: 'registrar 2' }))
    }))

  it('warn a maker whose retraction drops other signatures, and go on without it after a withdrawal', () =>
    withMaker(
      async ({ uuid, run, administer, change, path, draft, generate, publish, sign }) => {
        const codes = await generate('codes')
        succeeded(await publish(2, codes))
        succeeded(await sign(1, codes))
        await exits(change(2, 'retract', uuid, 'roll'), 0, say.maker.retracts)
        // All three registrars would have to sign a cancellation.
        await exits(
          publish(1, codes),
          1,
          failure('not-maker', say.roll.errors.notMaker({ name: 'registrar 2' })),
        )
        succeeded(await administer('withdraw', uuid, '--reason', 'Absent', '--yes'))
        succeeded(await run('election', 'copy', uuid, '--out', path('copy.json')))
        const file = JSON.parse(readFileSync(path('copy.json'), 'utf8'))
        const copy = uuidIn(await draft({ ...file, maker: 'registrar 1' }))
        await exits(publish(1, await generate('new', '--election', copy), copy), 0)
      },
      { registrarThreshold: 3 },
    ))

  it('warn of the last roll, and then name the way out', () =>
    withMaker(async ({ chain, uuid, generate, publish }) => {
      for (let i = 0; i < MAX_ROLL_REPLACEMENTS; i++)
        b.extend(chain, rollChunksBy(chain, uuid, 'registrar 2', 1 + i))
      const last = await generate('last')
      await exits(publish(2, last), 0, say.maker.lastRoll)
      await exits(
        publish(2, await generate('more')),
        1,
        failure('refused', say.roll.errors.rollsUsed({ count: 8 })),
      )
      await exits(publish(2, last), 0)
    }))

  it('sign with return codes, whose printer is the maker', () =>
    withMaker(
      async ({ chain, uuid, run, write, generate, publish, sign }) => {
        const shown = write('shown.json', succeeded(await run('election', 'show', uuid, '--json')))
        const codes = await generate('codes', '--draft', shown)
        succeeded(await publish(2, codes))
        await exits(sign(1, codes), 0)
        assert.ok(b.recordOf(chain, uuid).roll)
      },
      { returnCodes: true, spares: 2 },
    ))

  it('verify the counted election, and list the fingerprints in its records', () => {
    const { chain, uuid } = aMakersElection()
    return inTown(async ({ run }) => {
      succeeded(await run('verify', uuid))
      await exits(run('records', uuid, '--json'), 0, '"fingerprint":"')
    }, chain)
  })

  it('sign all ballot papers of a series together, and replace none once one is accepted', () =>
    withPapers(
      async (scene) => {
        const { id, as, save, records } = scene
        const list = ['--voters', await save('own.csv', WARD_LIST)]
        const roll = (by: number, act: string, directory: string): Promise<CommandRun> =>
          as(
            `registrar ${by}`,
            'roll',
            act,
            id,
            join(directory, 'registers.zip'),
            ...(act === 'sign' ? list : []),
          )
        const [old, fresh] = [await generated(scene, 'old'), await generated(scene, 'fresh')]
        await exits(
          roll(1, 'publish', old),
          1,
          failure('not-maker', say.roll.errors.notMaker({ name: 'registrar 2' })),
        )
        for (const directory of [old, fresh]) succeeded(await roll(2, 'publish', directory))
        const first = memberUuid(id, 0)
        await exits(
          as('registrar 2', 'roll', 'publish', first, join(old, first, 'roll.json')),
          2,
          failure('usage', id, 'registers.zip'),
        )
        await exits(roll(1, 'sign', fresh), 0)
        await exits(roll(2, 'publish', old), 1, failure('roll-exists'))
        assert.ok(records().every((record) => record.roll?.signers.length === 2))
      },
      { maker: 'registrar 2' },
    ))
})

describe('the field "maker" of a draft file', () => {
  it('names one registrar, who also prints, and is refused with exchanges and log-ins', () =>
    withMaker(async ({ chain, uuid, run, key, path, draft }) => {
      for (const [fields, fault] of [
        [{ maker: 'nobody' }, failure('draft-invalid', 'maker')],
        [{ printer: 'registrar 1' }, failure('draft-invalid', 'printer')],
        [{ exchange: true }, failure('draft-invalid', 'maker')],
        [
          { maker: false, electorates: ['North', { name: 'South', maker: 'registrar 3' }] },
          failure('draft-invalid', 'maker'),
        ],
      ] as const)
        await exits(draft({ ...FILE, ...fields }), 1, fault)
      const makerIn = async (fields: object) =>
        findNamedCodeMaker(b.recordOf(chain, uuidIn(await draft({ ...FILE, ...fields }))))
      assert.deepEqual(await makerIn({ maker: true, printer: 'registrar 3' }), b.keyOf('registrar 3'))
      assert.equal(await makerIn({ maker: false, printer: 'registrar 3' }), undefined)
      succeeded(await draft({ ...FILE, electorates: ['North', { name: 'South', maker: 'registrar 3' }] }))
      await exits(
        run('enrolment', 'key', uuid, '--out', path('desk.key'), '--key', await key('registrar 1')),
        1,
        failure('only-letters'),
      )
    }))

  it('binds the roster of a meeting, but not its motions', () =>
    withMaker(async ({ chain, voters, run, as, write, path, publish, sign }) => {
      const { questions: _, ...file } = FILE
      const key = ['--key', path('administrator 1.key'), '--json']
      const { meeting, roster } = JSON.parse(
        succeeded(await run('meeting', 'draft', write('meeting.json', JSON.stringify(file)), ...key)),
      )
      assert.deepEqual(findNamedCodeMaker(b.recordOf(chain, roster)), b.keyOf('registrar 2'))
      const codes = path('codes')
      succeeded(
        await runCommand([
          'credentials',
          'generate',
          ...voters,
          '--election',
          roster,
          '--out',
          codes,
          '--spares',
          '0',
        ]),
      )
      succeeded(await publish(2, codes, roster))
      succeeded(await sign(1, codes, undefined, roster))
      succeeded(await run('meeting', 'prepare', meeting, codes))
      succeeded(
        await run(
          'meeting',
          'word',
          meeting,
          'Paint the hall?',
          '--majority',
          'more than 1/2 of valid votes',
          ...key,
        ),
      )
      for (const by of [1, 3] as const)
        succeeded(await as(by, 'meeting', 'sign', meeting, '1', '--motions', join(codes, 'motions.json')))
      assert.notEqual(b.recordOf(chain, memberUuid(meeting, 1)).roll, undefined)
    }))
})
