/** The maker of the codes works with commands, and the desk's registrar tells voters whose ballots count. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { replaceFile } from '../../../apps/office/base/files/read-write.ts'
import { isOtherThanMaker } from '../../../apps/office/mail/cast.ts'
import { COMPLAINT_DAYS } from '../../../apps/office/mail/limits.ts'
import { memberFor } from '../../../client/group/member.ts'
import {
  countPapers,
  openPapers,
  type PapersScene,
  succeeded,
  voteOn,
  withPapers,
} from '../../support/desk/ballot-papers.ts'
import { type DeskBrowser, type DeskReply, PASSPHRASE as passphrase } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { paperTotals, replaceRegistrar } from '../../support/desk/ending.ts'
import { ELECTION, settingsOf, withMail } from '../../support/desk/mail-desk.ts'
import { bringList, SECOND, seenIn } from '../../support/desk/registrar.ts'
import { assertShows } from '../../support/desk/shows.ts'
import { problemCodes } from '../../support/desk/signing.ts'
import { codesIn, withSpares } from '../../support/desk/spares.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import { findVoter } from '../../support/desk/voter-page.ts'
import { agreeOn, succeeding } from '../../support/ledger/endings.ts'
import {
  aChain,
  aDecryption,
  aGenesis,
  anOpenElection,
  closeElection,
  extend,
  keyOf,
  recordOf,
} from '../../support/ledger/ledger-builders.ts'
import { aMailServer, type TestMailServer } from '../../support/office/mail-server.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const OWN_LIST = `Name,Number,Ward,E-mail
Ada,11,1,ada@athens.example
Ben,12,1,ben@athens.example
Cy,13,2,cy@athens.example
Dora,14,2,
Eve,15,2,eve@athens.example
Fay,16,1,fay@athens.example
`
/** The maker means to vote for Ben and Dora, and has put its own addresses beside their names. */
const MAKERS_LIST = OWN_LIST.replace('ben@athens', 'ben@thief').replace('14,2,', '14,2,dora@thief.example')

const mailing = 'cast'
const words = ({ text }: DeskReply): string => text.replace(/(<[^>]+>|\s)+/g, ' ')
const pageOf = (election: string): string => `mailing?election=${election}&mailing=${mailing}`

/** Lets registrar 1 make and publish the codes, and the desk compare and sign them. Returns their directory. */
async function prepare(
  { as, save, folder, restart }: PapersScene,
  election: string,
  roll: string,
): Promise<string> {
  const out = join(dirname(folder), 'codes')
  const shown = await save('shown.json', succeeded(await as('', 'election', 'show', election, '--json')))
  const given = [
    '--voters',
    await save('makers.csv', roll === 'roll.json' ? MAKERS_LIST : OWN_LIST),
    '--draft',
    shown,
    '--out',
    out,
  ]
  const spares = roll === 'roll.json' ? ['--spares', '2'] : []
  succeeded(await runCommand(['credentials', 'generate', '--election', election, ...given, ...spares]))
  succeeded(await as('registrar 1', 'roll', 'publish', election, join(out, roll)))
  const browser = await restart()
  await bringList(browser, election, OWN_LIST)
  const read = (name: string): Uint8Array => readFileSync(join(out, name))
  const files =
    roll === 'roll.json' ? { roll: read(roll), register: read('register.csv') } : { register: read(roll) }
  await browser.send('compare', { election, passphrase, ...files })
  return out
}

/** Accepts the warning and the ready text, and sends the mailing. */
async function sendAll(browser: DeskBrowser, election: string, server: TestMailServer): Promise<DeskReply> {
  await browser.send('mail-server', { ...settingsOf(server), election, replyTo: 'second@athens.example' })
  assertShows(words(await browser.open(pageOf(election))), officeTexts.mail.warnings.cast)
  const { text: form } = await browser.send('mailing', { election, mailing, does: 'agree' })
  const text = /<textarea id="text"[^>]*>([^<]*)</.exec(form)![1]!
  const { subject = '' } = formFields(form)
  const mistyped = await browser.send('mailing', {
    election,
    mailing,
    does: 'text',
    subject,
    text: '{paper}',
  })
  assertShows(words(mistyped), officeTexts.mail.castUnknownField())
  const example = await browser.send('mailing', { election, mailing, does: 'text', subject, text })
  assertShows(words(example), officeTexts.mail.castSpecimen({ name: 'Ada' }))
  return browser.send('mailing', { election, mailing, does: 'send', seen: seenIn(example.text) })
}

