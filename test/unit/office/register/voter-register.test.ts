/** One spare letter serves one person, across ballot papers, copies and registers that come later. */

import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readRegisterFile } from '../../../../apps/office/register/codes/register.ts'
import { loadVoterRegister } from '../../../../apps/office/register/codes/voter-register.ts'
import { createCredential } from '../../../../core/election/voters/credentials.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { generated, type PapersScene, succeeded, withPapers } from '../../../support/desk/ballot-papers.ts'
import { codesIn, LIST, type SparesScene, withSpares } from '../../../support/desk/spares.ts'
import { aSignature } from '../../../support/ledger/changes.ts'
import {
  aPreparation,
  aRoll,
  extend,
  QUESTIONS,
  recordOf,
  seededRandom,
} from '../../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../../../support/processes/command-line.ts'

interface Town extends PapersScene {
  /** Returns a path in the directory of the codes. */
  path(...names: readonly string[]): string
  /** Runs a command as both registrars, and returns what the second one sees. */
  both(...args: readonly string[]): Promise<string>
  readonly zip: readonly string[]
}

function inTown(use: (town: Town) => Promise<void>): Promise<void> {
  const run = async (scene: PapersScene): Promise<void> => {
    const codes = await generated(scene)
    const path: Town['path'] = (...names) => join(codes, ...names)
    const both: Town['both'] = async (...args) => {
      succeeded(await scene.as('registrar 1', ...args, '--yes'))
      const second = await scene.as('registrar 2', ...args, '--yes')
      return second.stderr + succeeded(second)
    }
    const files = [path('registers.zip'), '--voters', path('../voters.csv')]
    succeeded(await scene.as('registrar 1', 'roll', 'publish', scene.id, ...files))
    succeeded(await scene.as('registrar 2', 'roll', 'sign', scene.id, ...files))
    await use({ ...scene, path, both, zip: ['--register', path('registers.zip')] })
  }
  return withPapers(run, { spares: 4 })
}

/** Cancels a paper, and returns the uuid of its copy. */
async function correct({ both, as, save }: Town, corrects: string): Promise<string> {
  await both('change', 'cancel', corrects, '--reason', 'Typo')
  const file = { name: 'South', questions: QUESTIONS, spares: 4, corrects, opensAt: '+1h', closesAt: '+2h' }
  const draft = await save('copy.json', JSON.stringify(file))
  return JSON.parse(succeeded(await as('administrator 1', 'election', 'draft', draft, '--json'))).election
}

/** Gives the copy of a paper a roll of the old codes. */
async function acceptCopy({ as, path }: Town, old: string, copy: string): Promise<void> {
  const files = ['--voters', path('../voters.csv'), '--out', path('copy')]
  succeeded(await as('', 'credentials', 'copy', path(old), '--election', copy, ...files))
  succeeded(await as('registrar 1', 'roll', 'publish', copy, path('copy/roll.json')))
  succeeded(await as('registrar 2', 'roll', 'sign', copy, path('copy/roll.json')))
}

/** Signs, on one paper only, that a voter gets spare 1. */
async function giveFirstSpare(
  { chain, path, records }: Town,
  paper: number,
  name: string,
  registrars: readonly number[],
): Promise<void> {
  const { uuid, closesAt } = records()[paper]!.draft
  const { people, spares } = await readRegisterFile('', path(uuid, 'register.csv'))
  const credential = people.find((one) => one.name === name)!.credentialOf()
  const change = { kind: 'replace', credential, spare: spares[0]!.credentialOf() } as const
  const request = { change, reason: 'Lost', expiresAt: closesAt }
  for (const registrar of registrars) extend(chain, [aSignature(chain, uuid, registrar, request)])
}

