/** Elections whose voters log in, at the desk of a clerk who is administrator and registrar. */

import { strict as assert } from 'node:assert'
import { heldExchanges } from '../../../apps/desk/model/tasks/enrolment.ts'
import {
  type ClerkTask,
  type DeskFiles,
  type ElectionSnapshot,
  tasksOf,
} from '../../../apps/desk/model/tasks/index.ts'
import { singleMember } from '../../../apps/office/network/queries/selection.ts'
import { memberOf } from '../../../client/group/member.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { exchangeIn } from '../../../core/election/exchange/exchange.ts'
import { preparedElection } from '../../../core/ledger/record/exchange.ts'
import { electionCeremony, elections } from '../../../core/ledger/state/state.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { atADesk, type DeskBrowser, PASSPHRASE } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { previewList } from '../../support/desk/lists.ts'
import { assertLacks, assertShows } from '../../support/desk/shows.ts'
import { problemCodes } from '../../support/desk/signing.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import { someEvidence } from '../../support/enrolment/server-evidence.ts'
import { aChainWithExchanges, anExchangeDraft, ENROLLED } from '../../support/ledger/exchange-builders.ts'
import {
  aPreparation,
  aRoll,
  extend,
  keyOf,
  recordOf,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'

const LIST = 'Name;Email\nAda;ada@x.example\nBen;ben@x.example\nCy;cy@x.example\n'

async function bringVoters(browser: DeskBrowser, election: string): Promise<void> {
  const page = await previewList(browser, { election, list: Buffer.from(LIST) })
  const seen = /name="seen" value="(\w+)"/.exec(page.text)?.[1] ?? ''
  await browser.send('voters', { election, does: 'take', seen })
}

describe('an election whose voters log in, at the desk', () => {
  it('says before it is published who can see what, and when', () =>
    atADesk(async ({ browser }) => {
      const election = await aDraftAtTheDesk(browser, { access: 'log-in' })
      const page = await browser.open(`publish?election=${election}`)
      assertShows(page, texts.enrolment.access['log-in'].text, texts.enrolment.access['log-in'].hint)
      const hidden = await aDraftAtTheDesk(browser, { access: 'hidden' })
      const schedule = await browser.open(`publish?election=${hidden}`)
      assertShows(
        schedule,
        officeTexts.publication.enrolment.before(),
        officeTexts.publication.enrolment.exchange(),
      )
      assertShows(schedule, officeTexts.publication.enrolment.reserve())
      assert.ok(!problemCodes(schedule).includes('few-alike'))
      await bringVoters(browser, hidden)
      const few = await browser.open(`publish?election=${hidden}`)
      assert.ok(problemCodes(few).includes('few-alike'))
    }))

  it('says in German why its draft would be refused', () =>
    atADesk(async ({ browser }) => {
      const election = await aDraftAtTheDesk(browser, { access: 'hidden' })
      const lines = Array.from({ length: 80 }, (_, i) => `Voter ${i};v${i}@x.example;${i + 1}`)
      const list = Buffer.from(['Name;Email;Votes', ...lines].join('\n'))
      const brought = await previewList(browser, { election, list })
      const seen = /name="seen" value="(\w+)"/.exec(brought.text)?.[1] ?? ''
      await browser.send('voters', { election, does: 'take', seen })
      const page = await browser.send('language', { language: 'de', place: `publish?election=${election}` })
      assert.match(page.text, /80 verschiedene Stimmenzahlen/)
    }))

  it('says in German that a server has an invalid entry', () =>
    atADesk(async ({ browser, chain }) => {
      const election = await aDraftAtTheDesk(browser, { access: 'log-in' })
      const place = { network: toHex(chain.networkId), election }
      await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
      await bringVoters(browser, election)
      const evidence = await someEvidence(place, ['ada', 'stranger'], Date.now() - 3_600_000)
      await browser.send('enrolment', { election, does: 'bring', evidence })
      const page = await browser.send('language', { language: 'de', place: `enrolment?election=${election}` })
      assert.match(page.text, /registrar 1<\/bdi>: Einige Einträge.*<details>.*one entry does not count/s)
    }))

  it('can have several groups, each with its own exchange, list and desks', () =>
    atADesk(async ({ browser, chain }) => {
      const groups = { access: 'hidden', lists: 'several', groups: 'North\nSouth' }
      const election = await aDraftAtTheDesk(browser, groups)
      assertShows(
        await browser.open(`publish?election=${election}`),
        officeTexts.publication.enrolment.exchange(),
      )
      const page = await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
      const links = [...page.text.matchAll(/href="election\?election=(\w{30})"/g)].map(([, uuid]) => uuid!)
      assert.equal(links.length, 2)
      // Two elections, each with an exchange and its reserve.
      assert.equal(elections(chain.state).length, 6)
      const list = (await browser.open('elections')).text
      assert.doesNotMatch(list, /exchange of credentials/)
      const weighted = Buffer.from('Name;Votes\nAda;1\nBen;5\n')
      const brought = await previewList(browser, { election: links[0]!, list: weighted })
      assertShows(brought, texts.enrolment.noExchange({ votes: 5 }))
      for (const uuid of links) {
        assertShows(await browser.open(`election?election=${uuid}`), [
          texts.elections.next,
          texts.elections.tasks.voters,
        ])
        assertShows(await browser.open(`enrolment?election=${uuid}`), texts.elections.tasks.enrolment)
      }
    }))

  it('plans the exchanges from the list: one for each number of votes, and all in reserve', () =>
    atADesk(async ({ browser, chain }) => {
      const election = await aDraftAtTheDesk(browser, { access: 'hidden' })
      const rows = Array.from({ length: 60 }, (_, i) => `Voter ${i};${i < 30 ? 5 : 1}`)
      const list = Buffer.from(`Name;Votes\n${rows.join('\n')}\n`)
      const page = await previewList(browser, { election, list })
      const seen = /name="seen" value="(\w+)"/.exec(page.text)?.[1] ?? ''
      await browser.send('voters', { election, does: 'take', seen })
      await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
      const exchanges = elections(chain.state).flatMap(({ draft }) => exchangeIn(draft.questions) ?? [])
      assert.deepEqual(
        exchanges.map(({ weight, group, groups, isReserve }) => [weight, group, groups, isReserve]),
        [false, true].flatMap((isReserve) => [
          [1n, 0, 1, isReserve],
          [5n, 0, 1, isReserve],
        ]),
      )
      const tasks = await browser.open(`election?election=${election}`)
      assertShows(tasks, texts.elections.tasks.enrolment)
    }))

  it('shows who has enrolled and who is missing, and signs the list only with files from after the end', () =>
    atADesk(async ({ browser, chain }) => {
      const election = await aDraftAtTheDesk(browser, { access: 'log-in', leastBallots: '2' })
      const place = { network: toHex(chain.networkId), election }
      await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
      await bringVoters(browser, election)
      const tasks = await browser.open(`election?election=${election}`)
      assertShows(tasks, texts.elections.tasks.enrolment)
      assertLacks(tasks, texts.elections.tasks.codes, texts.elections.tasks.letters)
      const bring = async (people: readonly string[], closesAt: number, registrar?: string) =>
        browser.send('enrolment', {
          election,
          does: 'bring',
          evidence: await someEvidence(place, people, closesAt, registrar),
        })
      const early = await bring(['ada'], Date.now() + 3_600_000)
      assertShows(early, officeTexts.roll.enrolled({ enrolled: 1, eligible: 3 }), texts.enrolment.until())
      assertShows(early, texts.enrolment.reminder())
      assertLacks(early, texts.enrolment.review)
      const missing = await browser.open(`missing?election=${election}`)
      assertShows(missing, 'Ben', 'Cy')
      assertLacks(missing, 'Ada')
      const over = await bring(['ada', 'ben'], Date.now() - 3_600_000)
      assertShows(over, officeTexts.roll.enrolled({ enrolled: 2, eligible: 3 }), texts.enrolment.review)
      await browser.send('lock', {})
      const wrong = await browser.send('enrolment', {
        election,
        does: 'sign',
        complete: 'yes',
        passphrase: 'wrong',
      })
      assertShows(wrong, texts.errors['passphrase-wrong'])
      const done = await browser.send('enrolment', {
        election,
        does: 'sign',
        complete: 'yes',
        passphrase: PASSPHRASE,
      })
      assertShows(done, texts.compare.done)
      const [roll] = recordOf(chain, election).rolls
      assert.equal(roll?.signers.length, 1)
      const body = { kind: 'rollSignature', uuid: election, rollHash: roll.hash } as const
      const registrar = keyOf('registrar 2')
      extend(chain, [signed(chain.networkId, { ...body, registrar }, 'registrar 2')])
      assert.equal(recordOf(chain, election).roll?.voters, 2)
    }))

  it('goes on with the exchange in reserve if the first one was abandoned', () =>
    atADesk(async ({ browser, chain }) => {
      const election = await aDraftAtTheDesk(browser, { access: 'hidden', leastBallots: '2' })
      await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
      await bringVoters(browser, election)
      const drafts = elections(chain.state).map(({ draft }) => draft)
      for (const draft of drafts) extend(chain, aPreparation(chain.networkId, draft, aRoll(1)).keys)
      const exchanges = drafts.filter(({ questions }) => exchangeIn(questions) !== undefined)
      const json = exchanges.map(
        ({ uuid }) => preparedElection(recordOf(chain, uuid), electionCeremony(chain.state, uuid)!)!.json,
      )
      // Nobody signs the list of the first one in time.
      const [first, reserve] = exchanges
      extend(chain, [], first!.opensAt)
      assert.equal(recordOf(chain, first!.uuid).phase, 'abandoned')
      const place = { network: toHex(chain.networkId), election }
      const evidence = await someEvidence(place, ['ada', 'ben'], Date.now() - 3_600_000, 'registrar 1', json)
      const brought = await browser.send('enrolment', { election, does: 'bring', evidence })
      assertShows(brought, officeTexts.roll.enrolled({ enrolled: 2, eligible: 3 }), texts.enrolment.review)
      const done = await browser.send('enrolment', {
        election,
        does: 'sign',
        complete: 'yes',
        passphrase: PASSPHRASE,
      })
      assertShows(done, texts.compare.done)
      assert.equal(recordOf(chain, reserve!.uuid).rolls[0]?.signers.length, 1)
    }))

  it('refuses the file of another election, and one that was altered', () =>
    atADesk(async ({ browser, chain }) => {
      const election = await aDraftAtTheDesk(browser, { access: 'log-in', leastBallots: '2' })
      await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
      await bringVoters(browser, election)
      const place = { network: toHex(chain.networkId), election }
      const closesAt = Date.now() - 3_600_000
      const other = await someEvidence({ ...place, election: 'aaaaaaaaaaaaaa' }, ['ada'], closesAt)
      const good = Buffer.from(await someEvidence(place, ['ada'], closesAt)).toString()
      const altered = Buffer.from(good.replace('The bridge', 'The canal'))
      for (const evidence of [other, altered, Buffer.from('nonsense')]) {
        const page = await browser.send('enrolment', { election, does: 'bring', evidence })
        assertShows(page, texts.failedAt(), 'evidence-invalid')
        assertLacks(page, officeTexts.roll.enrolled(), officeTexts.choice.few())
      }
      const bring = (evidence: Uint8Array) => browser.send('enrolment', { election, does: 'bring', evidence })
      assertShows(await bring(Buffer.from(good)), officeTexts.roll.enrolled({ enrolled: 1, eligible: 3 }))
      const later = await someEvidence(place, ['ben'], closesAt + 1000, 'registrar 2')
      assertShows(await bring(later), texts.enrolment.termsDiffer)
      const fitting = await someEvidence(place, ['ben'], closesAt, 'registrar 2')
      assertLacks(await bring(fitting), texts.enrolment.termsDiffer)
    }))
})

/** The tasks in one line each. */
function linesOf(
  chain: TestChain,
  files: Partial<DeskFiles> = {},
  exchanges: readonly ElectionDraft[] = [anExchangeDraft(0)],
): readonly string[] {
  const read = (uuid: string) => ({
    record: recordOf(chain, uuid),
    ceremony: electionCeremony(chain.state, uuid)!,
  })
  const snapshot: ElectionSnapshot = {
    now: chain.state.head.time,
    ...singleMember(read(ENROLLED.uuid)),
    exchanges: exchanges.map(({ uuid }) => memberOf(read(uuid))),
    files: { hasDraft: true, isDraftComplete: true, isPrinted: false, voters: 3, ...files },
    registrar: keyOf('registrar 1'),
    nameOf: (key) =>
      [1, 2, 3].map((i) => `registrar ${i}`).find((name) => toHex(keyOf(name)) === toHex(key))!,
  }
  const about = ({ obstacle, awaited }: ClerkTask): string =>
    obstacle ?? (awaited && [awaited.needed, ...awaited.names].join(' ')) ?? ''
  return tasksOf(snapshot)
    .filter(({ part }) => part === 'before')
    .map((task) => `${task.id}: ${task.state} ${about(task)}`.trim())
}

describe('the tasks of an election with an exchange', () => {
  it('lead from the enrolled voters over the exchange to the list of the election', () => {
    const draft = anExchangeDraft(0)
    const chain = aChainWithExchanges([draft])
    const before = ['draft: done', 'publish: done', 'voters: done']
    assert.deepEqual(linesOf(chain), [
      ...before,
      'enrolment: todo',
      'exchange: blocked not-enrolled',
      'exchanged: blocked not-exchanged',
      'key: done',
    ])
    const { chunks, signatures } = aPreparation(chain.networkId, draft, aRoll(3))
    extend(chain, [...chunks, signatures[0]!])
    assert.equal(linesOf(chain)[3], 'enrolment: awaited 1 registrar 2 registrar 3')
    extend(chain, [signatures[1]!])
    assert.deepEqual(linesOf(chain).slice(3, 6), [
      'enrolment: done',
      'exchange: awaited 0',
      'exchanged: blocked not-exchanged',
    ])
  })

  it('do not wait for an exchange for which nobody has enrolled', () => {
    const drafts = [anExchangeDraft(0), anExchangeDraft(1, { weight: 5n })]
    const chain = aChainWithExchanges(drafts)
    const { chunks, signatures } = aPreparation(chain.networkId, drafts[0]!, aRoll(3))
    extend(chain, [...chunks, ...signatures])
    const [, other] = drafts
    const tasks = (files: Partial<DeskFiles>): readonly string[] => linesOf(chain, files, drafts).slice(3, 5)
    assert.deepEqual(tasks({}), ['enrolment: todo', 'exchange: blocked not-enrolled'])
    const exchangesWithVoters = [drafts[0]!.uuid]
    assert.deepEqual(tasks({ exchangesWithVoters }), ['enrolment: done', 'exchange: awaited 0'])
    extend(chain, [], other!.opensAt)
    assert.equal(recordOf(chain, other!.uuid).phase, 'abandoned')
    assert.deepEqual(tasks({ exchangesWithVoters }), ['enrolment: done', 'exchange: awaited 0'])
    const all = { exchangesWithVoters: drafts.map(({ uuid }) => uuid) }
    assert.deepEqual(tasks(all), ['enrolment: done', 'exchange: awaited 0'])
  })

  it('wait for the reserve of a group whose only voter has no other ticket', () => {
    const drafts = [anExchangeDraft(0), anExchangeDraft(1, { isReserve: true })]
    const chain = aChainWithExchanges(drafts)
    const { chunks, signatures } = aPreparation(chain.networkId, drafts[1]!, aRoll(1))
    extend(chain, [...chunks, ...signatures])
    const lines = linesOf(chain, { exchangesWithVoters: [drafts[1]!.uuid] }, drafts)
    assert.deepEqual(lines.slice(3, 5), ['enrolment: done', 'exchange: awaited 0'])
  })

  it('do not pass over a group whose voters have no ticket for its abandoned reserve', () => {
    const drafts = [
      anExchangeDraft(0),
      anExchangeDraft(1, { weight: 5n }),
      anExchangeDraft(2, { weight: 5n, isReserve: true }),
    ]
    const chain = aChainWithExchanges(drafts)
    const { chunks, signatures } = aPreparation(chain.networkId, drafts[0]!, aRoll(3))
    extend(chain, [...chunks, ...signatures])
    extend(chain, [], drafts[2]!.opensAt)
    const exchangesWithVoters = [drafts[0]!.uuid, drafts[1]!.uuid]
    const exchanges = drafts.map(({ uuid }) =>
      memberOf({
        record: recordOf(chain, uuid),
        ceremony: electionCeremony(chain.state, uuid)!,
      }),
    )
    const held = heldExchanges({ exchanges, files: { exchangesWithVoters } } as unknown as ElectionSnapshot)
    assert.deepEqual(
      held.map(({ record }) => record.draft.uuid),
      [drafts[0]!.uuid, drafts[2]!.uuid],
    )
  })
})
