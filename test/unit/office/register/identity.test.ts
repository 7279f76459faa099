/** A voter stays the same person in a corrected copy. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { matchVoters, type VoterAnswers } from '../../../../apps/office/register/codes/changes/identity.ts'
import { readRegister } from '../../../../apps/office/register/codes/register.ts'
import { succeeded } from '../../../support/desk/ballot-papers.ts'
import { codesIn, LIST, type SparesScene, withSpares } from '../../../support/desk/spares.ts'
import { aPreparation, aRoll, extend, recordOf } from '../../../support/ledger/ledger-builders.ts'
import type { CommandRun } from '../../../support/processes/command-line.ts'

const peopleIn = (text: string) =>
  text.split('; ').map((line) => {
    const [name = '', id = '', email = ''] = line.split(',')
    return { name, id, email, isRemoved: name.startsWith('Late') }
  })

/** Returns the former name of each voter of the list, or `?` if the clerk has yet to say who that is. */
function match(former: string, list: string, answers?: VoterAnswers): string {
  const voters = peopleIn(list)
  const { pairs, unanswered } = matchVoters(voters, peopleIn(former), answers)
  return voters
    .map((voter) => pairs.get(voter)?.name ?? (unanswered.includes(voter) ? '?' : 'new'))
    .join('; ')
}

describe('a name on the list of a copy', () => {
  for (const [title, former, list, expected] of [
    ['is known by its number', 'Jiøí Dvoøák,7; Bo,8', 'Jiří Dvořák,7; Bo,8', 'Jiøí Dvoøák; Bo'],
    ['is known by its address', 'Ann Li,,a@x.org', 'Ann K. Li-Smith,,a@x.org', 'Ann Li'],
    ['is known by both, whatever the name', 'Ann Li,7,a@x.org', 'Mei Wu,7,a@x.org', 'Ann Li'],
    ['is known by name and address under a new number', 'Ann,7,a@x.org', 'Ann,9,a@x.org', 'Ann'],
    [
      'is known if the numbers only count the lines',
      'Ann,1; Bo,2; Cy,3',
      'Al,1; Ann,2; Bo,3; Cy,4',
      '?; Ann; Bo; Cy',
    ],
    ['is unclear without a number or address', 'Ann Li', 'Ann Lee', '?'],
    ['is unclear if a flat has another owner', 'Ann Li,7', 'Bo Wu,7', '?'],
    ['is unclear if only the number is left', 'Ann Li,7,a@x.org', 'Anna Li,7,b@x.org', '?'],
    [
      "is unclear with a spouse's address",
      'Ann Li,,li@x.org; 田中太郎,,t@x.org',
      'Bo Li,,li@x.org; 田中花子,,t@x.org',
      '?; ?',
    ],
    ['is unclear with all marks of a removed voter', 'Late Li,7,li@x.org', 'Bo Li,7,li@x.org', '?'],
    ['is unclear if only the name is left', 'Ann,,a@x.org', 'Ann,,b@x.org', '?'],
    [
      'is unclear in a shared mailbox',
      'Ann Li,,li@x.org; Bo Li,,li@x.org',
      'Anne Li,,li@x.org; Bob Li,,li@x.org',
      '?; ?',
    ],
    ['is unclear if its marks are those of two', 'Ann Li,7; Bo Li,,b@x.org', 'Al Li,7,b@x.org', '?'],
  ] as const)
    it(title, () => assert.equal(match(former, list), expected))

  it("follows the clerk's answers, even against a number", () => {
    const answers = { same: { 'Bo Woo': 'Bo Wu' }, different: ['Al Li (7)'] }
    const lists = ['Ann Li,7; Bo Wu', 'Al Li,7; Bo Woo; Cy'] as const
    assert.equal(match(...lists, answers), 'new; Bo Wu; ?')
    assert.equal(match(...lists, { ...answers, areOthersNew: true }), 'new; Bo Wu; new')
  })

  it('takes no mistyped or contradictory answer', () => {
    for (const answers of [
      { same: { Ane: 'Ann' } },
      { same: { Anne: 'An' } },
      { same: { Anne: 'Bo' } },
      { same: { Anne: 'Ann', Anna: 'Ann' } },
      { same: { Anne: 'Ann' }, different: ['Anne'] },
    ] as readonly VoterAnswers[])
      assert.throws(() => match('Ann; Bo', 'Anne; Anna; Bo', { ...answers, areOthersNew: true }), {
        code: 'usage',
      })
  })
})

interface Club extends SparesScene {
  /** Runs a command as both registrars. */
  both(...args: readonly string[]): Promise<void>
  copy(from: string, election: string, out: string, list: string, ...more: string[]): Promise<CommandRun>
  /** Publishes a copy's roll, and returns what the second registrar sees, who compares it with the same list. */
  accept(from: string, election: string, out: string, ...more: string[]): Promise<string>
  names(out: string): Promise<string>
}

