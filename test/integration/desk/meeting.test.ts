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
import { aRequest, aSignature } from '../../support/ledger/changes.ts'
import { extend, recordOf, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { inAMeeting, type TestMeeting } from '../../support/office/meeting.ts'
import { until } from '../../support/processes/processes.ts'

interface Scene extends TestMeeting {
  readonly browser: DeskBrowser
  readonly chain: TestChain
  press(does: string, more?: Readonly<Record<string, string | Uint8Array>>): Promise<DeskReply>
  /** Waits until the meeting's page shows a text, and returns the page. */
  sees(text: RegExp): Promise<string>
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
    sees: (pattern) =>
      until(`the desk shows ${pattern}`, async () => {
        const { text } = await browser.open(`meeting?election=${meeting.roster}`)
        return pattern.test(text) && !text.includes('One moment') ? text : undefined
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
      assert.match(
        (await browser.send('new-meeting', { ...empty, leastVoters: '2' })).text,
        /a number from 3/,
      )
      const day = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10)
      const times = { 'opens-date': day, 'opens-time': '18:00', 'closes-date': day, 'closes-time': '23:00' }
      const fields = { ...empty, ...times, name: 'Club', spares: '0', passphrase: PASSPHRASE }
      await browser.send('new-meeting', fields)
      const { text } = await browser.send('new-meeting', fields)
      assert.match(text, /Next: Import the list of voters/)
      assert.doesNotMatch(text, /The other registrars must sign/)
      assert.equal(elections(chain.state).length, 1)
      assert.match((await browser.open('elections')).text, /only when the registrars open it/)
    }))

  it(
    'has no number of voters in the overview of the practice, because only its motions take ballots',
    atAMeeting(async ({ chain, roster }) => {
      const visit = { texts: TEXTS, folder: { settings: { read: async () => ({ page: [] }) } } }
      const drawn = await electionSection(
        visit as unknown as DeskPageRequest,
        memberFor(recordOf(chain, roster)),
      )
      assert.doesNotMatch(drawn.text, /People who have voted/)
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
      assert.match(refused.text, /The quorum is 5, but all voters together reach only 4/)
      const { status, text } = await browser.send('motion', fields)
      assert.notEqual(status, 422, /<main.*/s.exec(text)?.[0])
      await sees(/also counting abstentions/)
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
      assert.doesNotMatch((await browser.open('elections')).text, /In preparation/)
      assert.doesNotMatch((await browser.open(`election?election=${id}`)).text, /Election not found/)
      const request = idOf(waitingActs([record(0)])[0]!)
      const late = await run('change', 'sign', id, request, '--key', path('registrar 2.key'), '--yes')
      assert.match(late.stderr, /change-invalid: .*Raise the dues.* is open/)

      for (const registrar of [1, 2] as const) await act(registrar, 'cancel', 1, '--reason', 'Fire')
      await word('Sell the boat?')
      const asked = await end('Fire')
      assert.equal(asked.exitCode, 0, asked.stderr)
      await sees(/not yet in force: <a [^>]*>End the meeting/)
      await press('unlock', { passphrase: PASSPHRASE })
      const preview = await browser.send('change', { election: roster, act: 'end', reason: 'Fire' })
      assert.match(preview.text, /Applies to.*Sell the boat/s)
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
      assert.match((await scene.browser.open('elections')).text, /To do.*Hold the meeting: /)
      assert.match((await press('bring', { motions: Buffer.from('[]') })).text, /not the sealed file/)
      assert.equal((await press('unlock', { passphrase: 'wrong' })).status, 422)
      await takeSeat(scene)
      const shown = fieldsFor(await sees(/value="sign"/), 'sign')
      await press('lock')
      await press('sign', shown)
      await sees(/Unlock for this meeting/)
      assert.equal(record(1).roll, undefined)
      await takeSeat(scene)
      await sees(/Raise the &#60;b|Raise the &lt;b/)
      await press('open')
      await sees(/For opening the vote: (?:<[^>]*>)*registrar 2.*You have signed/s)
      await act(1, 'open', 1)
      assert.doesNotMatch(await sees(/0 of 4 have voted.*Quorum: 3\. Still needed: 3\./s), /value="close"/)
      for (const member of [0, 1, 2]) vote(1, member)
      await act(1, 'close', 1)
      await sees(/3 of 4 have voted.*It is reached.*For closing.*value="close"/s)
      await press('close')
      await sees(/being counted/)
      count(1)
      await sees(/The motion is carried/)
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
        assert.doesNotMatch(stderr, /stays valid/)
      }
      assert.deepEqual([record(1).voted, vote(1, 0), vote(1, 2), vote(1, 3)], [1, false, true, true])
      assert.doesNotMatch((await act(1, 'close', 1)).stderr, /stays valid/)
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
      await sees(/For closing.*value="close"/s)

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
      const stale = fieldsFor(await sees(/value="sign"/), 'sign')
      await press('sign', { plan: '' })
      await sees(/Nothing was signed/)
      replaceCode()
      await press('sign', stale)
      await sees(/Nothing was signed/)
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
      assert.match(
        (await browser.open(`publish?election=${await aDraftAtTheDesk(browser)}`)).text,
        /type="password"/,
      )
      const end = () => browser.post('change', { election: roster, act: 'end', reason: 'Done' })
      assert.doesNotMatch((await end()).text, /type="password"/)
      await browser.send('lock', {})
      assert.match((await end()).text, /type="password"/)
      await sees(/Unlock for this meeting/)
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
      const earlier = formFields((await sees(/value="open"/)).split('value="open"')[0]!)
      ask('open')
      await press('open', earlier)
      await until('the desk has signed', async () => record(1).changes?.acts[1] || undefined)
      assert.equal(record(1).phase, 'frozen')
      await press('open', formFields((await sees(/No debate.*value="open"/s)).split('value="open"')[0]!))
      await sees(/0 of 4 have voted/)
      for (const member of [0, 1, 2]) vote(1, member)
      ask('close')
      assert.match(
        (await act(2, 'close', 1, '--timeout', '1')).stderr,
        /closing the vote: registrar 1 .*No debate/,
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
      assert.doesNotMatch(await sees(/A replaced code may still vote/), /value="open"/)
      const fields = {
        election: roster,
        number: '2',
        question: 'Treasurer',
        'places-1': '1',
        candidates: 'Ada',
      }
      assert.match(
        (await browser.send('motion', { ...fields, candidates: 'Ada\nada' })).text,
        /no name twice/,
      )
      await browser.send('motion', fields)
      await sees(/For cancelling the motion/)
      await browser.send('motion', fields)
      await sees(/Nothing was signed/)
      assert.equal(elections(chain.state).length, 3)
      await act(1, 'cancel', 1, '--reason', 'Reworded')
      await act(1, 'sign', 2)
      assert.deepEqual([record(1).phase, record(2).roll?.voters], ['abandoned', 4])
      extend(chain, [], record(0).draft.closesAt)
      await sees(/The meeting is over/)
      const { text } = await browser.open('elections')
      assert.match(text, /Club/)
      assert.doesNotMatch(text, /Treasurer|bandoned/)
    }),
  )
})