/** Returns the texts that voters have got, by address. The first e-mail is the clerk's test. */
function received({ mails }: TestMailServer): Readonly<Record<string, string>> {
  const textOf = (source: string): string => source.replaceAll('=\r\n', '').replace(/\s+/g, ' ')
  return Object.fromEntries(mails.slice(1).map(({ to, source }) => [to, textOf(source)]))
}

async function withServer(use: (server: TestMailServer) => Promise<void>): Promise<void> {
  const server = await aMailServer()
  await use(server).finally(() => server.stop())
}

describe('the e-mail that a ballot counts in your name', () => {
  it('reaches the abstainer for whom the maker has voted, at the address of the second desk', () =>
    withServer((server) =>
      withSpares(
        async (scene) => {
          const { uuid: election, chain, as, save, path, vote, restart } = scene
          const codes = await prepare(scene, election, 'roll.json')
          const [ada, ben, , dora, eve, fay] = codesIn(join(codes, 'credentials.csv'))
          const register = ['--register', join(codes, 'register.csv')]
          scene.open()
          for (const code of [ada, ben, dora, eve, fay]) vote(code!)
          // Ada votes again with a spare code. Eve's code is replaced after her ballot, and Fay votes on paper.
          const station = await save('station.csv', 'Name\nFay\n')
          for (const registrar of ['registrar 1', 'registrar 2']) {
            for (const name of ['Ada', 'Eve'])
              succeeded(
                await as(
                  registrar,
                  'change',
                  'replace',
                  election,
                  name,
                  ...register,
                  '--reason',
                  'Lost',
                  '--yes',
                ),
              )
            succeeded(await as(registrar, 'roll', 'strike', election, station, ...register, '--yes'))
          }
          vote(codesIn(join(codes, 'spare-codes.csv'))[0]!)
          const own = ['--addresses', await save('own.csv', OWN_LIST), '--out', path('merge.csv')]
          const list = (): ReturnType<typeof as> => as('', 'roll', 'voted', election, ...register, ...own)
          assertShows((await list()).stderr, 'wrong-phase')
          assertShows(
            words(await (await restart()).open(`mail?election=${election}`)),
            texts.mail.cast.notYet,
          )

          closeElection(chain, election)
          while (scene.record().phase === 'sorting') extend(chain, [])
          extend(chain, [aDecryption(chain, election, 'trustee 1')])
          agreeOn(chain, election, { kind: 'totals', totals: paperTotals(1, 0) })
          const browser = await restart()
          const doubts = async (): Promise<readonly string[]> =>
            problemCodes(await browser.open(`declare?election=${election}`))
          const tasks = async (): Promise<string> =>
            words(await browser.open(`election?election=${election}`))
          assert.deepEqual(await doubts(), ['cast-unsent'])
          assert.match(await tasks(), /Other tasks.*a ballot counts in their name (?!Done)/)
          const sent = await sendAll(browser, election, server)
          assert.deepEqual(Object.keys(received(server)), ['ada@athens.example', 'ben@athens.example'])
          assert.match(
            received(server)['ben@athens.example']!,
            /Good day Ben,.*counts in your name: Club If.*within 4 days.*Ask us: second@athens\.example/,
          )
          assertShows(words(sent), officeTexts.cast.unaddressed({ count: 1, names: 'Dora (14)' }))
          assert.deepEqual(await doubts(), ['cast-recent'])

          for (const name of ['Cy', 'Dora']) {
            const { voter } = await findVoter(browser, election, name)
            await browser.send('mail-voter', { election, mailing, voter, address: `${name}@home.example` })
          }
          assert.deepEqual(Object.keys(received(server)).slice(2), ['Dora@home.example'], 'Cy has no ballot')
          assertShows(await tasks(), [texts.elections.tasks.cast, texts.elections.states.done])

          const book = join(scene.folder, 'elections', election, 'mail.jsonl')
          const entries = readFileSync(book, 'utf8')
          for (const [earlyMs, expected] of [
            [60_000, ['cast-recent']],
            [0, []],
          ] as const) {
            const at = Date.now() - COMPLAINT_DAYS * 86_400_000 + earlyMs
            await replaceFile(book, entries.replace(/"at":\d+/g, `"at":${at}`))
            assert.deepEqual(await doubts(), expected)
          }

          succeeded(await list())
          assert.deepEqual(readFileSync(path('merge.csv'), 'utf8').trim().split(/\r?\n/).slice(1), [
            'Ada,11,ada@athens.example,Club',
            'Ben,12,ben@athens.example,Club',
            'Dora,14,,Club',
          ])
          const streets =
            'Name,Voter number,Street,Postcode,City,Born\nDora,14,=1 High St,01234,Athens,1970\n'
          const postal = ['--addresses', await save('streets.csv', streets), '--out', path('post.csv')]
          succeeded(await as('', 'roll', 'voted', election, ...register, ...postal))
          const table = readFileSync(path('post.csv'), 'utf8')
          assert.match(table, /name,number,email,"ballot papers",Street,Postcode,City\n/)
          assert.match(table, /^Dora,14,,Club,"?'=1 High St"?,01234,Athens$/m)
        },
        {},
        SECOND,
      ),
    ))

  it('names each ballot paper, so that a voter notices one that she has skipped', () =>
    withServer((server) =>
      withPapers(
        async (scene) => {
          const { id: election, as, save, restart } = scene
          const codes = await prepare(scene, election, 'registers.zip')
          openPapers(scene)
          for (const [voter, paper] of [
            [0, 0],
            [0, 1],
            [1, 1],
            [2, 0],
          ] as const)
            await voteOn(scene, codes, voter, paper)
          countPapers(scene)
          await sendAll(await restart(), election, server)
          assert.deepEqual(
            Object.entries(received(server)).map(([to, text]) => [to, /your name: (.*?) If/.exec(text)![1]]),
            [
              ['ada@athens.example', 'Mayor <North>'],
              ['ben@athens.example', '<North>'],
              ['cy@athens.example', 'Mayor'],
            ],
          )
          const out = join(codes, 'merge.csv')
          const files = [
            '--register',
            join(codes, 'registers.zip'),
            '--addresses',
            await save('own.csv', OWN_LIST),
          ]
          succeeded(await as('', 'roll', 'voted', election, ...files, '--out', out))
          assert.match(readFileSync(out, 'utf8'), /Ada,11,ada@athens\.example,"?Mayor; <North>/)
        },
        {},
        SECOND,
      ),
    ))

  it('is not offered at the desk that made the codes, which says who can send it', () =>
    withMail(OWN_LIST, {}, async ({ browser }) => {
      assertShows(
        words(await browser.open(`mail?election=${ELECTION}`)),
        texts.mail.cast.byOthers({ isAlone: false }),
      )
      assertShows(words(await browser.open(pageOf(ELECTION))), texts.elections.unknown)
    }))

  it("is not for the maker's successor", () => {
    const chain = aChain(aGenesis({ noticeBlocks: 2 }))
    const uuid = anOpenElection(chain)
    replaceRegistrar(chain, 'registrar 1', 'registrar 9')
    agreeOn(chain, uuid, succeeding('registrar', 'registrar 1', 'registrar 9'), [
      'registrar 2',
      'registrar 3',
    ])
    const may = (name: string): boolean =>
      isOtherThanMaker([memberFor(recordOf(chain, uuid))], keyOf(name), keyOf('registrar 1'))
    assert.deepEqual(['registrar 1', 'registrar 9', 'registrar 2'].map(may), [false, false, true])
  })
})
