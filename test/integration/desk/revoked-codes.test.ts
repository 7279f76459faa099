/** A code that is revoked on one ballot paper must not stay valid on the corrected copy of another. */
import { strict as assert } from 'node:assert'
import { dirname, join } from 'node:path'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import type { PapersScene } from '../../support/desk/ballot-papers.ts'
import { correctPaper, registerOf, withOpenPapers } from '../../support/desk/corrections.ts'
import { recordOf } from '../../support/ledger/ledger-builders.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const keyFileOf = ({ folder }: PapersScene): string => join(dirname(folder), 'registrar 2.key')

describe('the copy of a ballot paper', () => {
  it('waits for its release, although no code is revoked when it is drafted', () =>
    withOpenPapers(async (scene) => {
      const copy = await correctPaper(scene)

      assert.equal(provisionsOf(recordOf(scene.chain, copy)).release, true)
    }))
})

describe('the removal of a voter', () => {
  it("signs nothing if a copy's roll is accepted while the registrar reads the plan", () =>
    withOpenPapers(async (scene) => {
      const { id, folder, peer } = scene
      const signer = ['--genesis', join(folder, 'genesis.json'), '--peer', peer, '--key', keyFileOf(scene)]
      const command = ['change', 'remove', id, 'Cy', '--reason', 'Moved', ...registerOf(scene, id), ...signer]
      const ask = async (): Promise<string> => {
        await correctPaper(scene)
        return 'yes'
      }

      const { stderr } = await runCommand(command, '', { ask })

      assert.match(stderr, /nothing was signed, because the copy .* has just got its roll/)
      assert.deepEqual(scene.records()[2]!.requests?.waiting ?? [], [])
    }))
})
