/** No front end signs figures that show a vote, unless its registrar accepts that by name. */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { agreedTotals } from '../../../core/ledger/index.ts'
import { anElection, EQUAL_WEIGHTS, range } from '../../support/client/secrecy-scenes.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { atADesk, type DeskReply, type DeskScene, PASSPHRASE } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { agreeOnTotals, paperTotals } from '../../support/desk/ending.ts'
import { signingForm } from '../../support/desk/signing-form.ts'
import { type FrontEnds, withFrontEnds, withReaders } from '../../support/doors/scene.ts'
import { agreeOn, decryptBy, RELEASE, requestedBy, strikeOff } from '../../support/ledger/endings.ts'
import { extend, recordOf } from '../../support/ledger/ledger-builders.ts'

const PAPER = { leastBallots: 3, reconcile: true } as const
const REASON = 'The statutes need every figure'
const ACCEPTED = `Disclosure accepted: ${REASON}`

/** One holder has 100 votes, and four other voters have one each. */
function aHoldersVote({ chain }: DeskScene): string {
  const weights = EQUAL_WEIGHTS.with(0, 100n)
  return anElection({ chain, weights, online: range(0, 5), provisions: { leastBallots: 3, paper: false } })
    .uuid
}

function waitingReasons({ chain }: DeskScene, uuid: string): readonly string[] {
  return (recordOf(chain, uuid).requests?.waiting ?? []).map(({ reason }) => reason)
}

/** States totals with the command, and returns the code of its refusal, or `signed`. */
async function stateTotals(
  { folder }: DeskScene,
  { sign }: FrontEnds,
  uuid: string,
  [yes, no]: readonly [number, number],
  ...more: readonly string[]
): Promise<string> {
  const file = join(dirname(folder), 'totals.json')
  writeFileSync(file, JSON.stringify({ ballots: yes + no, weight: yes + no, result: [[yes, no]] }))
  return codeOf(await sign('election', 'paper', uuid, file, '--yes', '--json', ...more))
}

function codeOf({ stdout }: { readonly stdout: string }): string {
  const answer = JSON.parse(stdout)
  return answer.ok ? 'signed' : answer.error.code
}

/** Sends the form of a signing page, with the clerk's entry for the disclosure. */
function signAtDesk({ browser }: FrontEnds, page: DeskReply, disclosure: string): Promise<DeskReply> {
  const form = signingForm(page.text)
  assert.ok(form, 'the page signs')
  return browser.post(form.action, { ...form.fields, disclosure, passphrase: PASSPHRASE })
}

/** Types totals at the desk, and returns their signing page. */
async function typeAtDesk(
  { browser }: FrontEnds,
  uuid: string,
  [yes, no]: readonly [number, number],
): Promise<DeskReply> {
  const { text } = await browser.open(`totals?election=${uuid}`)
  const names = [...text.matchAll(/<input type="text" id="([\w-]+)"/g)].map(([, name]) => name)
  const numbers = [yes + no, yes + no, yes, no]
  const typed = Object.fromEntries(names.map((name, i) => [name, `${numbers[i] ?? 0}`]))
  return browser.post('totals', { ...formFields(text), ...typed, does: 'type' })
}

/** Signs a waiting request at the desk, which refuses until its clerk has ticked the box. */
async function cosignAtDesk(ends: FrontEnds, page: DeskReply): Promise<void> {
  assert.ok(page.text.includes(ACCEPTED))
  assert.equal((await ends.browser.sign(page)).status, 422)
  await signAtDesk(ends, page, 'yes')
}

/** Counts the online ballots, and signs the declaration. Returns the code of a refusal. */
async function countAndDeclare({ chain }: DeskScene, { sign }: FrontEnds, uuid: string): Promise<string> {
  succeeded(await sign('election', 'release', uuid, '--yes'))
  const { waiting } = recordOf(chain, uuid).requests!
  assert.equal(waiting.at(-1)?.act.kind, 'release')
  agreeOn(chain, uuid, RELEASE, ['registrar 1', 'registrar 2'])
  extend(chain, [])
  decryptBy(chain, uuid)
  return codeOf(await sign('election', 'declare', uuid, '--yes', '--json'))
}

describe('the release of a count that shows a large holder', () => {
  it('is refused at every front end, whatever else the registrar accepts', () =>
    atADesk((desk) => {
      const uuid = aHoldersVote(desk)
      return withFrontEnds(desk, async ({ browser, sign, registrar }) => {
        for (const reason of [[], ['--reason', REASON], ['--reason', ACCEPTED]]) {
          assert.equal(
            codeOf(await sign('election', 'release', uuid, '--yes', '--json', ...reason)),
            'reveals-votes',
          )
        }
        assert.equal(
          codeOf(await sign('change', 'closing', uuid, '--now', '--yes', '--json')),
          'reveals-votes',
        )
        assert.equal(
          codeOf(await sign('election', 'release', uuid, '--yes', '--json', '--accept-disclosure')),
          'usage',
        )

        const plan = await registrar.planRelease(uuid)
        const accept = plan.problems.map(({ code }) => code)
        assert.deepEqual(accept, ['count-revealing'])
        await assert.rejects(plan.sign(), { code: 'reveals-votes' })
        await assert.rejects(plan.sign({ accept }), { code: 'reveals-votes' })

        assert.equal((await browser.sign(await browser.open(`release?election=${uuid}`))).status, 422)
        assert.deepEqual(waitingReasons(desk, uuid), [])
      })
    }))

  it('needs the acceptance of each registrar, and observers read its reason', () =>
    atADesk(async (desk) => {
      const uuid = aHoldersVote(desk)
      await withFrontEnds(desk, async (ends) => {
        const { browser, sign, registrar } = ends
        await signAtDesk(ends, await browser.open(`release?election=${uuid}`), REASON)
        assert.deepEqual(waitingReasons(desk, uuid), [ACCEPTED])

        const [{ request = '' } = {}] = await registrar.requests(uuid)
        assert.equal(codeOf(await sign('change', 'sign', uuid, request, '--yes', '--json')), 'reveals-votes')
        await assert.rejects((await registrar.planRelease(uuid)).sign(), { code: 'reveals-votes' })

        const plan = await registrar.planSignature(uuid, request, { acceptDisclosure: true })
        assert.equal((await plan.sign()).isMade, true)
        assert.equal((await plan.sign()).isMade, true)
      })
      await withReaders(desk, async ({ run }) =>
        assert.ok(succeeded(await run('records', uuid)).includes(ACCEPTED)),
      )
    }))

  it('can be asked for by a program, and completed at the desk', () =>
    atADesk((desk) => {
      const uuid = aHoldersVote(desk)
      return withFrontEnds(desk, async (ends) => {
        await (await ends.registrar.planRelease(uuid, { acceptDisclosure: true, reason: REASON })).sign()
        await cosignAtDesk(ends, await ends.browser.open(`release?election=${uuid}`))
        assert.ok(recordOf(desk.chain, uuid).ending?.release)
      })
    }))
})

