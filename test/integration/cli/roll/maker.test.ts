/** The commands for a draft that names the maker of its codes. */
import { strict as assert } from 'node:assert'
import { copyFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { MAX_ROLL_REPLACEMENTS } from '../../../../core/ledger/limits.ts'
import { findNamedCodeMaker } from '../../../../core/ledger/record/maker.ts'
import { memberUuid } from '../../../../core/ledger/record/series.ts'
import { generated, succeeded, WARD_LIST, withPapers } from '../../../support/desk/ballot-papers.ts'
import { codesIn } from '../../../support/desk/spares.ts'
import { aChange, changeOffices } from '../../../support/ledger/governance-builders.ts'
import * as b from '../../../support/ledger/ledger-builders.ts'
import { aMakersElection } from '../../../support/ledger/maker.ts'
import { rollChunksBy } from '../../../support/ledger/roll-builders.ts'
import { inTown, type OfficeTown, says } from '../../../support/office/town.ts'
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
        await says(publish(1, old), /not-maker: .*Only registrar 2 .*corrected copy/s, 1)
        await says(publish(2, old), /2 more registrars.*only from registrar 2/s)
        await says(sign(1, old), /1 more registrar/)
        await says(publish(2, fresh), /Their signatures lapse/)
        await says(publish(3, old), /not-maker/, 1)
        await says(sign(1, fresh), /1 more registrar/)
        await says(sign(3, fresh), /is accepted/)
        assert.deepEqual(
          b.recordOf(chain, uuid).roll?.signers,
          [2, 1, 3].map((n) => b.keyOf(`registrar ${n}`)),
        )
      },
      { registrarThreshold: 3 },
    ))

  it('refuse the files of a replaced roll', () =>
    withMaker(async ({ generate, publish, sign }) => {
      const old = await generate('old')
      for (const directory of [old, await generate('fresh')]) succeeded(await publish(2, directory))
      await says(sign(1, old), /roll-unknown.*ask for its newest roll/s, 1)
    }))

  it('sign only after a comparison with the sealed register, in any order of its lines', () =>
    withMaker(
      async ({ chain, uuid, voters, as, run, write, generate, publish, sign }) => {
        const codes = await generate('codes', '--spares', '2')
        const roll = join(codes, 'roll.json')
        succeeded(await publish(2, codes))
        for (const options of [[], voters])
          await says(as(1, 'roll', 'sign', uuid, roll, ...options), /covers the register/, 2)
        const unsealed = write('unsealed.csv', registerOf(codes).replace(/seal:[^,"\r\n]+/, ''))
        await says(sign(1, codes, unsealed), /register-unsealed/, 1)
        assert.equal(b.recordOf(chain, uuid).roll, undefined)
        const [head, ...lines] = registerOf(codes).trimEnd().split(/\r?\n/)
        const sorted = write('sorted.csv', [head, ...lines.toReversed()].join('\n'))
        await says(sign(1, codes, sorted), /is accepted/)
        const check = ['roll', 'check', roll, '--election', uuid]
        await says(run(...check, ...voters, '--register', sorted), /cover exactly this register/)
        await says(run(...check), /Not compared.*has accepted it/s)
        const file = JSON.parse(readFileSync(roll, 'utf8'))
        const other = write('other.json', JSON.stringify({ ...file, spares: file.spares.slice(1) }))
        await says(run('roll', 'check', other, '--election', uuid), /accepted other spare codes/, 1)
      },
      { spares: 2 },
    ))

  it('let the maker publish files from elsewhere only after a comparison with its own list', () =>
    withMaker(async ({ uuid, voters, as, path, generate, publish }) => {
      const codes = await generate('codes')
      for (const name of ['roll.json', 'register.csv']) copyFileSync(join(codes, name), path(name))
      await says(publish(2, path('')), /--voters FILE --register FILE/, 2)
      copyFileSync(join(await generate('other'), 'register.csv'), join(codes, 'register.csv'))
      await says(publish(2, codes), /register-unsealed/, 1)
      await says(
        as(2, 'roll', 'publish', uuid, path('roll.json'), ...voters, '--register', path('register.csv')),
        /is complete/,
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
        assert.match(other.stderr, /registrar 2 has the earlier codes, but only registrar 3/)
        assert.deepEqual(findNamedCodeMaker(b.recordOf(chain, uuidIn(other))), b.keyOf('registrar 3'))
        const same = await draft(file)
        assert.doesNotMatch(same.stderr, /earlier codes/)
        const copy = uuidIn(same)
        // Both directories have the same roll, but each has a seal of its own.
        const [first, second] = [path('first'), path('second')] as const
        for (const out of [first, second])
          succeeded(await run('credentials', 'copy', codes, ...voters, '--election', copy, '--out', out))
        assert.deepEqual(codesIn(join(first, 'credentials.csv')), codesIn(join(codes, 'credentials.csv')))
        succeeded(await publish(2, first, copy))
        await says(sign(1, second, undefined, copy), /register-differs/, 1)
        await says(sign(1, first, undefined, copy), /is accepted/)
        await says(sign(3, second, undefined, copy), /register-differs/, 1)
      },
      { spares: 0 },
    ))

  it('pass the role to a successor', () =>
    withMaker(async ({ chain, uuid, change, generate, publish, sign }) => {
      const codes = await generate('codes')
      succeeded(await publish(2, codes))
      b.extend(chain, [])
      changeOffices(chain, aChange('registrar', { leaving: 'registrar 2', joining: 'registrar 4' }))
      await says(sign(1, codes), /needs a successor/, 1)
      for (const by of [1, 3] as const)
        await says(change(by, 'successor', uuid), /successor must make the voting codes/)
      const own = await generate('own')
      await says(publish(1, own), /not-maker: Only registrar 4 /, 1)
      succeeded(await publish(4, own))
      await says(sign(3, own), /is accepted/)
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
      await says(run('election', 'show', uuid), /only\s+from\s+registrar\s+2,/)
    }))

  it('warn a maker whose retraction drops other signatures, and go on without it after a withdrawal', () =>
    withMaker(
      async ({ uuid, run, administer, change, path, draft, generate, publish, sign }) => {
        const codes = await generate('codes')
        succeeded(await publish(2, codes))
        succeeded(await sign(1, codes))
        await says(change(2, 'retract', uuid, 'roll'), /signatures lapse with yours/)
        // All three registrars would have to sign a cancellation.
        await says(publish(1, codes), /administrator must withdraw the draft/, 1)
        succeeded(await administer('withdraw', uuid, '--reason', 'Absent', '--yes'))
        succeeded(await run('election', 'copy', uuid, '--out', path('copy.json')))
        const file = JSON.parse(readFileSync(path('copy.json'), 'utf8'))
        const copy = uuidIn(await draft({ ...file, maker: 'registrar 1' }))
        await says(publish(1, await generate('new', '--election', copy), copy), /2 more registrars/)
      },
      { registrarThreshold: 3 },
    ))

  it('warn of the last roll, and then name the way out', () =>
    withMaker(async ({ chain, uuid, generate, publish }) => {
      for (let i = 0; i < MAX_ROLL_REPLACEMENTS; i++)
        b.extend(chain, rollChunksBy(chain, uuid, 'registrar 2', 1 + i))
      const last = await generate('last')
      await says(publish(2, last), /last list that you can publish/)
      await says(publish(2, await generate('more')), /8 times.*another maker/s, 1)
      await says(publish(2, last), /is complete/)
    }))

  it('sign with return codes, whose printer is the maker', () =>
    withMaker(
      async ({ uuid, run, write, generate, publish, sign }) => {
        const shown = write('shown.json', succeeded(await run('election', 'show', uuid, '--json')))
        const codes = await generate('codes', '--draft', shown)
        succeeded(await publish(2, codes))
        await says(sign(1, codes), /is accepted/)
      },
      { returnCodes: true, spares: 2 },
    ))

  it('verify the counted election, and list the fingerprints in its records', () => {
    const { chain, uuid } = aMakersElection()
    return inTown(async ({ run }) => {
      succeeded(await run('verify', uuid))
      await says(run('records', uuid, '--json'), /"fingerprint":"[0-9a-f]{64}"/)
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
        await says(roll(1, 'publish', old), /not-maker: .*Only registrar 2 /, 1)
        for (const directory of [old, fresh]) succeeded(await roll(2, 'publish', directory))
        const first = memberUuid(id, 0)
        await says(as('registrar 2', 'roll', 'publish', first, join(old, first, 'roll.json')), /common id/, 2)
        await says(roll(1, 'sign', fresh), /These rolls are accepted/)
        await says(roll(2, 'publish', old), /roll-exists/, 1)
        assert.ok(records().every((record) => record.roll?.signers.length === 2))
      },
      { maker: 'registrar 2' },
    ))
})

describe('the field "maker" of a draft file', () => {
  it('names one registrar, who also prints, and is refused with exchanges and log-ins', () =>
    withMaker(async ({ chain, uuid, run, key, path, draft }) => {
      for (const [fields, fault] of [
        [{ maker: 'nobody' }, /maker.*is not a registrar of this election/],
        [{ printer: 'registrar 1' }, /also prints the letters/],
        [{ exchange: true }, /needs codes that a registrar makes/],
        [
          { maker: false, electorates: ['North', { name: 'South', maker: 'registrar 3' }] },
          /each electorate/,
        ],
      ] as const)
        await says(draft({ ...FILE, ...fields }), fault, 1)
      const makerIn = async (fields: object) =>
        findNamedCodeMaker(b.recordOf(chain, uuidIn(await draft({ ...FILE, ...fields }))))
      assert.deepEqual(await makerIn({ maker: true, printer: 'registrar 3' }), b.keyOf('registrar 3'))
      assert.equal(await makerIn({ maker: false, printer: 'registrar 3' }), undefined)
      succeeded(await draft({ ...FILE, electorates: ['North', { name: 'South', maker: 'registrar 3' }] }))
      await says(
        run('enrolment', 'key', uuid, '--out', path('desk.key'), '--key', await key('registrar 1')),
        /cannot log in/,
        1,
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
