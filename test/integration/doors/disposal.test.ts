/** Takes disposals and holds through the desk, the command and the library. All three must show and refuse the same. */

import { strict as assert } from 'node:assert'
import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { unzipSync, zipSync } from 'fflate'
import { TEXTS as DESK_TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { idOf, waitingActs } from '../../../apps/office/network/queries/request-status.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { sha256Hex } from '../../../core/crypto/hash.ts'
import { disposalDueAt, standingHoldsOf } from '../../../core/ledger/record/disposal.ts'
import { aCountedTown, declareTown } from '../../support/client/town-night.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { atADesk, type DeskReply, type DeskScene } from '../../support/desk/desk.ts'
import { assertVerifies } from '../../support/desk/dossier.ts'
import { duePages } from '../../support/desk/ending.ts'
import { signingForm } from '../../support/desk/signing-form.ts'
import { commandPreview, deskPreview } from '../../support/doors/doors.ts'
import {
  ANY,
  assertFails,
  assertShows,
  type Expected,
  failure,
  withCode,
} from '../../support/doors/outcomes.ts'
import { type FrontEnds, withFrontEnds } from '../../support/doors/scene.ts'
import { assertSameFacts } from '../../support/doors/views.ts'
import { plainText } from '../../support/doors/words.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import { aDeclaredElection, aHold, disposeOf, scheduleDisposal } from '../../support/ledger/disposals.ts'
import { agreeOn, CANCEL, castVotes, declaring, decryptBy } from '../../support/ledger/endings.ts'
import {
  draftExchanges,
  exchangingVoters,
  holdExchange,
  openExchange,
} from '../../support/ledger/exchanges.ts'
import { aChange, changeOffices, upgradeTo } from '../../support/ledger/governance-builders.ts'
import {
  anOpenElection,
  closeElection,
  extend,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const reason = 'Nobody has appealed'

/** The desk has the keys of the administrator and of registrar 1. Command and library have that of registrar 2. */
type Scene = DeskScene & FrontEnds

function atThreeDoors(use: (scene: Scene) => Promise<void>): Promise<void> {
  return atADesk((desk) => withFrontEnds(desk, (ends) => use({ ...desk, ...ends })), {
    registrars: 3,
  })
}

/** Ends the years since the genesis, so that the network takes the requests of today. */
function wake(chain: TestChain): void {
  extend(chain, [], Date.now())
}

function run({ folder, peer }: Scene, ...args: readonly string[]): ReturnType<typeof runCommand> {
  return runCommand([...args, '--genesis', join(folder, 'genesis.json'), '--peer', peer])
}

async function save({ folder }: Scene, name: string, bytes: Uint8Array): Promise<string> {
  const path = join(dirname(folder), name)
  await writeFile(path, bytes)
  return path
}

async function saveDossier(scene: Scene, election: string, name = 'dossier.zip'): Promise<string> {
  await scene.browser.send('result', { election })
  return save(scene, name, (await scene.browser.open(`kept?election=${election}&file=all`)).bytes)
}

async function exportArchive(scene: Scene, uuid: string, name: string): Promise<string> {
  const path = join(dirname(scene.folder), name)
  succeeded(await run(scene, 'export', uuid, '--out', path))
  return path
}

/** Sends the desk's form. Without `file`, the clerk keeps no dossier. */
async function askAtDesk({ browser }: Scene, election: string, file?: string): Promise<DeskReply> {
  const dossier = file && [new File([await readFile(file)], basename(file))]
  return browser.post('disposal', {
    election,
    reason,
    keeps: file ? 'yes' : 'no',
    ...(dossier && { dossier }),
  })
}

function disposing(id: string, file?: string): readonly string[] {
  return [
    'election',
    'dispose',
    id,
    '--reason',
    reason,
    ...(file ? ['--dossier', file] : ['--keep-no-dossier']),
  ]
}

function planAtLibrary({ registrar }: Scene, id: string, file?: string) {
  return registrar.planDisposal(id, { reason, ...(file ? { dossier: [file] } : { keepNoDossier: true }) })
}

/** Fails unless all doors refuse with this code and these words. */
async function assertRefused(
  scene: Scene,
  id: string,
  file: string | undefined,
  code: string,
  words: Expected,
) {
  const blocks = scene.chain.blocks.length
  await assert.rejects(planAtLibrary(scene, id, file), withCode(code, words))
  const offer = (await scene.registrar.situation(id)).acts.dispose!
  assert.equal(offer.isPossible ? undefined : offer.code, file === undefined ? code : undefined)
  const command = await scene.sign(...disposing(id, file), '--yes', '--json')
  assertShows(command.stdout, failure(code))
  const page = await askAtDesk(scene, id, file)
  assertShows(plainText(page.text), words)
  assert.equal(signingForm(page.text), undefined)
  assert.equal(scene.chain.blocks.length, blocks)
}

/** The desk signs without a dossier, and the command with `file`. */
async function disposeAtDoors(scene: Scene, id: string, file?: string): Promise<void> {
  await scene.browser.sign(await askAtDesk(scene, id))
  assert.equal(JSON.parse(succeeded(await scene.sign(...disposing(id, file), '--yes', '--json'))).made, true)
}

function evidenceIn(chain: TestChain, uuid: string): readonly string[] | undefined {
  const { signatures } = recordOf(chain, uuid).disposal?.scheduled ?? {}
  return signatures?.map(({ evidence }) => (evidence === 'none' ? evidence : toHex(evidence)))
}

describe('a disposal at desk, command and library', () => {
  it('shows the same facts with a dossier and without, and records the evidence of each signer', () =>
    atADesk(
      async (desk) => {
        const uuid = aDeclaredElection(desk.chain)
        wake(desk.chain)
        let [file, hash] = ['', '']
        const compare = async (ends: FrontEnds): Promise<void> => {
          const scene = { ...desk, ...ends }
          file = await saveDossier(scene, uuid)
          hash = sha256Hex(await readFile(file))
          for (const [kept, fact] of [
            [undefined, 'nobody can ever recount'],
            [file, hash],
          ] as const) {
            const page = await askAtDesk(scene, uuid, kept)
            const command = commandPreview(await scene.decline(...disposing(uuid, kept)))
            const facts = [fact, reason, 'Encrypted ballots: 3', 'Strangers may have kept copies', '30 days']
            assertSameFacts(
              await planAtLibrary(scene, uuid, kept),
              ends.warnings,
              [deskPreview(page), command],
              facts,
            )
            if (kept) await scene.browser.sign(page)
          }

          // A signer can repeat the same evidence, but state no other.
          assert.equal((await (await planAtLibrary(scene, uuid, file)).sign()).isMade, false)
          await assert.rejects(planAtLibrary(scene, uuid, undefined), { code: 'already-signed' })
        }
        await withFrontEnds(desk, compare, 'registrar 1')

        await withFrontEnds(desk, async ({ registrar }) => {
          const plan = await registrar.planDisposal(uuid, { keepNoDossier: true })
          assertShows(plan.text, 'registrar 1', hash)
          await assert.rejects(plan.sign(), { code: 'not-accepted' })
          for (const _ of ['signs', 'repeats'])
            assert.ok((await plan.sign({ accept: ['no-dossier'] })).isMade)
        })
        assert.deepEqual(evidenceIn(desk.chain, uuid), [hash, 'none'])
      },
      { registrars: 3 },
    ))

  it('takes neither --yes, nor the signature under a request, nor a bare hash for the evidence', () =>
    atThreeDoors(async (scene) => {
      const { chain, browser, sign, registrar } = scene
      const uuid = aDeclaredElection(chain)
      wake(chain)
      const preview = await askAtDesk(scene, uuid)
      const unverified = { ...signingForm(preview.text)!.fields, evidence: 'ab'.repeat(32) }
      assertShows((await browser.send('disposal', unverified)).text, DESK_TEXTS.disposal.verifyAgain)
      assertShows(
        (await browser.post('disposal', { election: uuid, reason })).text,
        DESK_TEXTS.disposal.noAnswer,
      )
      await browser.sign(preview)

      const request = idOf(waitingActs([recordOf(chain, uuid)])[0]!)
      for (const args of [
        ['election', 'dispose', uuid],
        ['change', 'sign', uuid, request],
      ])
        assertFails(await sign(...args, '--yes'), 'evidence-missing', '--dossier', '--keep-no-dossier')
      await assert.rejects(registrar.planSignature(uuid, request), { code: 'evidence-missing' })
      await assert.rejects(registrar.planDisposal(uuid, {}), { code: 'evidence-missing' })
      assert.equal(evidenceIn(chain, uuid), undefined)

      await browser.sign(await browser.open(`request?election=${uuid}&request=${request}`))
      assert.deepEqual(waitingActs([recordOf(chain, uuid)]), [])
    }))

  it('refuses a foreign, outdated or damaged dossier, and names the cause', () =>
    atThreeDoors(async (scene) => {
      const { chain } = scene
      const uuid = anOpenElection(chain)
      castVotes(chain, uuid, 0, 1, 2)
      const early = await exportArchive(scene, uuid, 'early.bel')
      closeElection(chain, uuid)
      decryptBy(chain, uuid)
      const provisional = await saveDossier(scene, uuid, 'provisional.zip')
      agreeOn(chain, uuid, declaring())
      const opensAt = chain.state.head.time + 10_000
      const draft = { uuid: 'AnotherVote12345', name: 'The pool', opensAt, closesAt: opensAt + 10_000 }
      const other = await exportArchive(scene, aDeclaredElection(chain, { draft }), 'other.bel')
      wake(chain)

      const good = await readFile(await saveDossier(scene, uuid))
      const flip = (text: string): Promise<string> => {
        const at = good.indexOf(text) + 1
        return save(scene, 'flipped.zip', good.with(at, good[at]! ^ 1))
      }
      const { 'election.bel': _, ...rest } = unzipSync(good)
      const refuses = (file: string, code: string, words: Expected) =>
        assertRefused(scene, uuid, file, code, words)
      await refuses(other, 'dossier-foreign', ['other.bel', 'The pool'])
      await refuses(early, 'dossier-outdated', 'early.bel')
      await refuses(provisional, 'dossier-outdated', 'provisional.zip')
      await refuses(await flip('"signature"'), 'dossier-damaged', 'election.bel')
      await refuses(await flip('These files prove'), 'dossier-damaged', 'README.txt')
      await refuses(await save(scene, 'cut.zip', good.subarray(0, -99)), 'dossier-damaged', 'cut.zip')
      await refuses(await save(scene, 'part.zip', zipSync(rest)), 'dossier-incomplete', 'The bridge')
      await refuses(await save(scene, 'a.html', rest['declaration.html']!), 'wrong-file', 'a.html')
    }))

  it('verifies the dossier again when a program signs', () =>
    atThreeDoors(async (scene) => {
      const uuid = aDeclaredElection(scene.chain)
      wake(scene.chain)
      const file = await exportArchive(scene, uuid, 'kept.bel')
      const plan = await planAtLibrary(scene, uuid, file)
      await writeFile(file, 'lost')
      await assert.rejects(plan.sign(), { code: 'dossier-damaged' })
    }))

  it('waits for the end, the declaration, the time that the draft states, and the lifting of a hold', () =>
    atThreeDoors(async (scene) => {
      const { chain, restart } = scene
      const uuid = anOpenElection(chain, {
        draft: aDraftWith({ provisions: { keepMs: 86_400_000 * 36_000 } }),
      })
      const refuses = async (code: string, words: Expected) =>
        assertRefused({ ...scene, browser: await restart() }, uuid, undefined, code, words)
      castVotes(chain, uuid, 0, 1, 2)
      await refuses('disposal-early', say.disposal.refused.running({ name: ANY }))
      closeElection(chain, uuid)
      decryptBy(chain, uuid)
      await refuses('disposal-early', say.disposal.refused.undeclared({ name: ANY }))
      agreeOn(chain, uuid, declaring())
      await refuses('disposal-retained', '2123-07')
      extend(chain, [aHold(chain, uuid, 'validator 1')])
      await refuses('disposal-held', 'A court case')
    }))

  it('takes all ballot papers together, with one dossier', () =>
    atThreeDoors(async (scene) => {
      const town = aCountedTown(scene.chain)
      declareTown(scene.chain, town)
      const one = await exportArchive(scene, town.uuids[1]!, 'one.bel')
      await assertRefused(scene, town.id, one, 'dossier-incomplete', 'Mayor')
      await disposeAtDoors(scene, town.id, await saveDossier(scene, town.id))
      assert.ok(town.uuids.every((uuid) => evidenceIn(scene.chain, uuid)?.length === 2))
    }))

  it('takes an election without a result, with its archive', () =>
    atThreeDoors(async (scene) => {
      const uuid = anOpenElection(scene.chain)
      castVotes(scene.chain, uuid, 0)
      agreeOn(scene.chain, uuid, CANCEL)
      wake(scene.chain)
      assertShows((await scene.browser.open(`election?election=${uuid}`)).text, 'href="disposal?')
      await disposeAtDoors(scene, uuid, await exportArchive(scene, uuid, 'cancelled.bel'))
      assert.equal(evidenceIn(scene.chain, uuid)?.length, 2)
      const copy = await run(scene, 'election', 'copy', uuid, '--out', join(scene.folder, 'copy.yaml'))
      assertFails(copy, 'not-correctable')
    }))

  it('takes the exchanges with their election', () =>
    atADesk(
      async (desk) => {
        const { chain } = desk
        const { election, exchanges } = draftExchanges(chain)
        const voters = exchangingVoters(exchanges[0]!, 3)
        openExchange(chain, exchanges[0]!, voters)
        holdExchange(chain, exchanges[0]!, voters)
        for (const time of [election.opensAt, election.closesAt, Date.now()]) extend(chain, [], time)
        await withFrontEnds(desk, (ends) => disposeAtDoors({ ...desk, ...ends }, election.uuid))
        for (const { uuid } of [election, ...exchanges])
          assert.deepEqual(evidenceIn(chain, uuid), ['none', 'none'])
      },
      { registrars: 3, trustees: 3 },
    ))

  it('takes an election of protocol version 4 after the upgrade, and names the upgrade before it', () =>
    atADesk(
      async (desk) => {
        const { chain } = desk
        const uuid = anOpenElection(chain)
        castVotes(chain, uuid, 0, 1, 2)
        closeElection(chain, uuid)
        decryptBy(chain, uuid)
        for (const version of [5, 6]) upgradeTo(chain, version)
        extend(chain, [])
        await withFrontEnds(desk, (ends) =>
          assertRefused({ ...desk, ...ends }, uuid, undefined, 'wrong-version', 'version 7'),
        )
        upgradeTo(chain, 7)
        wake(chain)
        await withFrontEnds(desk, async (ends) => {
          const scene = { ...desk, ...ends }
          await disposeAtDoors(scene, uuid, await saveDossier(scene, uuid))
          assert.equal((await duePages(await scene.restart(), uuid))[0], 'disposal')
        })
        assert.equal(evidenceIn(chain, uuid)?.length, 2)
      },
      { registrars: 3, protocolVersion: 4 },
    ))

  it('asks for successors if too many registrars have left a declared election', () =>
    atThreeDoors(async (scene) => {
      const { chain, sign } = scene
      const uuid = aDeclaredElection(chain, { draft: { registrarThreshold: 2 } })
      changeOffices(chain, aChange('registrar', { leaving: 'registrar 1', joining: 'New clerk' }))
      changeOffices(chain, aChange('registrar', { leaving: 'registrar 3' }))
      wake(chain)
      await assert.rejects(planAtLibrary(scene, uuid), { code: 'seats-vacant' })
      succeeded(await sign('change', 'successor', uuid, '--leaving', 'registrar 1', '--yes'))
      assertShows((await planAtLibrary(scene, uuid)).text, 'New clerk')
    }))
})

describe('a hold at desk, command and library', () => {
  it('shows the same facts, stops a scheduled disposal, and is lifted only by its holder', () =>
    atThreeDoors(async (scene) => {
      const { chain, browser, sign, decline, registrar, warnings } = scene
      const uuid = aDeclaredElection(chain)
      wake(chain)
      scheduleDisposal(chain, uuid)
      assert.equal((await duePages(browser, uuid))[0], 'disposal')
      assertShows(
        plainText((await browser.open('elections')).text),
        'The bridge',
        DESK_TEXTS.elections.tasks['disposal-due'],
      )

      const why = 'Case 12/27'
      const holders = (): readonly string[] =>
        standingHoldsOf(recordOf(chain, uuid)).map(({ reason }) => reason)
      const page = await browser.post('disposal-hold', { election: uuid, why, lift: 'no' })
      const command = commandPreview(await decline('election', 'hold', uuid, '--reason', why))
      const plan = await registrar.planHold(uuid, { reason: why })
      // Each front end writes times in its own form.
      const parts = plan.view.parts.filter((part) => !/20\d\d/.test(JSON.stringify(part)))
      const facts = [why, 'stops the scheduled disposal', 'registrar 2: keeps no dossier']
      assertSameFacts(
        { ...plan, view: { ...plan.view, parts } },
        warnings,
        [deskPreview(page), command],
        facts,
      )

      assertShows(
        plainText((await browser.sign(page)).text),
        say.disposal.state.held({ name: ANY, time: ANY, reason: ANY }),
      )
      assert.deepEqual([holders(), disposalDueAt(recordOf(chain, uuid))], [[why], undefined])
      await assert.rejects(registrar.planHold(uuid, { reason, lift: true }), { code: 'hold-invalid' })

      const own = await registrar.planHold(uuid, { reason: 'A doubt' })
      for (const _ of ['signs', 'repeats']) assert.deepEqual(await own.sign(), { isHeld: true })
      await browser.sign(await browser.post('disposal-hold', { election: uuid, why: 'Closed', lift: 'yes' }))
      assert.deepEqual(holders(), ['A doubt'])
      for (const _ of ['signs', 'repeats'])
        succeeded(await sign('election', 'hold', uuid, '--lift', '--reason', 'Settled', '--yes'))
      assert.deepEqual([holders(), disposalDueAt(recordOf(chain, uuid))], [[], undefined])
    }))
})

describe('an election that was disposed of', () => {
  it('says when and by whom, keeps its dossier valid, and lets the desk delete its own copy', () =>
    atThreeDoors(async (scene) => {
      const { chain, folder, registrar } = scene
      const uuid = aDeclaredElection(chain)
      const dossier = await readFile(await saveDossier(scene, uuid))
      const archive = await exportArchive(scene, uuid, 'kept.bel')
      await writeFile(join(folder, 'elections', uuid, 'mail.jsonl'), '')
      disposeOf(chain, uuid)
      wake(chain)

      const browser = await scene.restart()
      const state = ['31 January 2025', 'registrar 1']
      assertShows(succeeded(await run(scene, 'election', 'show', uuid)), state)
      assertShows(succeeded(await scene.sign(...disposing(uuid))), state)
      assertShows(plainText((await browser.open(`election?election=${uuid}`)).text), state)
      const { disposal } = JSON.parse(succeeded(await run(scene, 'election', 'show', uuid, '--json')))
      assert.deepEqual(
        [disposal.state, disposal.signatures[1]],
        ['disposed', { registrar: 'registrar 2', dossier: null }],
      )
      await assert.rejects(registrar.planHold(uuid, { reason }), { code: 'disposed' })
      await assertVerifies(scene, dossier)
      succeeded(await run(scene, 'verify', archive))
      assertFails(await run(scene, 'verify', uuid), 'disposed')

      const page = (await browser.open(`disposal?election=${uuid}`)).text
      assertShows(page, 'href="destroy?', 'what=mails"', 'href="disposal-copies?')
      await browser.post('disposal-copies', { election: uuid })
      assert.ok(!existsSync(join(folder, 'elections', uuid, 'election.bel')))
      assert.ok(existsSync(join(folder, 'elections', uuid, 'report.html')))
      const result = (await browser.open(`result?election=${uuid}`)).text
      assertShows(result, DESK_TEXTS.disposal.noRecount, DESK_TEXTS.afterwards.result.openReport)
    }))

  it("keeps the desk's copy as long as a hold can stop the disposal", () =>
    atThreeDoors(async (scene) => {
      const uuid = aDeclaredElection(scene.chain)
      await saveDossier(scene, uuid)
      scheduleDisposal(scene.chain, uuid)
      await scene.browser.post('disposal-copies', { election: uuid })
      assert.ok(existsSync(join(scene.folder, 'elections', uuid, 'election.bel')))
    }))
})
