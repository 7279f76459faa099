/** Three ballot papers on a desk's network. The second registrar works with commands. */

import { strict as assert } from 'node:assert'
import { readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { saveOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import {
  aDecryption,
  aPreparation,
  aRoll,
  beleniosOf,
  cast,
  closeElection,
  extend,
  privateKeyOf,
  QUESTIONS as questions,
  recordOf,
  seededRandom,
} from '../ledger/ledger-builders.ts'
import { BARE_TERMS, draftOnLedger, takesDrafts } from '../office/publication.ts'
import { type CommandRun, runCommand } from '../processes/command-line.ts'
import { atADesk, type DeskScene, type DeskSceneOptions } from './desk.ts'

export const WARD_LIST = 'Name,Number,Ward\nAda,11,1\nAda,12,2\nBen,13,1\nCy,14,2\nDora,15,2\n'
/** The same people and numbers of voters, but Ben and Cy have each other's wards. */
export const SWAPPED_LIST: string = WARD_LIST.replace('13,1', '13,2').replace('14,2', '14,1')

export interface PapersScene extends DeskScene {
  readonly id: string
  /** Writes a file, and returns its path. */
  save(name: string, content: string | Uint8Array): Promise<string>
  /** Runs a command on the network, with the key of a party unless that is empty. */
  as(party: string, ...args: readonly string[]): Promise<CommandRun>
  /** The mayor's election, and those of the wards North and South. */
  records(): readonly ElectionRecord[]
}

export function succeeded({ exitCode, stdout, stderr }: CommandRun): string {
  assert.equal(exitCode, 0, stderr + stdout)
  return stdout
}

/** Calls `use` when the papers are drafted. `file` has further fields of the draft. */
export function withPapers(
  use: (scene: PapersScene) => Promise<void>,
  file: object = {},
  options: DeskSceneOptions = {},
): Promise<void> {
  const run = async (scene: DeskScene): Promise<void> => {
    const path = (name: string): string => join(dirname(scene.folder), name)
    const save: PapersScene['save'] = (name, content) => writeFile(path(name), content).then(() => path(name))
    const network = ['--genesis', join(scene.folder, 'genesis.json'), '--peer', scene.peer]
    const as: PapersScene['as'] = (party, ...args) =>
      runCommand([...args, ...network, ...(party === '' ? [] : ['--key', path(`${party}.key`)])])
    for (const name of ['administrator 1', 'registrar 1', 'registrar 2']) {
      const office = name === 'administrator 1' ? 'administrator' : 'registrar'
      await saveOfficeKey(path(`${name}.key`), privateKeyOf(name), { office, name }, undefined)
    }
    const papers = [
      { name: 'Mayor', questions },
      { name: '<North>', for: { Ward: 1 }, questions },
      { name: 'South', for: { Ward: 2 }, questions },
    ]
    extend(scene.chain, [], Date.now())
    // Clients believe a block that is a little ahead of their clock.
    const times = { opensAt: isoTime(Date.now() + 200_000), closesAt: isoTime(Date.now() + 300_000) }
    const fields = { ...BARE_TERMS, name: 'Town day', papers, ...times, ...file }
    const draft = await save('draft.json', JSON.stringify(fields))
    const draftByCommand = async (): Promise<string> => {
      const drafting = (): Promise<CommandRun> => as('administrator 1', 'election', 'draft', draft, '--json')
      // A test can interrupt the first run.
      const first = await drafting()
      return JSON.parse(succeeded(first.exitCode === 0 ? first : await drafting())).election
    }
    const id = await (takesDrafts(scene.chain) ? draftByCommand() : draftOnLedger(scene.chain, fields))
    await use({
      ...scene,
      id,
      save,
      as,
      records: () => papers.map((_, i) => recordOf(scene.chain, memberUuid(id, i))),
    })
  }
  return atADesk(run, options)
}

/** Makes codes with the command, and returns their directory. */
export async function generated({ id, as, save, folder }: PapersScene, name = 'letters'): Promise<string> {
  const out = join(dirname(folder), name)
  const shown = await save('papers.json', succeeded(await as('', 'election', 'show', id, '--json')))
  const files = ['--voters', await save('voters.csv', WARD_LIST), '--draft', shown, '--out', out]
  succeeded(await runCommand(['credentials', 'generate', '--election', id, ...files, '--json']))
  return out
}

export function openPapers({ chain, records }: PapersScene): void {
  for (const { draft } of records()) extend(chain, aPreparation(chain.networkId, draft, aRoll(1)).keys)
  extend(chain, [], records()[0]!.draft.opensAt)
}

/** Casts a "Yes" with the code on a line of `credentials.csv`, counted from 0. */
export async function voteOn(
  { chain, id }: PapersScene,
  directory: string,
  voter: number,
  paper: number,
): Promise<void> {
  const codes = (await readFile(join(directory, 'credentials.csv'), 'utf8')).match(
    /\w{5}-\w{6}-\w{5}-\w{6}/g,
  )!
  const uuid = memberUuid(id, paper)
  const ballot = createBallot(
    beleniosOf(chain, uuid),
    credentialSecret(uuid, codes[voter]!),
    [[1, 0]],
    seededRandom(`${voter} ${paper}`),
  )
  extend(chain, [cast(unwrap(ballot))])
}

export function countPapers({ chain, records }: PapersScene): void {
  closeElection(chain, records()[0]!.draft.uuid)
  while (records().some(({ phase }) => phase === 'sorting')) extend(chain, [])
  for (const { draft, phase } of records())
    if (phase === 'decrypting') extend(chain, [aDecryption(chain, draft.uuid, 'trustee 1')])
}