describe('a register that is read again', () => {
  const readTwice = (first: string, second: string) =>
    inTemporaryDirectory(async (directory) => {
      const read = (uuid: string, line: string) => {
        writeFileSync(join(directory, 'register.csv'), `name,credential\n${line}\n`)
        return readRegisterFile(uuid, join(directory, 'register.csv'))
      }
      return [await read('BoathouseVote1', first), await read('BoathouseVote2', second)] as const
    })
  const key = 'ab'.repeat(32)

  it('is parsed anew only if its bytes differ', async () => {
    assert.equal(...(await readTwice(`Ada,${key}`, `Ada,${key}`)))
    assert.equal((await readTwice(`Ada,${key}`, `Ben,${key}`))[1].people[0]!.name, 'Ben')
  })

  it('gives each election its own credential for a secret code', async () => {
    const line = `Ada,${createCredential(seededRandom('code'))}`
    const [first, second] = await readTwice(line, line)
    assert.notDeepEqual(first.people[0]!.credentialOf(), second.people[0]!.credentialOf())
  })
})

describe('a spare letter', () => {
  it('stays with its voter when the only paper that gave it out is corrected', () =>
    inTown(async (town) => {
      const { id, both, zip, path } = town
      const south = town.records()[2]!.draft.uuid
      await both('change', 'add', id, 'Eve', '--paper', 'South', '--reason', 'New', ...zip)
      const copy = await correct(town, south)
      assert.match(await both('change', 'replace', id, 'Ben', '--reason', 'Lost', ...zip), /letter 2 to/)
      await acceptCopy(town, south, copy)
      const files = [...zip, path('copy/register.csv')]
      assert.match(await both('change', 'replace', id, 'Eve', '--reason', 'Lost', ...files), /letter 3 to/)
    }))

  it('reaches the copy of a paper that has respelt its voter', () =>
    inTown(async (town) => {
      const { id, both, zip, path, save, chain } = town
      const south = town.records()[2]!.draft.uuid
      const copy = await correct(town, south)
      await save('voters.csv', readFileSync(path('../voters.csv'), 'utf8').replace('Cy,', 'Cyrus,'))
      await acceptCopy(town, south, copy)
      assert.match(readFileSync(path('copy/register.csv'), 'utf8'), /^Cyrus/m)
      await both('change', 'replace', id, 'Cy', '--reason', 'Lost', ...zip, path('copy/register.csv'))
      assert.equal(recordOf(chain, copy).changes?.made.length, 1)
    }))

  it('is not signed for other papers than those that wait for the new voter', () =>
    inTown(async ({ id, as, zip }) => {
      const add = ['change', 'add', id, 'Eve', '--reason', 'New', '--yes', ...zip, '--paper']
      succeeded(await as('registrar 1', ...add, 'Mayor'))
      succeeded(await as('registrar 1', ...add, 'Mayor', 'South'))
      for (const papers of [['Mayor'], ['Mayor', '<North>'], ['Mayor', '<North>', 'South']])
        assert.match((await as('registrar 2', ...add, ...papers)).stderr, /papers: Mayor, South\./)
      assert.match(succeeded(await as('registrar 2', ...add, 'Mayor', 'South')), /letter 1 to/)
    }))

  it('does not vote in two wards', () =>
    inTown(async (town) => {
      const { id, as, both, zip, path } = town
      const files = [...zip]
      const add = (...rest: string[]): string[] => ['change', 'add', id, ...rest, '--reason', 'New', ...files]
      const refuses = async (...papers: string[]): Promise<void> => {
        const { stderr } = await as('registrar 1', ...add('Eve', '--yes', '--paper', ...papers))
        assert.match(stderr, /No voter can have all.*<North>, South/s)
      }
      await refuses('<North>', 'South')
      for (const one of [1, 2]) {
        succeeded(await as(`registrar ${one}`, ...add('Eve', '--yes', '--paper', 'Mayor', 'South')))
      }
      await refuses('Mayor', '<North>')
      const south = town.records()[2]!.draft.uuid
      const copy = await correct(town, south)
      await refuses('<North>')
      await acceptCopy(town, south, copy)
      files.push(path('copy/register.csv'))
      await refuses('<North>')
      await both('change', 'remove', id, 'Eve', '--reason', 'Mistake', ...files)
      assert.match(await both(...add('Eve (2)', '--paper', 'Mayor', '<North>')), /letter 2 to/)
    }))

  it('does not make two people of a new voter who gets a further paper after a new code', () =>
    inTown(async ({ id, both, zip, chain, records, save }) => {
      await both('change', 'add', id, 'Eve', '--paper', 'Mayor', '--reason', 'New', ...zip)
      await both('change', 'replace', id, 'Eve', '--reason', 'Lost', ...zip)
      await both('change', 'add', id, 'Eve', '--paper', 'South', '--reason', 'New', ...zip)
      for (const { draft } of records()) extend(chain, aPreparation(chain.networkId, draft, aRoll(1)).keys)
      await both('roll', 'strike', id, await save('ben.csv', 'Name\nBen\n'), ...zip)
      assert.match(await both('change', 'replace', id, 'Eve', '--reason', 'Stolen', ...zip), /letter 3 to/)
      await both('roll', 'strike', id, await save('eve.csv', 'Name\nEve\n'), ...zip)
      const struck = records().map(({ paper }) => paper?.struck)
      assert.deepEqual(struck, [2, 1, 1])
    }))

  it('is not given out on the copy of a paper alone', () =>
    inTown(async (town) => {
      const south = town.records()[2]!.draft.uuid
      const copy = await correct(town, south)
      await acceptCopy(town, south, copy)
      const options = ['--reason', 'Lost', '--yes', '--register', town.path('copy/register.csv')]
      const { stderr } = await town.as('registrar 1', 'change', 'replace', copy, 'Cy', ...options)
      assert.match(stderr, new RegExp(`one of several ballot papers.*${town.id}`, 's'))
      assert.equal((await town.browser.open(`spares?election=${copy}`)).page, `spares?election=${town.id}`)
    }))

  it('reaches all papers, and so do strikes, if the copy of a paper has new codes', () =>
    inTown(async (town) => {
      const { id, path, as, both, chain } = town
      await both('change', 'replace', id, 'Cy', '--reason', 'Lost', ...town.zip)
      const copy = await correct(town, town.records()[2]!.draft.uuid)
      const list = await town.save('south.csv', 'Name,Number\nAda,12\nCy,14\nDora,\nFay,16\n')
      const made = ['--voters', list, '--election', copy, '--spares', '4', '--out', path('copy')]
      succeeded(await runCommand(['credentials', 'generate', ...made]))
      succeeded(await as('registrar 1', 'roll', 'publish', copy, path('copy/roll.json')))
      succeeded(await as('registrar 2', 'roll', 'sign', copy, path('copy/roll.json')))
      for (const { draft } of [town.records()[0]!, recordOf(chain, copy)])
        extend(chain, aPreparation(chain.networkId, draft, aRoll(1)).keys)
      const files = [...town.zip, path('copy/register.csv')]
      const told = await both('change', 'replace', id, 'Cy', '--reason', 'Stolen', ...files)
      await both('change', 'add', id, 'Eve', '--paper', 'Mayor', 'South', '--reason', 'New', ...files)
      const paper = await town.save('paper.csv', 'Name\nEve\nDora\n')
      const struck = await both('roll', 'strike', id, paper, ...files)
      assert.deepEqual([town.records()[0]!.changes?.made.length, recordOf(chain, copy).paper?.struck], [3, 2])
      assert.match(struck, /"South" has people.*Fay \(16\)/s)
      assert.match(told, /"South" has its own spare letters.*letter 2 to/s)
    }))

  it('is not signed while another paper has a request to give it to another voter', () =>
    inTown(async (town) => {
      await giveFirstSpare(town, 2, 'Cy', [1])
      await giveFirstSpare(town, 1, 'Ben', [1])
      const replace = ['change', 'replace', town.id, 'Ben', '--reason', 'Lost', '--yes', ...town.zip]
      succeeded(await town.as('registrar 2', ...replace))
      assert.equal(town.records()[1]!.changes?.made.length, 0)
    }))

  it('is not named in the JSON while it votes for two people', () =>
    inTown(async (town) => {
      await giveFirstSpare(town, 1, 'Ben', [1, 2])
      await giveFirstSpare(town, 2, 'Cy', [1, 2])
      const replace = ['change', 'replace', town.id, 'Ben', '--reason', 'Lost', '--json', ...town.zip]
      const told = await town.both(...replace)
      assert.match(told, /"made": ?true/)
      assert.doesNotMatch(told, /"letter"/)
    }))

  it('is not copied from a copy that had no roll', () =>
    inTown(async (town) => {
      const { as, path, save } = town
      const south = town.records()[2]!.draft.uuid
      const copy = await correct(town, south)
      await town.both('change', 'cancel', copy, '--reason', 'Typo')
      succeeded(await as('', 'election', 'copy', copy, '--out', path('again.yaml')))
      const text = readFileSync(path('again.yaml'), 'utf8')
      assert.match(text, new RegExp(`corrects: "${south}"`))
      const wrong = await save('wrong.yaml', text.replaceAll(south, copy))
      assert.match((await as('administrator 1', 'election', 'draft', wrong)).stderr, /without a roll/)
    }))

  it('is not handed out while it votes for two people', () =>
    inTown(async (town) => {
      const { path } = town
      for (const paper of [0, 1]) await giveFirstSpare(town, paper, 'Ben', [1, 2])
      await giveFirstSpare(town, 2, 'Cy', [1, 2])
      const states = async (): Promise<string> => {
        const papers = town
          .records()
          .map((record) => ({ read: { record }, register: path(record.draft.uuid, 'register.csv') }))
        const { changes } = await loadVoterRegister({ all: path('register.csv'), papers })
        return changes.map(({ person, spare, state }) => `${person?.name} ${spare} ${state}`).join()
      }
      assert.equal(await states(), 'Ben 1 waiting,Cy 1 waiting')
      await town.both('change', 'replace', town.id, 'Cy', '--reason', 'Lost', ...town.zip)
      assert.equal(await states(), 'Ben 1 made,Cy 2 made,Cy 1 void')
    }))
})

