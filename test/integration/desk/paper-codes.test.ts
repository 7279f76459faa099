/** The desk of a polling station that takes the codes of voters' telephones. */

import { strict as assert } from 'node:assert'
import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex } from '../../../core/base/bytes.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import { createPaperCode, paperCodeText } from '../../../core/election/voters/paper-code.ts'
import { undecidedStrikes } from '../../../core/ledger/tickets/tickets.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { atADesk, type DeskBrowser, type DeskScene, PASSPHRASE } from '../../support/desk/desk.ts'
import { previewList } from '../../support/desk/lists.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { commandsOf, takeOver } from '../../support/desk/registrar.ts'
import { assertLacks, assertShows } from '../../support/desk/shows.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import {
  aDraft,
  anAct,
  aPreparation,
  aRoll,
  aTrustee,
  extend,
  keyOf,
  recordOf,
  seededRandom,
} from '../../support/ledger/ledger-builders.ts'
import { aDraftWithReturnCodes, keyedElection } from '../../support/ledger/return-codes.ts'

const DRAFT = aDraft({
  registrars: [keyOf('registrar 1')],
  mandatoryTrustees: [],
  trustees: [aTrustee('trustee 1')],
  registrarThreshold: 1,
  trusteeThreshold: 1,
  closesAt: Date.now() + 300_000,
})
const { uuid: election } = DRAFT

/** Opens an election for Ada and Ben. Returns their voting codes. */
async function anOpenElection(
  { browser, chain, folder }: DeskScene,
  list = 'Name\nAda\nBen\n',
): Promise<readonly string[]> {
  const preparation = aPreparation(chain.networkId, DRAFT, aRoll(1))
  extend(chain, [preparation.draft])
  const brought = await previewList(browser, { election, list: Buffer.from(list) })
  const seen = /name="seen" value="(\w+)"/.exec(brought.text)?.[1] ?? ''
  await browser.send('voters', { election, does: 'take', seen })
  await browser.send('codes', { election, passphrase: PASSPHRASE })
  extend(chain, [...preparation.keys])
  extend(chain, [], DRAFT.opensAt)
  const codes = await readFile(plainCodes(folder, election, 'credentials.csv'), 'utf8')
  return codes.match(/\w{5}-\w{6}-\w{5}-\w{6}/g) ?? []
}