function inClub(use: (club: Club) => Promise<void>, file: object = {}): Promise<void> {
  return withSpares(async (scene) => {
    const { as, path, save } = scene
    await scene.publish('registrar 1')
    await save('register.csv', readFileSync(path('codes/register.csv')))
    succeeded(await scene.cosign(path('codes/roll.json')))
    const voters = ['--voters', path('list.csv')]
    await use({
      ...scene,
      both: async (...args) => {
        for (const one of [1, 2]) succeeded(await as(`registrar ${one}`, ...args, '--yes'))
      },
      copy: async (from, election, out, list, ...more) => {
        await save('list.csv', list)
        return as(
          '',
          'credentials',
          'copy',
          path(from),
          ...voters,
          '--election',
          election,
          '--out',
          path(out),
          ...more,
        )
      },
      accept: async (from, election, out, ...more) => {
        const roll = [election, path(`${out}/roll.json`), '--yes', ...more]
        const registers = [
          '--register',
          path(`${out}/register.csv`),
          '--old-register',
          path(`${from}/register.csv`),
        ]
        succeeded(await as('registrar 1', 'roll', 'publish', ...roll))
        const signed = await as('registrar 2', 'roll', 'sign', ...roll, ...voters, ...registers)
        return (signed.stderr + succeeded(signed)).replace(/\s+/g, ' ')
      },
      names: async (out) =>
        (await readRegister('', path(`${out}/register.csv`))).map(({ name }) => name).join(),
    })
  }, file)
}

describe('the register of a copy', () => {
  it('keeps removed, added and respelt voters apart through two corrections', () =>
    inClub(async ({ both, copy, accept, names, correct, uuid, path }) => {
      const change = ['--reason', 'Asked', '--register', path('codes/register.csv')]
      await both('change', 'remove', uuid, 'Ben', ...change)
      await both('change', 'add', uuid, 'Eve Roe', '--weight', '2', ...change)
      await both('change', 'add', uuid, 'Gus', ...change)

      const first = await correct()
      const list = `${LIST.replace('Ben,', 'Ben Smith,').replace('Ada,11', 'Adah,')}Gus K. Orr,,1\n`
      assert.match((await copy('codes', first, 'one', list)).stderr, /voter-unclear.*Adah.*Gus.*Ada.*--same/s)
      const same = ['--same', 'Adah=Ada', 'Gus K. Orr=Gus']
      assert.match(succeeded(await copy('codes', first, 'one', list, ...same)), /6 of 6 voters keep/)
      assert.equal(await names('one'), 'Adah,Cy,Dora,Fay,Gus K. Orr,Eve Roe')
      assert.match(
        await accept('codes', first, 'one'),
        /Adah = Ada \(11\).*Ben Smith \(12\) = Ben.*Gus K. Orr = Gus/,
      )

      // The clerk takes the first list again, and adds a voter who was forgotten.
      const second = await correct({}, first)
      const longer = `${LIST}Hal,17,1\n`
      assert.match((await copy('one', second, 'two', longer)).stderr, /voter-unclear.*Hal/s)
      assert.match(succeeded(await copy('one', second, 'two', longer, '--others-new')), /6 of 7.*Hal/s)
      assert.equal(await names('two'), 'Ada,Cy,Dora,Fay,Hal,Gus K. Orr,Eve Roe')
      assert.match(readFileSync(path('two/credentials.csv'), 'utf8'), /Eve Roe",[\w-]+,2/)
      assert.deepEqual(
        codesIn(path('two/credentials.csv')).toSpliced(4, 1),
        codesIn(path('one/credentials.csv')),
      )
      assert.match(await accept('one', second, 'two'), /new voters.*Hal.*is accepted/)
    }))

  it('gives no code to a new name if an earlier release has not noted who was removed', () =>
    inClub(async ({ both, copy, accept, names, correct, uuid, path, save }) => {
      await both(
        'change',
        'remove',
        uuid,
        'Ben',
        '--reason',
        'Left',
        '--register',
        path('codes/register.csv'),
      )
      const first = await correct()
      succeeded(await copy('codes', first, 'one', LIST))
      const text = readFileSync(path('one/register.csv'), 'utf8')
      await save('one/register.csv', text.replace(/,(carried|"\{.*\}")?$/gm, ''))
      await accept('codes', first, 'one')
      succeeded(await copy('one', await correct({}, first), 'two', LIST))
      assert.equal(await names('two'), 'Ada,Cy,Dora,Fay')
    }))

  it("carries a respelt voter's strike", () =>
    inClub(
      async ({ both, copy, accept, correct, uuid, path, save, open, chain }) => {
        open()
        await both(
          'roll',
          'strike',
          uuid,
          await save('paper.csv', 'Name\nBen\n'),
          '--register',
          path('codes/register.csv'),
        )
        const first = await correct({ paper: true })
        succeeded(await copy('codes', first, 'one', LIST.replace('Ben,', 'Benjamin,')))
        await accept('codes', first, 'one', '--earlier-paper', 'void')
        extend(chain, aPreparation(chain.networkId, recordOf(chain, first).draft, aRoll(1)).keys)
        const files = ['--register', path('one/register.csv'), '--old-register', path('codes/register.csv')]
        await both('roll', 'carry', first, ...files)
        assert.equal(recordOf(chain, first).paper?.struck, 1)
      },
      { paper: true },
    ))
})