/** Lets both registrars sign the roll. Returns the path of the second one's register. */
async function signBoth({ publish, save, path, cosign }: SparesScene): Promise<string> {
  await publish('registrar 1')
  const register = await save('register.csv', readFileSync(path('codes/register.csv')))
  succeeded(await cosign(path('codes/roll.json')))
  return register
}

describe('a corrected copy', () => {
  it("keeps the code of a removed voter's namesake", () =>
    withSpares(async (scene) => {
      const { save, path, as, uuid, correct } = scene
      const staying = 'Name,Number,Email\nAda,11,ada@example.org\nBen,12,\n'
      await save('list.csv', `${staying}Ben,,ben@example.org\n`)
      await save('tidied.csv', staying)
      const register = await signBoth(scene)
      const remove = ['change', 'remove', uuid, 'ben@example.org', '--reason', 'Listed twice', '--yes']
      for (const one of [1, 2]) succeeded(await as(`registrar ${one}`, ...remove, '--register', register))
      const copy = ['credentials', 'copy', path('codes'), '--election', await correct()]
      const codes = codesIn(path('codes/credentials.csv')).slice(0, 2)
      for (const list of ['list', 'tidied']) {
        succeeded(await as('', ...copy, '--voters', path(`${list}.csv`), '--out', path(list)))
        assert.deepEqual(codesIn(path(`${list}/credentials.csv`)), codes)
      }
    }))

  it('gives an added voter no second code if the new list spells the name differently', () =>
    withSpares(async (scene) => {
      const { save, path, as, uuid, correct } = scene
      const register = await signBoth(scene)
      const add = ['change', 'add', uuid, 'Eve', '--number', '20', '--reason', 'New', '--yes', '--register']
      succeeded(await as('registrar 1', ...add, path('codes/register.csv')))
      succeeded(await as('registrar 2', ...add, register))
      const copy = [
        'credentials',
        'copy',
        path('codes'),
        '--election',
        await correct(),
        '--out',
        path('copy'),
      ]
      const copyWith = async (line: string): Promise<CommandRun> =>
        as('', ...copy, '--voters', await save('newer.csv', LIST + line))
      assert.match((await copyWith('Eve Roe,21,1')).stderr, /"Eve Roe \(21\)".*"Eve \(20\)"/s)
      assert.match(succeeded(await copyWith('Eve Roe,20,1\nEva,21,1')), /6 of 7 voters keep their codes/)
    }))

  it('keeps the codes of a withdrawn draft, whose register no other registrar can check', () =>
    withSpares(async ({ publish, path, save, as, uuid }) => {
      await publish('registrar 1')
      succeeded(await as('administrator 1', 'election', 'withdraw', uuid, '--reason', 'Typo', '--yes'))
      succeeded(await as('', 'election', 'copy', uuid, '--out', path('copy.json')))
      const drafted = await as('administrator 1', 'election', 'draft', path('copy.json'), '--json')
      const copy: string = JSON.parse(succeeded(drafted)).election
      const list = ['--voters', path('list.csv')]
      const copyFrom = (old: string, out: string): Promise<CommandRun> =>
        as('', 'credentials', 'copy', path(old), ...list, '--election', copy, '--out', path(out))
      assert.match(succeeded(await copyFrom('codes', 'copy')), /5 of 5 voters keep their codes/)
      assert.match((await copyFrom('copy', 'other')).stderr, /is not the register/)
      const shorter = ['--voters', await save('shorter.csv', LIST.replace('Ben,12,1\n', ''))]
      shorter.push('--election', copy, '--out', path('shorter'))
      const warned = await as('', 'credentials', 'copy', path('codes'), ...shorter)
      assert.match(warned.stderr, /not on your list, and cannot vote in the copy \(1\): Ben \(12\)/)
      for (const name of ['credentials.csv', 'spare-codes.csv'])
        assert.deepEqual(codesIn(path(`copy/${name}`)), codesIn(path(`codes/${name}`)))
      succeeded(await as('registrar 1', 'roll', 'publish', copy, path('copy/roll.json')))
      const sign = ['roll', 'sign', copy, path('copy/roll.json'), ...list]
      sign.push('--register', path('copy/register.csv'))
      const { stderr } = await as('registrar 2', ...sign, '--old-register', path('codes/register.csv'))
      assert.match(stderr, /Leave out --old-register/)
      assert.match(succeeded(await as('registrar 2', ...sign)), /is accepted/)
    }))
})