describe('the desk of a polling station', () => {
  it('ticks off whoever gives up the credential with a code for this station, once', () =>
    atADesk(async (scene) => {
      const [ada = '', ben = ''] = await anOpenElection(scene)
      const { chain } = scene
      const browser: DeskBrowser = await scene.restart()
      const code = (station: string, credential = ada): string =>
        paperCodeText(createPaperCode(election, station, credential, seededRandom('a code')))
      const send = async (text: string, station = 'Room 3'): Promise<string> =>
        (await browser.send('paper-codes', { election, station, code: text, only: 'yes' })).text
      // This desk has made letters, so it ticks voters off by name and does not offer the page.
      assertLacks(await browser.open(`paper?election=${election}`), 'href="paper-codes?election=')
      assertShows(await send(code('Room 3'), ' '), texts.paperCodes.noStation)
      assertShows(await send('Ada'), texts.paperCodes.noCode)
      assertShows(await send(code('Room 4')), texts.paperCodes.wrong)
      assertShows(await send(code('room 3')), [texts.paperCodes.taken, 'Ada'])
      assertShows(await send(code('Room 3')), texts.paperCodes.again)
      const stranger = createCredential(seededRandom('on no roll'))
      assertShows(await send(code('Room 3', stranger)), texts.paperCodes.notOnRoll)
      assertShows(await browser.open(`paper?election=${election}`), texts.paper.waiting({ count: 1 }))
      assert.equal(recordOf(chain, election).paper, undefined, 'nobody is struck off yet')
      // Ben has voted on paper at another station.
      const voters = [publicCredential(credentialSecret(election, ben))]
      extend(chain, [anAct(chain, election, 'registrar 1', { kind: 'strike', voters, step: 0 })])
      assertShows(await send(code('Room 3', ben)), texts.paperCodes.again)
      await scene.silence()
      assertShows(await send(code('Room 3', createCredential(seededRandom('new')))), texts.errors['no-peer'])
    }))

  it('neither offers nor takes codes in an election with return codes', () =>
    atADesk(
      async ({ browser, chain }) => {
        const draft = aDraftWithReturnCodes({ closesAt: DRAFT.closesAt })
        keyedElection(chain, draft, aRoll(2))
        const election = draft.uuid
        const { text } = await browser.open(`paper-codes?election=${election}`)
        assertShows(text, 'view=take-over')
        assertLacks(text, 'paper-codes?')
        const scanned = await browser.send('paper-codes', { election, station: '3', code: 'x', only: 'yes' })
        assertShows(scanned, 'view=take-over')
        const file = Buffer.from(`name,about,credential,code\nAda,3,${'ab'.repeat(32)},x\n`)
        const imported = await browser.send('paper', { election, does: 'take-over', file })
        assertShows(imported, texts.paper.onlyNames)
      },
      { registrars: 3, trustees: 3 },
    ))

  it('refuses the same strikes as the command if there are return codes, and lets it retract one', () =>
    atADesk(
      async (scene) => {
        const { browser, chain } = scene
        const draft = aDraftWithReturnCodes({ closesAt: DRAFT.closesAt })
        const { uuid } = draft
        const secret = createCredential(seededRandom('Ada'))
        const credential = publicCredential(credentialSecret(uuid, secret))
        keyedElection(chain, draft, [...aRoll(2), { credential, weight: 1n }])
        const code = paperCodeText(createPaperCode(uuid, '3', secret, seededRandom('a code')))
        const command = await commandsOf(scene)
        const [withCode, without] = [code, ''].map(
          (one) => `${toHex(credential)},3,${toHex(credential)},${one}`,
        )
        const fileOf = (line: string): string => `name,about,credential,code\n${line}\n`
        assertShows(await takeOver(browser, uuid, withCode!), texts.paper.onlyNames)
        const { height } = chain.state.head
        for (const given of [[`${code}\n`, '--station', '3'], [fileOf(withCode!)]]) {
          const { stderr } = await command('strike', uuid, ...given, '--yes')
          assertShows(stderr.replace(/\s+/g, ' '), 'paper-code-invalid', officeTexts.strike.onlyNames)
        }
        assert.equal(chain.state.head.height, height)
        assertShows(await takeOver(browser, uuid, without!), texts.paper.waiting({ count: 1 }))
        succeeded(await command('strike', uuid, fileOf(without!), '--yes'))
        assert.equal(undecidedStrikes(recordOf(chain, uuid)), 1)
        succeeded(await command('strike', uuid, `${code}\n`, '--station', '3', '--retract', '--yes'))
        assert.equal(undecidedStrikes(recordOf(chain, uuid)), 0)
      },
      { registrars: 3, trustees: 3 },
    ))

  it('shows the certified weight of a code whose owner it does not know', () =>
    atADesk(async (scene) => {
      const [ada = ''] = await anOpenElection(scene, 'Name,Weight\nAda,2\nBen,50\n')
      await rm(join(scene.folder, 'elections', election, 'credentials/register.csv'))
      const browser = await scene.restart()
      const code = paperCodeText(createPaperCode(election, 'Room 3', ada, seededRandom('a code')))
      const { text } = await browser.send('paper-codes', { election, station: 'Room 3', code, only: 'yes' })
      assertShows(text, texts.paperCodes.weight({ votes: 2 }))
    }))

  it('passes a code on to the other registrars, whose desks verify it but cannot tell who made it', () =>
    atADesk(async (scene) => {
      const [ada = ''] = await anOpenElection(scene)
      const place = join(scene.folder, 'elections', election)
      await rm(join(place, 'credentials/register.csv'))
      const browser = await scene.restart()
      const code = paperCodeText(createPaperCode(election, 'Room 3', ada, seededRandom('a code')))
      await browser.send('paper-codes', { election, station: 'Room 3', code, only: 'yes' })
      await browser.send('strike', { election, passphrase: PASSPHRASE })
      const file = (await browser.open(`paper-file?election=${election}`)).text
      await rm(join(place, 'paper.json'))
      const takeOver = async (content: string): Promise<string> =>
        (await browser.send('paper', { election, does: 'take-over', file: Buffer.from(content) })).text
      assert.match(await takeOver(file.replace('Room 3', 'Room 4')), /does not match/)
      const taken = await takeOver(file)
      assertShows(taken, texts.paperCodes.voter(), 'Room 3')
      assertShows(taken, officeTexts.strike.unchecked)
    }))
})
