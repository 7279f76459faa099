/** One election with weights and four spare codes, on a desk's network. */

import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { isoTime } from '../../../core/base/iso-time.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import {
  beleniosOf,
  cast,
  extend,
  QUESTIONS as questions,
  recordOf,
  seededRandom,
} from '../ledger/ledger-builders.ts'
import { BARE_TERMS, draftOnLedger, takesDrafts } from '../office/publication.ts'
import { type CommandRun, runCommand } from '../processes/command-line.ts'
import { openPapers, type PapersScene, succeeded, withPapers } from './ballot-papers.ts'
import type { DeskSceneOptions } from './desk.ts'

/** Spare 2 has Cy's weight. */
export const LIST = 'Name,Number,Weight\nAda,11,1\nBen,12,1\nCy,13,2\nDora,14,1\nFay,16,1\n'

export interface SparesScene extends PapersScene {
  readonly uuid: string
  path(name: string): string
  record(): ElectionRecord
  /** Makes the directory `codes`, and publishes its roll. */
  publish(registrar: string): Promise<void>
  /** Signs a roll as registrar 2, with the file `register.csv`. */
  cosign(roll: string): Promise<CommandRun>
  open(): void
  vote(code: string): void
  /** Cancels the election or a copy, and returns the uuid of its corrected copy. `more` has further fields. */
  correct(more?: object, corrects?: string): Promise<string>
}

export function codesIn(file: string): readonly string[] {
  return readFileSync(file, 'utf8').match(/\b\w{5}-\w{6}-\w{5}-\w{6}\b/g) ?? []
}

export function withSpares(
  use: (scene: SparesScene) => Promise<void>,
  file: object = {},
  options: DeskSceneOptions = {},
): Promise<void> {
  return withPapers(
    async (scene) => {
      const { as, save, chain } = scene
      const path = (name: string): string => join(dirname(scene.folder), name)
      const draft = async (inMs: number, more: object): Promise<string> => {
        const times = { opensAt: isoTime(Date.now() + inMs), closesAt: isoTime(Date.now() + inMs + 600_000) }
        const fields = { ...BARE_TERMS, name: 'Club', questions, spares: 4, ...times, ...more }
        if (!takesDrafts(chain)) return draftOnLedger(chain, fields)
        const saved = await save('one.json', JSON.stringify(fields))
        return JSON.parse(succeeded(await as('administrator 1', 'election', 'draft', saved, '--json')))
          .election
      }
      const uuid = await draft(200_000, file)
      const record = (): ElectionRecord => recordOf(chain, uuid)
      const list = ['--voters', await save('list.csv', LIST)]
      await use({
        ...scene,
        uuid,
        path,
        record,
        publish: async (registrar) => {
          succeeded(
            await runCommand([
              'credentials',
              'generate',
              ...list,
              '--election',
              uuid,
              '--spares',
              provisionsOf(record()).spares ? '4' : '0',
              '--out',
              path('codes'),
            ]),
          )
          succeeded(await as(registrar, 'roll', 'publish', uuid, path('codes/roll.json')))
        },
        cosign: (roll) =>
          as('registrar 2', 'roll', 'sign', uuid, roll, ...list, '--register', path('register.csv')),
        open: () => openPapers({ ...scene, records: () => [record()] }),
        vote: (code) => {
          const ballot = createBallot(
            beleniosOf(chain, uuid),
            credentialSecret(uuid, code),
            [[1, 0]],
            seededRandom(code),
          )
          extend(chain, [cast(unwrap(ballot))])
        },
        correct: async (more = {}, corrects = uuid) => {
          for (const one of [1, 2])
            succeeded(await as(`registrar ${one}`, 'change', 'cancel', corrects, '--reason', 'Typo', '--yes'))
          return draft(900_000, { ...more, corrects })
        },
      })
    },
    {},
    options,
  )
}
