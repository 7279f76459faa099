/** A code that is revoked on one ballot paper must not stay valid on the corrected copy of another. */
import { strict as assert } from 'node:assert'
import { rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Registrar } from '../../../apps/office/library/office.ts'
import { isoTime, unwrap } from '../../../core/base/index.ts'
import { createBallot, credentialSecret, publicCredential } from '../../../core/election/index.ts'
import { closingOf } from '../../../core/ledger/index.ts'
import { type PapersScene, succeeded, WARD_LIST } from '../../support/desk/ballot-papers.ts'
import { change, correctPaper, makeKey, registerOf, withOpenPapers } from '../../support/desk/corrections.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { codesIn } from '../../support/desk/spares.ts'
import { agreeOn } from '../../support/ledger/endings.ts'
import { beleniosOf, cast, extend, recordOf, seededRandom } from '../../support/ledger/ledger-builders.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const keyFileOf = ({ folder }: PapersScene): string => join(dirname(folder), 'registrar 2.key')

/** Opens a copy on which all voters vote, after Cy's removal has reached only the paper "South". */
async function voteOnCopy(scene: PapersScene, fields: object = {}): Promise<{ copy: string; to: number }> {
  const { id, chain, folder } = scene
  const earliest = { earliestClosing: isoTime(Date.now() + 1_000_000), leastVoters: 3 }
  const copy = await correctPaper(scene, 0, WARD_LIST, undefined, undefined, { ...earliest, ...fields })
  const codes = codesIn(plainCodes(folder, id, 'credentials.csv'))
  const south = scene.records()[2]!.draft.uuid
  agreeOn(chain, south, { kind: 'remove', credential: publicCredential(credentialSecret(south, codes[3]!)) })

  makeKey(scene, copy)
  extend(chain, [], recordOf(chain, copy).draft.opensAt)
  for (const code of codes) {
    const secret = credentialSecret(copy, code)
    extend(chain, [cast(unwrap(createBallot(beleniosOf(chain, copy), secret, [[1, 0]], seededRandom(code))))])
  }
  return { copy, to: closingOf(recordOf(chain, copy)) - 120_000 }
}

describe('an early closing of a corrected ballot paper', () => {
  const REFUSAL = /Cy.*revoked on another ballot paper.*Repeat that replacement or removal/

  it('is refused while a revoked code has a ballot, until the change is repeated', () =>
    withOpenPapers(async (scene) => {
      const { id, chain, folder, peer } = scene
      const { copy, to } = await voteOnCopy(scene)
      const closing = ['change', 'closing', copy, '--to', isoTime(to), '--reason', 'Done', '--yes']

      const refused = await scene.as('registrar 2', ...closing)
      assert.match(refused.stderr, REFUSAL)
      assert.deepEqual(recordOf(chain, copy).requests?.waiting ?? [], [])
      const options = { genesisFile: join(folder, 'genesis.json'), keyFile: keyFileOf(scene), peers: [peer] }
      const registrar = await Registrar.open(options)
      const plan = registrar.planChange(copy, { kind: 'move', to }, { reason: 'Done' })
      await assert.rejects(plan, { message: REFUSAL }).finally(() => registrar.close())

      // This registrar has no noted registers, so it can only be warned.
      const asked = await scene.as('registrar 1', ...closing, '--json')
      assert.match(asked.stderr, /may have voted on a corrected one/)
      const { request } = JSON.parse(succeeded(asked)).requests[0]
      assert.match((await scene.as('registrar 2', 'change', 'sign', copy, request, '--yes')).stderr, REFUSAL)
      succeeded(await scene.as('registrar 1', 'change', 'retract', copy, request, '--yes'))

      // The desk belongs to registrar 1, and has the registers.
      rmSync(`${keyFileOf(scene)}.paths`)
      const [other] = JSON.parse(succeeded(await scene.as('registrar 2', ...closing, '--json'))).requests
      const atDesk = `request?election=${id}&does=sign&request=${other.request}`
      assert.match((await (await scene.restart()).open(atDesk)).text, REFUSAL)

      await change(scene, 'remove', id, 'Cy', ...registerOf(scene, id), registerOf(scene, copy)[1]!)
      succeeded(await scene.as('registrar 1', ...closing))
      assert.deepEqual([closingOf(recordOf(chain, copy)), recordOf(chain, copy).voted], [to, 4])
    }))

  it('only warns if the count waits for a release, which removes the ballot', () =>
    withOpenPapers(async (scene) => {
      const { copy, to } = await voteOnCopy(scene, { release: true })

      const run = await scene.as(
        'registrar 2',
        'change',
        'closing',
        copy,
        '--to',
        isoTime(to),
        '--reason',
        'Done',
        '--yes',
      )

      succeeded(run)
      assert.match(run.stderr, REFUSAL)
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
