/** No front end publishes a subtotal of under ten voters, unless its registrar accepts that by name. */

import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { agreedTotals } from '../../../core/ledger/paper/paper-totals.ts'
import { anElection, EQUAL_WEIGHTS, ones, range } from '../../support/client/secrecy-scenes.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { atADesk, type DeskReply, type DeskScene, PASSPHRASE } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { agreeOnTotals } from '../../support/desk/ending.ts'
import { signingForm } from '../../support/desk/signing-form.ts'
import { assertLacks, assertShows } from '../../support/doors/outcomes.ts'
import { type FrontEnds, withFrontEnds, withReaders } from '../../support/doors/scene.ts'
import { decryptBy, releaseAndCount, strikeOff } from '../../support/ledger/endings.ts'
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

async function declare({ sign }: FrontEnds, uuid: string, ...more: readonly string[]): Promise<string> {
  return codeOf(await sign('election', 'declare', uuid, '--yes', '--json', ...more))
}

const ACCEPTING = ['--accept-disclosure', '--reason', REASON]

describe('the release of a count that shows a large holder', () => {
  it('seals the ballots at every front end, and takes no acceptance by its reason alone', () =>
    atADesk((desk) => {
      const uuid = aHoldersVote(desk)
      return withFrontEnds(desk, async ({ browser, sign, registrar, warnings }) => {
        const release = async (...more: string[]) =>
          codeOf(await sign('election', 'release', uuid, '--yes', '--json', ...more))
        assert.equal(await release('--reason', ACCEPTED), 'reveals-votes')
        assert.equal(await release('--accept-disclosure'), 'usage')

        await browser.sign(await browser.open(`release?election=${uuid}`))
        assert.equal((await (await registrar.planRelease(uuid)).sign()).isMade, true)
        assertShows(warnings.join(), '5 ballots')
        extend(desk.chain, [])
        assert.equal(recordOf(desk.chain, uuid).reconciliation?.sealed?.ballots, 5)
      })
    }))

  it('needs the acceptance of each registrar to count them, and observers read its reason', () =>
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
      extend(desk.chain, [])
      decryptBy(desk.chain, uuid)
      assert.deepEqual(recordOf(desk.chain, uuid).result, [[104n, 0n]])
      await withReaders(desk, async ({ run }) =>
        assert.ok(succeeded(await run('records', uuid)).includes(ACCEPTED)),
      )
    }))
})

describe('three online ballots beside a box of twenty', () => {
  function counted({ chain }: DeskScene, yes: number, no: number): string {
    const scene = { chain, weights: ones(23), online: range(20, 23), struck: range(0, 20), provisions: PAPER }
    const { uuid } = anElection(scene)
    agreeOnTotals(chain, uuid, yes, no)
    releaseAndCount(chain, uuid)
    return uuid
  }

  it('stay sealed in a verdict that they cannot change', () =>
    atADesk(async (desk) => {
      const uuid = counted(desk, 15, 5)
      await withFrontEnds(desk, async (ends) => assert.equal(await declare(ends, uuid), 'signed'))
      await withReaders(desk, async ({ voter }) => {
        assert.deepEqual((await voter.election(uuid)).result, [[0, 0]])
        assert.equal((await voter.decision(uuid)).uncertain?.sealed, 3)
      })
    }))

  it('must be opened if they could decide, which the desk begins and a command completes', () =>
    atADesk(async (desk) => {
      const uuid = counted(desk, 9, 11)
      await withFrontEnds(desk, async (ends) => {
        assert.equal(await declare(ends, uuid, '--accept-difference', '--reason', REASON), 'difference-open')
        const { text } = await ends.browser.open(`declare?election=${uuid}`)
        assertLacks(text, 'name="acceptance"')

        const [, link = ''] = /href="([^"]*open=yes[^"]*)"/.exec(text) ?? []
        const page = await ends.browser.open(link.replaceAll('&amp;', '&'))
        assertLacks(page.text, say.signing.finalNow)
        assert.equal((await ends.browser.sign(page)).status, 422)
        await signAtDesk(ends, page, REASON)
        assert.equal(recordOf(desk.chain, uuid).phase, 'tallied')
        succeeded(await ends.sign('election', 'release', uuid, '--yes', '--accept-disclosure'))
        decryptBy(desk.chain, uuid)
        assert.deepEqual(recordOf(desk.chain, uuid).result, [[3n, 0n]])
        assert.equal(await declare(ends, uuid), 'signed')
      })
    }))

  it('can be opened by a program, and at the desk', () =>
    atADesk((desk) => {
      const uuid = counted(desk, 9, 11)
      return withFrontEnds(desk, async (ends) => {
        assert.deepEqual((await ends.registrar.planRelease(uuid)).requests, [])
        const plan = await ends.registrar.planRelease(uuid, { acceptDisclosure: true, reason: REASON })
        assert.equal((await plan.sign()).isMade, false)
        await cosignAtDesk(ends, await ends.browser.open(`release?election=${uuid}`))
        assert.equal(recordOf(desk.chain, uuid).phase, 'decrypting')
        assert.equal((await plan.sign()).isMade, true)
      })
    }))
})

