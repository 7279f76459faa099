/** The commands with the id of several ballot papers. */
import { strict as assert } from 'node:assert'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { unzipSync, zipSync } from 'fflate'
import { memberUuid, type Transaction } from '../../../core/ledger/index.ts'
import {
  countPapers,
  generated,
  openPapers,
  type PapersScene,
  SWAPPED_LIST,
  succeeded,
  voteOn,
  WARD_LIST,
  withPapers,
} from '../../support/desk/ballot-papers.ts'
import { type CommandRun, runCommand } from './command-line.ts'

async function roll(
  { as, id, save }: PapersScene,
  act: 'publish' | 'sign',
  directory: string,
  list = WARD_LIST,
): Promise<CommandRun> {
  const files = [join(directory, 'registers.zip'), '--voters', await save('own.csv', list)]
  return as(act === 'publish' ? 'registrar 1' : 'registrar 2', 'roll', act, id, ...files, '--json')
}

async function accepted(scene: PapersScene): Promise<string> {
  const out = await generated(scene)
  for (const act of ['publish', 'sign'] as const) succeeded(await roll(scene, act, out))
  return out
}

describe('commands for several ballot papers', () => {
  it('sign no roll unless each paper has the people of the own list', () =>
    withPapers(async (scene) => {
      const out = await generated(scene)
      assert.match((await roll(scene, 'publish', out)).stdout, /"accepted":false/)
      assert.match(
        (await roll(scene, 'sign', out, SWAPPED_LIST)).stdout,
        /people-differ.*<North>: Ben.*<North>: Cy/,
      )
      assert.ok(scene.records().every((record) => record.roll === undefined))
      succeeded(await roll(scene, 'sign', out))
      assert.deepEqual(
        scene.records().map((record) => record.roll?.voters),
        [5, 2, 3],
      )
    }))

  it('go on after an interrupted draft and an interrupted roll @long', () => {
    const spoiled = new Set<string>()
    const sent = (batch: readonly Transaction[]): void => {
      const last = batch.at(-1)!
      const isDue = last.kind === 'draft' || (last.kind === 'rollChunk' && last.uuid.endsWith('3'))
      if (!isDue || spoiled.has(last.kind)) return
      spoiled.add(last.kind)
      Object.assign(last, { [last.kind === 'draft' ? 'administrator' : 'registrar']: new Uint8Array(32) })
    }
    const goOn = async (scene: PapersScene): Promise<void> => {
      const out = await generated(scene)
      assert.match((await roll(scene, 'publish', out)).stdout, /"ok":false.*South/)
      assert.match((await roll(scene, 'sign', out)).stdout, /roll-unknown.*South/)
      for (const act of ['publish', 'sign'] as const) succeeded(await roll(scene, act, out))
      assert.ok(scene.records().every((record) => record.roll !== undefined))
    }
    return withPapers(goOn, {}, { sent })
  })

  it('refuse a paper whose register writes the voters differently @long', () =>
    withPapers(async (scene) => {
      const parts = unzipSync(await readFile(join(await generated(scene), 'registers.zip')))
      const north = memberUuid(scene.id, 1)
      const list = await scene.save('north.csv', 'Name\nAda\nBen')
      succeeded(
        await runCommand([
          'credentials',
          'generate',
          '--election',
          north,
          '--voters',
          list,
          '--out',
          `${list}.d`,
        ]),
      )
      for (const name of ['roll.json', 'register.csv'])
        parts[`${north}/${name}`] = await readFile(join(`${list}.d`, name))
      const mixed = await scene.save('registers.zip', zipSync(parts, { level: 0 }))
      assert.match(
        (await roll(scene, 'publish', join(mixed, '..'))).stdout,
        /register-unfit.*Ada \(11\).*differently/,
      )
    }))

  it('print one letter for each voter, only from the accepted codes, and forget all codes @long', () =>
    withPapers(async (scene) => {
      const out = await accepted(scene)
      const other = await generated(scene, 'other')
      const print = (directory: string): Promise<CommandRun> => {
        const files = ['--draft', join(out, '../papers.json'), '--out', join(directory, 'letters.html')]
        return runCommand(['credentials', 'letters', directory, ...files, '--page', 'https://vote.example/'])
      }
      assert.match((await print(other)).stderr, /has accepted another roll/)
      assert.match((await roll(scene, 'publish', other)).stdout, /roll-exists/)
      assert.match(succeeded(await print(out)), /5 letters for Town day/)
      succeeded(await runCommand(['credentials', 'forget', out, '--yes']))
      assert.deepEqual(
        (await readdir(out, { recursive: true })).filter((name) => /\.(?!json)/.test(name)),
        [],
      )
    }))

  it('strike a voter off all own papers, and show all results @long', () =>
    withPapers(async (scene) => {
      const { as, id, save, records } = scene
      const out = await accepted(scene)
      openPapers(scene)
      for (const [voter, paper] of [
        [0, 0],
        [0, 1],
        [1, 0],
        [1, 2],
      ] as const)
        await voteOn(scene, out, voter, paper)
      const station = await save('station.csv', 'Name,Number\nAda,12')
      const strike = (party: string, directory: string): Promise<CommandRun> =>
        as(party, 'roll', 'strike', id, station, '--register', join(directory, 'registers.zip'), '--yes')
      assert.match(
        (await strike('registrar 2', await generated(scene, 'other'))).stderr,
        /not the register that you compared/,
      )
      for (const party of ['registrar 1', 'registrar 2']) succeeded(await strike(party, out))
      assert.deepEqual(
        records().map(({ paper }) => paper?.struck ?? 0),
        [1, 0, 1],
      )
      countPapers(scene)
      const { result } = JSON.parse(succeeded(await as('', 'election', 'result', id, '--json')))
      assert.deepEqual(result, [[[1, 0]], [[1, 0]], [[0, 0]]])
      const voted = join(out, 'voted.csv')
      succeeded(await as('', 'roll', 'voted', id, '--register', join(out, 'register.csv'), '--out', voted))
      assert.match(await readFile(voted, 'utf8'), /Ada,11,electronic.*\nAda,12,"on paper"\n$/)
    }))
})