const CREDENTIALS = /(?<!:)\b[\da-f]{64}\b/g

function swapped(file: string, a: string, b: string): string {
  return readFileSync(file, 'utf8').replace(new RegExp(`${a}|${b}`, 'g'), (one) => (one === a ? b : a))
}

describe('a register that comes after the signing', () => {
  it('cannot renumber the spares', () =>
    withSpares(async (scene) => {
      const { save, path, as, uuid } = scene
      await signBoth(scene)
      const later = await save('later.csv', swapped(path('register.csv'), 'spare 1', 'spare 3'))
      const options = ['--reason', 'Lost', '--yes', '--register', later]
      const { stderr } = await as('registrar 2', 'change', 'replace', uuid, 'Ada', ...options)
      assert.match(stderr, /is not the register that you compared/)
    }))

  it("cannot turn one voter's strike into another's on a ballot paper", () =>
    inTown(async ({ path, save }) => {
      const text = readFileSync(path('register.csv'), 'utf8')
      const [ada, , ben] = text.match(CREDENTIALS)!
      const all = await save('later.csv', text.replace(ben!, ada!))
      assert.throws((await loadVoterRegister({ all, papers: [] })).boxes, /a credential twice/)
    }))

  it('cannot choose whom a copy leaves out', () =>
    withSpares(async (scene) => {
      const { save, path, as, uuid, correct } = scene
      const register = await signBoth(scene)
      const remove = ['change', 'remove', uuid, 'Ben', '--reason', 'Left', '--yes', '--register', register]
      for (const one of [1, 2]) succeeded(await as(`registrar ${one}`, ...remove))
      const copy = await correct()
      const [, ben, , dora] = readFileSync(register, 'utf8').match(CREDENTIALS)!
      const later = await save('codes/register.csv', swapped(register, ben!, dora!))
      const list = ['--voters', path('list.csv')]
      const made = ['--election', copy, '--out', path('copy')]
      succeeded(await as('', 'credentials', 'copy', path('codes'), ...list, ...made))
      assert.doesNotMatch(readFileSync(path('copy/register.csv'), 'utf8'), /^Dora/m)
      succeeded(await as('registrar 1', 'roll', 'publish', copy, path('copy/roll.json')))
      const files = [...list, '--register', path('copy/register.csv'), '--old-register', later]
      const { stderr } = await as('registrar 2', 'roll', 'sign', copy, path('copy/roll.json'), ...files)
      assert.match(stderr, /is not the register that you compared/)
    }))
})
