/** The commands with the id of several ballot papers. */

import { strict as assert } from 'node:assert'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { unzipSync, zipSync } from 'fflate'
import { requireSameTerms } from '../../../apps/office/network/queries/papers.ts'
import type { ElectionGroup } from '../../../client/queries/group.ts'
import type { Companion } from '../../../core/election/rules/companion.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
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
import { assertFails, assertShows, withCode, withFields } from '../../support/doors/outcomes.ts'
import { aDraftWith, draftBy } from '../../support/ledger/companions.ts'
import { extend, recordOf } from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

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

/** Drafts the papers again without a draft file, and with other terms for the paper "South". */
function redrafted(scene: PapersScene, terms: Companion): PapersScene {
  const { chain } = scene
  const first = scene.records()[0]!
  const series = { ...companionOf(first).series!, nonce: '2'.repeat(22) }
  const id = seriesId(chain.networkId, first.administrator, first.draft, series)
  const drafts = scene.records().map(({ draft }, i) => {
    const own = { ...draft, uuid: memberUuid(id, i), description: '' }
    return aDraftWith({ series, ...(i === 2 && terms) }, own)
  })
  for (const draft of drafts) extend(chain, [draftBy(chain, draft)])
  return { ...scene, id, records: () => drafts.map(({ uuid }) => recordOf(chain, uuid)) }
}

describe('commands for several ballot papers', () => {
  it('say that a mistyped id names nothing', () =>
    withPapers(async ({ id, as }) => {
      const { stderr } = await as('', 'election', 'show', id.slice(0, -1) + (id.endsWith('1') ? '2' : '1'))
      assertFails(stderr, 'unknown-election', 'psephos election list')
    }))

  it('refuse papers whose names look alike only if they have return codes', () =>
    withPapers(async ({ records }) => {
      const check = (provisions: Companion['provisions'] & object) => (): void => {
        const members = records().map((record, i) => {
          const name = `Referendum${'\u200f'.repeat(i)}`
          const draft = aDraftWith({ provisions }, { ...record.draft, name, description: '' })
          return { corrected: [], read: { record: { ...record, draft, companion: draft.companion } } }
        })
        requireSameTerms({ members } as unknown as ElectionGroup)
      }
      assert.doesNotThrow(check({ oneBallot: true }))
      assert.throws(check({ oneBallot: true, returnCodes: true }), withCode('papers-unlike', 'Referendum'))
    }))

  it('sign no roll while one paper has other provisions, but go on once it is withdrawn', () =>
    withPapers(async (honest) => {
      const scene = redrafted(honest, { provisions: { oneBallot: true } })
      const out = await generated(scene)
      const south = memberUuid(scene.id, 2)
      assertFails(await roll(scene, 'publish', out), 'papers-unlike', 'South')
      const alone = await scene.as('registrar 1', 'roll', 'publish', south, join(out, south, 'roll.json'))
      assertFails(alone, 'papers-unlike', 'South')
      assert.ok(scene.records().every(({ rolls }) => rolls.length === 0))
      succeeded(await scene.as('administrator 1', 'election', 'withdraw', south, '--reason', 'Why', '--yes'))
      succeeded(await roll(scene, 'publish', out))
    }))

  it('write letters that promise no second ballot if any paper allows only one', () =>
    withPapers(async (honest) => {
      const out = await generated(redrafted(honest, { provisions: { oneBallot: true } }))
      const letters = join(out, 'letters.html')
      const files = ['--draft', join(out, '../papers.json'), '--out', letters]
      succeeded(await runCommand(['credentials', 'letters', out, ...files, '--where', 'Town hall']))
      assert.doesNotMatch(await readFile(letters, 'utf8'), /vote again/)
    }))

  it('sign no roll if a paper claims to be a copy, whose count would not wait for the others', () =>
    withPapers(async (honest) => {
      const { uuid } = honest.records()[0]!.draft
      succeeded(await honest.as('administrator 1', 'election', 'withdraw', uuid, '--reason', 'Why', '--yes'))
      const scene = redrafted(honest, { corrects: uuid })
      const refused = await roll(scene, 'publish', await generated(scene))
      assertFails(refused, 'papers-unlike', 'South')
    }))

  it('sign no roll unless each paper has the people of the own list', () =>
    withPapers(async (scene) => {
      const out = await generated(scene)
      assertShows((await roll(scene, 'publish', out)).stdout, withFields({ accepted: false }))
      assertFails(
        await roll(scene, 'sign', out, SWAPPED_LIST),
        'people-differ',
        '<North>: Ben',
        '<North>: Cy',
      )
      assert.ok(scene.records().every((record) => record.roll === undefined))
      succeeded(await roll(scene, 'sign', out))
      assert.deepEqual(
        scene.records().map((record) => record.roll?.voters),
        [5, 2, 3],
      )
    }))

  it('are drafted only once if the command runs again', () =>
    withPapers(async ({ as, chain, folder, id }) => {
      const blocks = chain.blocks.length
      const again = await as('administrator 1', 'election', 'draft', join(folder, '../draft.json'), '--json')
      assert.equal(JSON.parse(succeeded(again)).election, id)
      assert.equal(chain.blocks.length, blocks)
    }))

  it('go on after an interrupted draft and an interrupted roll', () => {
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
      assertFails(await roll(scene, 'publish', out), 'unknown-registrar', 'South')
      assertFails(await roll(scene, 'sign', out), 'roll-unknown', 'South')
      for (const act of ['publish', 'sign'] as const) succeeded(await roll(scene, act, out))
      assert.ok(scene.records().every((record) => record.roll !== undefined))
    }
    return withPapers(goOn, {}, { sent })
  })

  it('refuse a paper whose register writes the voters differently', () =>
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
          '--spares',
          '0',
        ]),
      )
      for (const name of ['roll.json', 'register.csv'])
        parts[`${north}/${name}`] = await readFile(join(`${list}.d`, name))
      const mixed = await scene.save('registers.zip', zipSync(parts, { level: 0 }))
      assertFails(await roll(scene, 'publish', join(mixed, '..')), 'register-unfit', 'Ada (11)')
    }))

  it('print one letter for each voter, only from the accepted codes, and forget all codes', () =>
    withPapers(async (scene) => {
      const out = await accepted(scene)
      const other = await generated(scene, 'other')
      const print = (directory: string): Promise<CommandRun> => {
        const files = ['--draft', join(out, '../papers.json'), '--out', join(directory, 'letters.html')]
        return runCommand(['credentials', 'letters', directory, ...files, '--page', 'https://vote.example/'])
      }
      assertFails(await print(other), 'roll-differs')
      assertFails(await roll(scene, 'publish', other), 'roll-exists')
      succeeded(await print(out))
      succeeded(await runCommand(['credentials', 'forget', out, '--yes']))
      assert.deepEqual(
        (await readdir(out, { recursive: true })).filter((name) => /(?<!register)\.(?!json)/.test(name)),
        ['registers.zip'],
      )
    }))

  it('strike a voter off all own papers, and show all results', () =>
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
      assertFails(await strike('registrar 2', await generated(scene, 'other')), 'register-differs')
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
      assertShows(await readFile(voted, 'utf8'), 'Ada,11,electronic', 'Ada,12,"on paper"')
    }))
})