describe('a box with one paper ballot', () => {
  it('is refused, and stays uncounted in a verdict that it cannot change', () =>
    atADesk(async (desk) => {
      const { chain } = desk
      const { uuid } = anElection({ chain, online: range(0, 5), struck: [5], provisions: PAPER })
      await withFrontEnds(desk, async (ends) => {
        assert.equal(await stateTotals(desk, ends, uuid, [0, 1]), 'reveals-votes')
        assert.equal(await stateTotals(desk, ends, uuid, [0, 0]), 'signed')
        await ends.browser.sign(await typeAtDesk(ends, uuid, [0, 0]))
        assert.equal(agreedTotals(recordOf(chain, uuid))?.ballots, 0)
        assert.equal(await countAndDeclare(desk, ends, uuid), 'signed')
      })
    }))

  it('is refused although another registrar has signed its totals without an acceptance', () =>
    atADesk((desk) => {
      const { chain } = desk
      const { uuid } = anElection({ chain, struck: range(0, 6), provisions: PAPER })
      agreeOnTotals(chain, uuid, 3, 2)
      extend(chain, [requestedBy(chain, 'registrar 1', uuid, { kind: 'totals', totals: paperTotals(3, 3) })])
      return withFrontEnds(desk, async (ends) =>
        assert.equal(await stateTotals(desk, ends, uuid, [3, 3]), 'reveals-votes'),
      )
    }))
})

describe('a late letter', () => {
  /** Returns an election whose totals of 1:4 lack the letter of a voter who is struck off since. */
  function withLateLetter({ chain }: DeskScene, onlineVoters: number): string {
    const { uuid } = anElection({
      chain,
      online: range(6, 6 + onlineVoters),
      struck: range(0, 5),
      provisions: PAPER,
    })
    agreeOnTotals(chain, uuid, 1, 4)
    strikeOff(chain, uuid, 5)
    return uuid
  }

  it('is not added to public totals, and the verdict stands if it cannot decide', () =>
    atADesk((desk) => {
      const uuid = withLateLetter(desk, 6)
      return withFrontEnds(desk, async (ends) => {
        assert.equal(await stateTotals(desk, ends, uuid, [1, 5]), 'reveals-votes')
        assert.equal(await countAndDeclare(desk, ends, uuid), 'signed')
        await ends.browser.post('totals', { election: uuid, does: 'restart' })
        assert.match((await typeAtDesk(ends, uuid, [1, 5])).text, /keep the earlier totals/)
      })
    }))

  it('withholds a verdict that it could decide, until both registrars accept its disclosure', () =>
    atADesk(async (desk) => {
      const uuid = withLateLetter(desk, 4)
      const counting = /count the missing paper ballots.*--accept-disclosure.*--accept-difference/s
      await withFrontEnds(desk, async (ends) => {
        assert.equal(await countAndDeclare(desk, ends, uuid), 'difference-open')
        assert.match((await ends.sign('election', 'declare', uuid, '--yes')).stderr, counting)
        const { text } = await ends.browser.open(`declare?election=${uuid}`)
        assert.match(text, /totals\?election=[^>]*>Count the missing ballots.*name="acceptance"/s)

        await ends.browser.post('totals', { election: uuid, does: 'restart' })
        const refusal = (await typeAtDesk(ends, uuid, [2, 4])).text
        assert.match(refusal, /Count them all, and accept the disclosure/)
        assert.doesNotMatch(refusal, /keep the earlier totals/)
      })
      await withReaders(desk, async ({ run }) =>
        assert.match(succeeded(await run('election', 'result', uuid)), counting),
      )
      await withFrontEnds(desk, async (ends) => {
        assert.equal(
          await stateTotals(desk, ends, uuid, [2, 4], '--accept-disclosure', '--reason', REASON),
          'signed',
        )
      })
      await withFrontEnds(desk, async (ends) => {
        await ends.browser.post('totals', { election: uuid, does: 'restart' })
        await cosignAtDesk(ends, await typeAtDesk(ends, uuid, [2, 4]))
        assert.equal(agreedTotals(recordOf(desk.chain, uuid))?.ballots, 6)
        assert.equal(codeOf(await ends.sign('election', 'declare', uuid, '--yes', '--json')), 'signed')
      })
      await withReaders(desk, async ({ run }) => {
        const records = succeeded(await run('records', uuid))
        for (const seat of [1, 2])
          assert.match(records, new RegExp(`registrar ${seat} .* stated the count of 6 paper.*${ACCEPTED}`))
      })
    }))
})