describe('paper totals', () => {
  /** Ten voters have said Yes online. Of the voters from 10 on, so many are struck off. */
  function aBox({ chain }: DeskScene, strikes: number): string {
    const scene = { chain, weights: ones(35), online: range(0, 10), struck: range(10, 10 + strikes) }
    return anElection({ ...scene, provisions: PAPER }).uuid
  }

  /** Both registrars state these totals: one by command, and one at the desk. */
  async function agree(desk: DeskScene, ends: FrontEnds, uuid: string, votes: readonly [number, number]) {
    assert.equal(await stateTotals(desk, ends, uuid, votes), 'signed')
    await ends.browser.post('totals', { election: uuid, does: 'restart' })
    await ends.browser.sign(await typeAtDesk(ends, uuid, votes))
    const { counts, sealed } = agreedTotals(recordOf(desk.chain, uuid))!
    return [...counts[0]!.map(Number), sealed?.ballots ?? 0]
  }

  it('are corrected after swapped columns, although one voter took the ballot home', () =>
    atADesk((desk) => {
      const uuid = aBox(desk, 21)
      agreeOnTotals(desk.chain, uuid, 18, 2)
      return withFrontEnds(desk, async (ends) =>
        assert.deepEqual(await agree(desk, ends, uuid, [2, 18]), [2, 18, 0]),
      )
    }))

  it('leave a box of one sealed, and the result says so', () =>
    atADesk(async (desk) => {
      const uuid = aBox(desk, 1)
      await withFrontEnds(desk, async (ends) => {
        assert.deepEqual(await agree(desk, ends, uuid, [0, 1]), [0, 0, 1])
        if (recordOf(desk.chain, uuid).ending?.release === undefined) releaseAndCount(desk.chain, uuid)
        assert.equal(await declare(ends, uuid), 'signed')
      })
      await withReaders(desk, async ({ voter }) => {
        const { uncertain } = await voter.decision(uuid)
        assert.deepEqual([uncertain?.sealedPaper, uncertain?.missing], [1, 0])
      })
    }))

  it('withhold a verdict that a late letter could decide, until the registrars open it', () =>
    atADesk(async (desk) => {
      const uuid = aBox(desk, 12)
      agreeOnTotals(desk.chain, uuid, 1, 11)
      releaseAndCount(desk.chain, uuid)
      await withFrontEnds(desk, async (ends) => {
        assert.deepEqual(await agree(desk, ends, uuid, [1, 12]), [1, 11, 1])
        const { stderr } = await ends.sign('election', 'declare', uuid, '--yes')
        assertShows(stderr, 'election release', '--accept-disclosure')

        succeeded(await ends.sign('election', 'release', uuid, '--yes', ...ACCEPTING))
        await cosignAtDesk(ends, await ends.browser.open(`release?election=${uuid}`))
        assert.equal(await declare(ends, uuid), 'difference-open')
        assert.deepEqual(await agree(desk, ends, uuid, [1, 12]), [1, 12, 0])
        assert.deepEqual(await agree(desk, ends, uuid, [2, 12]), [1, 12, 1])
      })
    }))

  it('withhold a verdict if the voter of a sealed letter without a strike may have voted online, too', () =>
    atADesk(async (desk) => {
      const uuid = aBox(desk, 12)
      agreeOnTotals(desk.chain, uuid, 2, 10)
      releaseAndCount(desk.chain, uuid)
      await withFrontEnds(desk, async (ends) => {
        assert.deepEqual(await agree(desk, ends, uuid, [2, 11]), [2, 10, 1])
        assert.equal(await declare(ends, uuid), 'difference-open')
      })
    }))

  it('publish a late letter if both registrars accept that with the totals', () =>
    atADesk(async (desk) => {
      const uuid = aBox(desk, 12)
      agreeOnTotals(desk.chain, uuid, 1, 11)
      strikeOff(desk.chain, uuid, 22)
      await withFrontEnds(desk, async (ends) => {
        assert.equal(await stateTotals(desk, ends, uuid, [2, 11], ...ACCEPTING), 'signed')
        await ends.browser.post('totals', { election: uuid, does: 'restart' })
        const page = await typeAtDesk(ends, uuid, [2, 11])
        assert.ok(page.text.includes(ACCEPTED))
        await signAtDesk(ends, page, 'yes')
        assert.equal(agreedTotals(recordOf(desk.chain, uuid))?.ballots, 13)
      })
    }))
})
