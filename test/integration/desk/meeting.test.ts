import { strict as assert } from 'node:assert'
import { readFileSync, renameSync } from 'node:fs'
import type { DeskPageRequest } from '../../../apps/desk/pages/page.ts'
import { electionSection } from '../../../apps/desk/pages/practice/overview.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { encryptHandover, openHandover } from '../../../apps/office/acts/handover.ts'
import {
  idOf,
  isChange,
  pendingIn,
  requestId,
  waitingActs,
} from '../../../apps/office/network/queries/request-status.ts'
import { memberFor } from '../../../client/group/member.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import { privateKeyOf } from '../../support/basics/parties.ts'
import { atADesk, type DeskBrowser, type DeskReply, PASSPHRASE } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, formFields } from '../../support/desk/desk-drafts.ts'
import { assertLacks, assertShows, including, type Shown, shows } from '../../support/desk/shows.ts'
import { officeTexts, resultTexts, ruleTexts, texts, verdictTexts } from '../../support/desk/texts.ts'
import { aRequest, aSignature } from '../../support/ledger/changes.ts'
import { extend, recordOf, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { inAMeeting, type TestMeeting } from '../../support/office/meeting.ts'
import { until } from '../../support/processes/processes.ts'

interface Scene extends TestMeeting {
  readonly browser: DeskBrowser
  readonly chain: TestChain
  press(does: string, more?: Readonly<Record<string, string | Uint8Array>>): Promise<DeskReply>
  /** Waits until the meeting's page shows these parts, and returns the page. */
  sees(...parts: readonly Shown[]): Promise<string>
}

/** Returns the fields of the form with this button. */
function fieldsFor(page: string, does: string): Record<string, string> {
  return formFields(page.match(/<form .*?<\/form>/gs)?.find((form) => form.includes(`value="${does}"`)) ?? '')
}

/** The desk has the keys of the administrator and of the second registrar. */
function atAMeeting(use: (scene: Scene) => Promise<void>): () => Promise<void> {
  const sceneOf = (browser: DeskBrowser, chain: TestChain, meeting: TestMeeting): Scene => ({
    ...meeting,
    browser,
    chain,
    press: async (does, more) => {
      const shown = fieldsFor((await browser.open(`meeting?election=${meeting.roster}`)).text, does)
      return browser.send('meeting', {
        election: meeting.roster,
        number: '1',
        plan: '',
        ...shown,
        does,
        ...more,
      })
    },
    sees: (...parts) =>
      until(`the desk shows ${JSON.stringify(parts)}`, async () => {
        const { text } = await browser.open(`meeting?election=${meeting.roster}`)
        return shows(text, ...parts) && !shows(text, texts.working) ? text : undefined
      }),
  })
  const options = { registrar: 'registrar 2' }
  return () =>
    atADesk(
      ({ browser, chain }) => inAMeeting(chain, (meeting) => use(sceneOf(browser, chain, meeting))),
      options,
    )
}

async function takeSeat({ press, motions }: Scene): Promise<void> {
  await press('unlock', { passphrase: PASSPHRASE })
  await press('bring', { motions: readFileSync(motions) })
}

describe('a meeting at the desk', () => {
  it('is published once, after its mistakes are corrected', () =>
    atADesk(async ({ browser, chain }) => {
      extend(chain, [], Date.now())
      const empty = formFields((await browser.open('new-meeting')).text)
      assertShows(
        await browser.send('new-meeting', { ...empty, leastVoters: '2' }),
        texts.numberRange({ min: 3 }),
      )
      const day = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10)
      const times = { 'opens-date': day, 'opens-time': '18:00', 'closes-date': day, 'closes-time': '23:00' }
      const fields = { ...empty, ...times, name: 'Club', spares: '0', passphrase: PASSPHRASE }
      await browser.send('new-meeting', fields)
      const { text } = await browser.send('new-meeting', fields)
      assertShows(text, [texts.elections.next, texts.elections.tasks.voters])
      assertLacks(text, texts.elections.obstacles['roll-not-accepted'])
      assert.equal(elections(chain.state).length, 1)
      assertShows(await browser.open('elections'), texts.elections.byHand)
    }))

  it(
    'has no number of voters in the overview of the practice, because only its motions take ballots',
    atAMeeting(async ({ chain, roster }) => {
      const visit = { texts: TEXTS, folder: { settings: { read: async () => ({ page: [] }) } } }
      const drawn = await electionSection(
        visit as unknown as DeskPageRequest,
        memberFor(recordOf(chain, roster)),
      )
      assertLacks(drawn, texts.practice.voted())
    }),
  )

  it(
    'takes a motion whose majority counts abstentions, but no quorum above the members',
    atAMeeting(async (scene) => {
      const { browser, roster, sees } = scene
      await takeSeat(scene)
      const empty = formFields((await browser.open(`motion?election=${roster}`)).text)
      const base = { 'majority-1-1-base': 'of valid votes', 'majority-1-1-abstentions': 'yes' }
      const share = { 'majority-1-1': 'typedMoreThan', 'majority-1-1-amount': '1/2' }
      const fields = { ...empty, ...share, ...base, question: 'Raise the dues?' }
      const quorum = { quorum: 'typedNumber', 'quorum-amount': '5' }
      const refused = await browser.send('motion', { ...fields, ...quorum })
      assertShows(refused, officeTexts.publish.highQuorum({ needs: 5, all: 4 }))
      const { status, text } = await browser.send('motion', fields)
      assert.notEqual(status, 422, /<main.*/s.exec(text)?.[0])
      await sees(ruleTexts.plus({ parts: ruleTexts.parts.abstentions }))
    }),
  )

  it(
    'ends together with a motion, unless that has opened since the first signature',
    atAMeeting(async ({ id, roster, browser, press, sees, word, act, run, path, record }) => {
      const end = (reason: string) =>
        run('meeting', 'end', id, '--reason', reason, '--key', path('registrar 1.key'), '--yes')
      await word('Raise the dues?')
      await end('Early')
      for (const registrar of [1, 2, 1] as const) await act(registrar, 'open', 1)
      assertLacks(await browser.open('elections'), texts.elections.groups.coming)
      assertLacks(await browser.open(`election?election=${id}`), texts.elections.unknown)
      const request = idOf(waitingActs([record(0)])[0]!)
      const late = await run('change', 'sign', id, request, '--key', path('registrar 2.key'), '--yes')
      assertShows(late.stderr, 'change-invalid', 'Raise the dues')

      for (const registrar of [1, 2] as const) await act(registrar, 'cancel', 1, '--reason', 'Fire')
      await word('Sell the boat?')
      const asked = await end('Fire')
      assert.equal(asked.exitCode, 0, asked.stderr)
      await sees([texts.plans.requests, officeTexts.request.acts.end])
      await press('unlock', { passphrase: PASSPHRASE })
      const preview = await browser.send('change', { election: roster, act: 'end', reason: 'Fire' })
      assertShows(preview, texts.plans.appliesTo, 'Sell the boat')
      const { text } = await browser.sign(preview, '')
      assert.ok(record(0).course?.cancelledAt && record(2).course?.cancelledAt, /<main.*/s.exec(text)![0])
      await until(
        'the members are to be told',
        async () => /Tell the voters/.exec((await browser.open(`election?election=${roster}`)).text)?.[0],
      )
    }),
  )

  it(
    'shows the wording, and signs only with the right file and an unlocked key',
    atAMeeting(async (scene) => {
      const { press, sees, word, act, record, vote, count } = scene
      await word('Raise the <b>dues</b>?', '--quorum', 'at least 3 voters')
      await act(1, 'sign', 1)
      assertShows(
        await scene.browser.open('elections'),
        texts.elections.states.todo,
        texts.elections.tasks.meeting,
      )
      assertShows(await press('bring', { motions: Buffer.from('[]') }), officeTexts.register.motionsFile())
      assert.equal((await press('unlock', { passphrase: 'wrong' })).status, 422)
      await takeSeat(scene)
      const shown = fieldsFor(await sees('value="sign"'), 'sign')
      await press('lock')
      await press('sign', shown)
      await sees(texts.meeting.unlock)
      assert.equal(record(1).roll, undefined)
      await takeSeat(scene)
      await sees('Raise the &lt;b')
      await press('open')
      await sees(officeTexts.motion.asks.open({ names: including('registrar 2') }), texts.meeting.waits)
      await act(1, 'open', 1)
      assertLacks(
        await sees(
          resultTexts.hall.voted({ voted: 0, all: 4 }),
          texts.elections.quorum.missing({ missing: 3 }),
        ),
        'value="close"',
      )
      for (const member of [0, 1, 2]) vote(1, member)
      await act(1, 'close', 1)
      await sees(
        resultTexts.hall.voted({ voted: 3, all: 4 }),
        texts.elections.quorum.reached,
        officeTexts.motion.asks.close(),
        'value="close"',
      )
      await press('close')
      await sees(resultTexts.hall.stages.counting)
      count(1)
      await sees(verdictTexts.carried)
    }),
  )

  it(
    'removes a member from the open motion with the same signatures, and replaces no code during it',
    atAMeeting(async (scene) => {
      const { roster, word, act, run, path, motions, vote, record } = scene
      await word('Raise the dues?')
      for (const registrar of [1, 2, 1] as const) await act(registrar, 'open', 1)
      for (const member of [0, 1]) vote(1, member)
      const change = (kind: string, name: string, key: string, ...more: readonly string[]) =>
        run(
          'change',
          kind,
          roster,
          name,
          '--register',
          path('letters/register.csv'),
          '--key',
          path(key),
          '--reason',
          'Stolen',
          '--yes',
          '--json',
          ...more,
        )
      const errorOf = async (...args: Parameters<typeof change>) =>
        JSON.parse((await change(...args)).stdout).error?.code

      assert.equal(await errorOf('replace', 'Member 0', 'registrar 1.key'), 'motion-open')
      renameSync(motions, path('moved.json'))
      assert.equal(await errorOf('remove', 'Member 0', 'registrar 1.key'), 'motions-unfit')
      for (const key of ['registrar 1.key', 'registrar 2.key']) {
        const { exitCode, stderr } = await change('remove', 'Member 0', key, '--motions', path('moved.json'))
        assert.equal(exitCode, 0, stderr)
        assertLacks(stderr, officeTexts.consequences['code-stays-valid']())
      }
      assert.deepEqual([record(1).voted, vote(1, 0), vote(1, 2), vote(1, 3)], [1, false, true, true])
      assertLacks((await act(1, 'close', 1)).stderr, officeTexts.consequences['code-stays-valid']())
    }),
  )

  it(
    'closes a motion whose weights show a vote only after the clerk has accepted that',
    atAMeeting(async (scene) => {
      const { browser, press, sees, word, act, record, vote } = scene
      await word('Raise the dues?')
      for (const registrar of [1, 2, 1] as const) await act(registrar, 'open', 1)
      for (const member of [0, 1, 3]) vote(1, member)
      await act(1, 'close', 1, '--accept-disclosure', '--reason', 'Statutes')
      await takeSeat(scene)
      await sees(officeTexts.motion.asks.close(), 'value="close"')

      const fields = formFields((await press('close')).text)
      assert.equal((await browser.send('meeting', fields)).status, 422)
      assert.equal(record(1).course?.closesAt, undefined)
      await browser.send('meeting', { ...fields, disclosure: 'yes' })
      await until('the motion closes', async () => record(1).course?.closesAt)
    }),
  )

  it(
    'signs nothing without the hash of the plan, or after a code was replaced',
    atAMeeting(async (scene) => {
      const { press, sees, word, record, replaceCode } = scene
      await word('Treasurer')
      await takeSeat(scene)
      const stale = fieldsFor(await sees('value="sign"'), 'sign')
      await press('sign', { plan: '' })
      await sees(texts.signing.changed)
      replaceCode()
      await press('sign', stale)
      await sees(texts.signing.changed)
      assert.equal(record(1).rolls.length, 0)
    }),
  )

  it(
    'passes the rolls of all motions in one encrypted file, and unlocks only this meeting',
    atAMeeting(async ({ browser, chain, roster, motions, press, sees, record }) => {
      const { registrars } = record(0).draft
      const step = { networkId: chain.networkId, election: roster, step: 'motions', registrars }
      const maker = { publicKey: registrars[0]!, privateKey: privateKeyOf('registrar 1') }
      const parts = { 'motions.json': new Uint8Array(readFileSync(motions)) }
      await press('unlock', { passphrase: PASSPHRASE })
      await press('bring', { motions: encryptHandover(parts, step, maker) })
      assert.deepEqual(openHandover((await press('handover')).bytes, step, maker), parts)
      assertShows(await browser.open(`publish?election=${await aDraftAtTheDesk(browser)}`), 'type="password"')
      const end = () => browser.post('change', { election: roster, act: 'end', reason: 'Done' })
      assertLacks(await end(), 'type="password"')
      await browser.send('lock', {})
      assertShows(await end(), 'type="password"')
      await sees(texts.meeting.unlock)
    }),
  )

  it(
    "signs another registrar's reason only after showing it",
    atAMeeting(async (scene) => {
      const { chain, press, sees, word, act, record, vote } = scene
      const ask = (kind: 'open' | 'close'): void => {
        const request = aRequest(
          { kind },
          { reason: 'No debate', expiresAt: chain.state.head.time + 120_000 },
        )
        extend(chain, [aSignature(chain, record(1).draft.uuid, 1, request)])
      }
      await word('Raise the dues?')
      for (const registrar of [1, 2] as const) await act(registrar, 'sign', 1)
      await takeSeat(scene)
      const earlier = formFields((await sees('value="open"')).split('value="open"')[0]!)
      ask('open')
      await press('open', earlier)
      await until('the desk has signed', async () => record(1).changes?.acts[1] || undefined)
      assert.equal(record(1).phase, 'frozen')
      await press('open', formFields((await sees('No debate', 'value="open"')).split('value="open"')[0]!))
      await sees(resultTexts.hall.voted({ voted: 0, all: 4 }))
      for (const member of [0, 1, 2]) vote(1, member)
      ask('close')
      assertShows(
        (await act(2, 'close', 1, '--timeout', '1')).stderr,
        officeTexts.motion.asks.close({ names: including('registrar 1') }),
        'No debate',
      )
      assert.deepEqual(
        record(1).changes?.made.map(({ request }) => request.reason),
        ['No debate', 'No debate'],
      )
    }),
  )

  it(
    'opens a motion only on its own page, which checks the codes',
    atAMeeting(async ({ browser, roster, word, act, record, replaceCode }) => {
      await word('Treasurer')
      await act(2, 'sign', 1)
      await act(1, 'open', 1)
      replaceCode()
      const { draft } = record(1)
      const request = requestId(pendingIn(record(1)).filter(isChange)[0]!.request)
      const { page } = await browser.send('request', { election: draft.uuid, request, does: 'sign' })
      assert.equal(page, `meeting?election=${roster}`)
    }),
  )

  it(
    'notices a replaced code, rewords once, and lists the meeting without its motions',
    atAMeeting(async (scene) => {
      const { browser, chain, roster, sees, word, act, record, replaceCode } = scene
      await word('Treasurer')
      for (const registrar of [1, 2] as const) await act(registrar, 'sign', 1)
      await takeSeat(scene)
      replaceCode()
      assertLacks(await sees(officeTexts.motionError.outdated()), 'value="open"')
      const fields = {
        election: roster,
        number: '2',
        question: 'Treasurer',
        'places-1': '1',
        candidates: 'Ada',
      }
      assertShows(
        await browser.send('motion', { ...fields, candidates: 'Ada\nada' }),
        texts.meeting.fewCandidates,
      )
      await browser.send('motion', fields)
      await sees(officeTexts.motion.asks.cancel())
      await browser.send('motion', fields)
      await sees(texts.signing.changed)
      assert.equal(elections(chain.state).length, 3)
      await act(1, 'cancel', 1, '--reason', 'Reworded')
      await act(1, 'sign', 2)
      assert.deepEqual([record(1).phase, record(2).roll?.voters], ['abandoned', 4])
      extend(chain, [], record(0).draft.closesAt)
      await sees(resultTexts.hall.over)
      const { text } = await browser.open('elections')
      assertShows(text, 'Club')
      assertLacks(text, 'Treasurer', texts.elections.abandoned)
    }),
  )
})
