/** The end of an election at the desk: the release, the lot, the declaration, and successors. */
import { strict as assert } from 'node:assert'
import { verifyDeclaration } from '../../../apps/office/documents/report/declaration.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import { pollIdIn } from '../../../core/ledger/record/poll-id.ts'
import { buildCurrentDraft, registrarsOf } from '../../../core/ledger/record/registrars.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { pollDrafts } from '../../../core/ledger/record/verify-poll.ts'
import { undecidedStrikes } from '../../../core/ledger/tickets/tickets.ts'
import {
  atADesk,
  type DeskBrowser,
  type DeskReply,
  type DeskScene,
  PASSPHRASE as passphrase,
} from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, formFields } from '../../support/desk/desk-drafts.ts'
import {
  aClosedVote,
  agreeOnTotals,
  duePages,
  paperLine,
  paperTotals,
  publishCopy,
  replaceOfficer,
  replaceRegistrar,
  soon,
  voted,
} from '../../support/desk/ending.ts'
import { SECOND, strike, takeOver } from '../../support/desk/registrar.ts'
import {
  assertLacks,
  assertShows,
  fieldNamed,
  linkToPage,
  mistakeAt,
  shows,
} from '../../support/desk/shows.ts'
import { assertStaleSignsNothing, problemCodes } from '../../support/desk/signing.ts'
import { signingForm } from '../../support/desk/signing-form.ts'
import { changeTexts, officeTexts, texts } from '../../support/desk/texts.ts'
import { aVote, credentialOf, frozenWith } from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import {
  agreeOn,
  CANCEL,
  declaring,
  decryptBy,
  electorateDrafts,
  meetingDraft,
  RELEASE,
  requestedBy,
  statusTextOf,
  strikeOff,
  succeeding,
} from '../../support/ledger/endings.ts'
import {
  aDraft,
  aRequestSignature,
  aStrike,
  aTrustee,
  extend,
  keyOf,
  recordOf,
  runUntil,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'

const PAPER = { paper: true, release: true, leastBallots: 3 } as const
const DAY_MS = 86_400_000

/** Signs the only waiting request of these elections as the second registrar. */
function cosign(chain: TestChain, ...uuids: readonly string[]): void {
  const waiting = uuids.map((uuid) => recordOf(chain, uuid).requests!.waiting[0]!)
  const parts = uuids.map((uuid, i) => ({ uuid, act: waiting[i]!.act }))
  const { reason, expiresAt } = waiting[0]!
  extend(chain, [aRequestSignature(chain, 'registrar 2', { parts, reason, expiresAt })])
  extend(chain, [])
}

/** Answers the form of a lot. */
function draw(browser: DeskBrowser, { text }: DeskReply, answer: Record<string, string>): Promise<DeskReply> {
  return browser.post('declare', { ...formFields(text), ...answer })
}

/** Returns an election with a provisional result and no paper ballots. */
function aCountedVote({ chain }: DeskScene, votes: readonly [number, number]): string {
  const uuid = aClosedVote(chain, {}, votes)
  decryptBy(chain, uuid)
  return uuid
}

/** Lets days pass for the network and the desk. A waiting strike lapses after four. */
async function afterDays(days: number, chain: TestChain, use: () => Promise<void>): Promise<void> {
  const { now } = Date
  Date.now = () => now() + days * DAY_MS
  try {
    extend(chain, [], Date.now())
    await use()
  } finally {
    Date.now = now
  }
}

describe('the question about paper in a draft', () => {
  it('has no answer at first, and the published election follows the answer', () =>
    atADesk(async ({ browser, chain }) => {
      const election = await aDraftAtTheDesk(browser, { paper: '' })
      const asking = await browser.open(`publish?election=${election}`)
      assertShows(asking, mistakeAt('paper'))
      assert.doesNotMatch(asking.text, /name="paper" value="\w+" checked/)
      await browser.send('draft', { ...formFields(asking.text), paper: 'yes', does: 'save' })
      const review = await browser.open(`publish?election=${election}`)
      assertShows(
        review,
        [officeTexts.terms.paper, officeTexts.terms.yesNo[0]],
        [officeTexts.terms.leastBallots, 3],
      )
      await browser.sign(review)
      assert.deepEqual(provisionsOf(recordOf(chain, election)), { ...PAPER, reconcile: true })
    }))

  it('leaves no way to strikes or totals after a "no"', () =>
    atADesk(async ({ browser, chain }) => {
      const election = aClosedVote(chain, { paper: false, release: true }, [2, 1])
      assertLacks(
        await browser.open(`election?election=${election}`),
        linkToPage('paper'),
        linkToPage('totals'),
      )
      for (const page of ['paper', 'strike', 'totals'])
        assertShows(await browser.open(`${page}?election=${election}`), officeTexts.striking.noPaper())
    }))
})

describe('the release of a count', () => {
  it('signs only the figures that it has shown, and waits for the second registrar', () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      const election = aClosedVote(chain, { paper: true, release: true }, [3, 1])
      agreeOnTotals(chain, election, 0, 0)
      assert.deepEqual(await duePages(browser, election), ['release'])
      const stale = await browser.open(`release?election=${election}`)
      assert.match(stale.text, /ballots that count">4.*Deadline/s)
      const fresh = await assertStaleSignsNothing(scene, stale, () => {
        strikeOff(chain, election, 0)
        agreeOnTotals(chain, election, 1, 0)
      })
      assert.match(fresh.text, /Nothing was signed.*ballots that count">3/s)
      assertShows(await browser.sign(fresh), texts.plans.retract)
      assert.equal(statusTextOf(chain, election), 'closed: release')
      cosign(chain, election)
      assert.equal(statusTextOf(chain, election), 'decrypting')
    }))

  it('can be retracted', () =>
    atADesk(async ({ browser, chain }) => {
      const election = aClosedVote(chain, PAPER, [3, 1])
      agreeOnTotals(chain, election, 0, 0)
      const { text } = await browser.sign(await browser.open(`release?election=${election}`))
      const retraction = /href="(request[^"]*does=retract)"/.exec(text)![1]!.replaceAll('&amp;', '&')
      await browser.sign(await browser.open(retraction))
      assert.deepEqual(recordOf(chain, election).requests!.waiting, [])
    }))

  it('is blocked by an unsent tick, and asks about a strike that lacks signatures', () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      const election = aClosedVote(chain, PAPER, [3, 1])
      agreeOnTotals(chain, election, 0, 0)
      const stale = await browser.open(`release?election=${election}`)
      const blocked = await assertStaleSignsNothing(scene, stale, () =>
        takeOver(browser, election, paperLine(0)),
      )
      assertShows(blocked, texts.elections.obstacles['not-struck'])
      assert.deepEqual(await duePages(browser, election), ['paper'])
      await strike(browser, election, { trust: 'yes' })
      assert.deepEqual(problemCodes(await browser.open(`release?election=${election}`)), [
        'strikes-unfinished',
      ])
    }))

  it('is one signature for all electorates of a poll, as is the declaration', () =>
    atADesk(async ({ browser: first, chain, restart }) => {
      const terms = soon(chain)
      const uuids = voted(chain, electorateDrafts(chain, { release: true }, [terms, terms]), 2, 1)
      extend(chain, [], terms.closesAt)
      await first.sign(await first.open(`release?election=${uuids[1]}`))
      cosign(chain, ...uuids)
      decryptBy(chain, uuids[0]!)
      assert.deepEqual(await duePages(await restart(), uuids[0]!), ['result'])
      decryptBy(chain, uuids[1]!)
      const browser = await restart()
      await browser.sign(await browser.open(`declare?election=${uuids[0]}`))
      cosign(chain, ...uuids)
      const { text } = await (await restart()).open(`declaration-file?election=${uuids[1]}`)
      const { id, difference } = await verifyDeclaration(text, {
        genesis: chain.genesis,
        networkId: chain.networkId,
      })
      assert.deepEqual([id, difference], [pollIdIn(uuids[0]!), undefined])
    }))
})

describe('a strike that lacks signatures', () => {
  const halfStruck = async ({ browser, chain }: DeskScene): Promise<string> => {
    const election = aClosedVote(chain, { ...PAPER, releaseMs: 7 * DAY_MS }, [3, 2])
    await takeOver(browser, election, paperLine(0), paperLine(1))
    await strike(browser, election, { trust: 'yes' })
    return election
  }
  const voter = toHex(credentialOf(0))
  const signAgain = async (browser: DeskBrowser, election: string): Promise<DeskReply> =>
    browser.sign(await browser.open(`strike?election=${election}&again=yes`))

  it('can be taken back for one voter', () =>
    atADesk(async (scene) => {
      const election = await halfStruck(scene)
      const { text } = await scene.browser.send('retract-strike', { election, voter, passphrase })
      assertShows(text, texts.paper.struck({ count: 1 }))
      extend(scene.chain, [aStrike(scene.chain, election, 'registrar 2', [0, 1])])
      assert.equal(recordOf(scene.chain, election).voted, 4)
    }))

  it('is not taken back once another registrar has completed it', () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      const election = await halfStruck(scene)
      const stale = await browser.post('retract-strike', { election, voter })
      await assertStaleSignsNothing(scene, stale, () =>
        extend(chain, [aStrike(chain, election, 'registrar 2', [0])]),
      )
      assertShows(await browser.open(`paper?election=${election}`), texts.paper.struck({ count: 2 }))
    }))

  it('is a task again when its signature is gone, even behind the strikes of others', () =>
    atADesk(async (scene) => {
      const { chain, restart } = scene
      const election = await halfStruck(scene)
      // The ledger forgets a retracted signature as it forgets a lapsed one.
      extend(chain, [aStrike(chain, election, 'registrar 1', [0, 1], true)])
      assert.deepEqual(await duePages(await restart(), election), ['paper', 'totals'])
      strikeOff(chain, election, 5, 6)
      const browser = await restart()
      assertShows(await browser.open(`release?election=${election}`), texts.unstrike.lapsed)
      await signAgain(browser, election)
      assert.equal(undecidedStrikes(recordOf(chain, election)), 2)
    }))

  for (const isSignedLate of [false, true])
    it(`can be signed again after its lapse${isSignedLate ? ' and the late signature of another' : ''}`, () =>
      atADesk(async (scene) => {
        const { chain, restart } = scene
        const election = await halfStruck(scene)
        const see = async (page: string): Promise<string> =>
          (await (await restart()).open(`${page}?election=${election}`)).text
        const cosign = (): unknown => extend(chain, [aStrike(chain, election, 'registrar 2', [0, 1])])
        assertLacks(await see('paper'), 'again=yes')
        await afterDays(5, chain, async () => {
          if (isSignedLate) cosign()
          assertShows(await see('paper'), 'again=yes')
          assertShows(await see('release'), texts.elections.obstacles['not-struck'])
          // Strikes that others have made hide the lapse in the counters.
          strikeOff(chain, election, 5, 6)
          for (const page of ['paper', 'release']) assertShows(await see(page), 'again=yes')
          assertLacks(await signAgain(await restart(), election), 'again=yes')
          if (!isSignedLate) cosign()
          assert.equal(recordOf(chain, election).voted, 3)
        })
      }))

  it('can still be taken back while an older one is signed again', () =>
    atADesk(async (scene) => {
      const { chain, restart } = scene
      const election = await halfStruck(scene)
      const mistaken = toHex(credentialOf(2))
      await afterDays(3, chain, async () => {
        const browser = await restart()
        await takeOver(browser, election, paperLine(2))
        await strike(browser, election, { trust: 'yes' })
      })
      await afterDays(5, chain, async () => {
        const browser = await restart()
        await browser.open(`strike?election=${election}&again=yes`)
        await browser.send('paper', { election, does: 'untick', voter: mistaken })
        assertShows(await browser.open(`retract-strike?election=${election}`), 'Voter 2')
        await signAgain(browser, election)
        await browser.send('retract-strike', { election, voter: mistaken, passphrase })
        extend(chain, [aStrike(chain, election, 'registrar 2', [0, 1, 2])])
        assert.equal(recordOf(chain, election).voted, 3)
      })
    }))

  it('is no task once it has lapsed and is taken back', () =>
    atADesk(async (scene) => {
      const { chain, restart } = scene
      const election = await halfStruck(scene)
      await afterDays(5, chain, async () => {
        const browser = await restart()
        const { text } = await browser.open(`paper?election=${election}`)
        assertShows(text, texts.unstrike.lapsed, linkToPage('retract-strike'))
        for (const one of [0, 1])
          await browser.send('retract-strike', { election, voter: toHex(credentialOf(one)), passphrase })
        assert.ok(!(await duePages(await restart(), election)).includes('paper'))
      })
    }))
})

describe('a motion that has closed with too few ballots', () => {
  it("can be cancelled from the meeting's page", () =>
    atADesk(async ({ chain, restart }) => {
      const terms = soon(chain)
      const [roster, motion = ''] = [0, 1].map((number) =>
        frozenWith(chain, meetingDraft(chain, number, { paper: false, leastBallots: 3 }, terms)),
      )
      agreeOn(chain, motion, { kind: 'open' })
      extend(chain, [])
      extend(chain, [aVote(chain, motion, 0)])
      extend(chain, [], terms.closesAt)
      assert.equal(statusTextOf(chain, motion), 'closed: ballots')
      const browser = await restart()
      const { text } = await browser.open(`meeting?election=${roster}`)
      const asking = await browser.open(
        /href="(change\?[^"]*act=cancel)"/.exec(text)![1]!.replaceAll('&amp;', '&'),
      )
      await browser.sign(await browser.post('change', { ...formFields(asking.text), reason: 'Too few' }))
      cosign(chain, motion)
      assert.equal(statusTextOf(chain, motion), 'cancelled')
    }))
})

describe('one electorate of a poll', () => {
  for (const status of ['cancelled', 'failed'])
    it(`gets a copy in its place if it has the status ${status}`, () =>
      atADesk(async ({ chain, restart }) => {
        const terms = soon(chain)
        const translations = { de: { Yes: 'Ja', 'A bridge\n\nof stone': 'Eine Brücke' } }
        const ward = aDraftWith(
          { provisions: { paper: false, countMs: 5000 }, translations },
          { ...terms, description: 'A bridge\n\nof stone' },
        )
        const names = { poll: 'Bridge', electorates: ['North', 'South'] }
        const { drafts } = pollDrafts(chain.networkId, keyOf('administrator 1'), names, [ward, ward])
        const [other = '', election = ''] = voted(chain, drafts, 2, 1)
        if (status === 'cancelled') agreeOn(chain, election, CANCEL)
        else {
          extend(chain, [], terms.closesAt)
          decryptBy(chain, other)
          runUntil(chain, terms.closesAt! + 6000)
        }
        assert.equal(statusTextOf(chain, election), status)
        const browser = await restart()
        const page = await browser.open(`election?election=${election}`)
        const trustees = shows(page, fieldNamed('trustees')) ? 'yes' : ''
        const copy = await publishCopy(browser, page, { trustees })
        assert.equal(recordOf(chain, copy).draft.mandatoryTrustees.length, status === 'failed' ? 0 : 2)
        const [original, record] = [recordOf(chain, election), recordOf(chain, copy)]
        assert.equal(companionOf(record).corrects, election)
        assert.deepEqual(record.draft.questions, original.draft.questions)
        assert.deepEqual(provisionsOf(record), provisionsOf(original))
      }))
})

describe('the declaration', () => {
  it('records a lot, and comes before the announcement and the archive', () =>
    atADesk(async (scene) => {
      const { browser: first, chain, restart } = scene
      const election = aCountedVote(scene, [1, 1])
      assert.deepEqual(await duePages(first, election), ['result', 'declare'])
      const asking = await first.open(`declare?election=${election}`)
      assert.doesNotMatch(asking.text, /<option value="\d" selected/)
      assertShows(await draw(first, asking, { 'place-1': '' }), texts.ending.lot.empty)
      const preview = await draw(first, asking, { 'place-1': '1' })
      assertShows(preview, officeTexts.declaration.lot, 'No', 'Yes')
      await first.sign(preview)
      cosign(chain, election)
      assert.deepEqual(recordOf(chain, election).ending?.declaration?.lots, [{ question: 0, order: [1, 0] }])
      const browser = await restart()
      assert.deepEqual(await duePages(browser, election), ['declaration'])
      assertShows(
        await browser.send('declaration', { election }),
        texts.afterwards.result.announce,
        texts.afterwards.result.openReport,
      )
      assert.deepEqual(await duePages(browser, election), ['put-away'])
    }))

  it('leaves a tie open only on request, and can have a remark', () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      const election = aCountedVote(scene, [1, 1])
      const left = await draw(browser, await browser.open(`declare?election=${election}`), { does: 'leave' })
      assert.deepEqual(problemCodes(left), ['declares-tie'])
      await browser.sign(await draw(browser, left, { plan: '', remark: 'A <run-off> follows' }))
      cosign(chain, election)
      const { lots, reason } = recordOf(chain, election).ending!.declaration!
      assert.deepEqual([lots, reason], [[], 'A <run-off> follows'])
    }))

  it('signs nothing if the paper totals change in a second window', () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      const election = aCountedVote(scene, [1, 1])
      const stale = await draw(browser, await browser.open(`declare?election=${election}`), {
        'place-1': '1',
      })
      const correct = (): void => agreeOn(chain, election, { kind: 'totals', totals: paperTotals(1, 0) })
      const { text } = await assertStaleSignsNothing(scene, stale, correct)
      assertShows(text, texts.signing.changed)
      assertLacks(text, officeTexts.declaration.lot)
    }))

  it('shows the second registrar the lot, and signs no other one', () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      const election = aCountedVote(scene, [1, 1])
      const ask = (order: readonly number[], isRetraction = false): unknown =>
        extend(chain, [
          requestedBy(chain, 'registrar 1', election, declaring({ question: 0, order }), isRetraction),
        ])
      ask([1, 0])
      const stale = await browser.open(`declare?election=${election}`)
      assertShows(stale, officeTexts.declaration.lot, 'No', 'Yes')
      const fresh = await assertStaleSignsNothing(scene, stale, () => [ask([1, 0], true), ask([0, 1])])
      await browser.sign(fresh)
      assert.deepEqual(recordOf(chain, election).ending?.declaration?.lots, [{ question: 0, order: [0, 1] }])
    }, SECOND))

  it('waits for the paper totals, even if nobody is struck off', () =>
    atADesk(async ({ browser, chain }) => {
      const election = aClosedVote(chain, PAPER, [2, 1])
      agreeOn(chain, election, RELEASE)
      extend(chain, [])
      decryptBy(chain, election)
      assert.deepEqual(await duePages(browser, election), ['totals'])
      assertShows(await browser.open(`declare?election=${election}`), officeTexts.fault.noTotals)
    }))

  it('is one signature for all motions of a meeting, also after its end', () =>
    atADesk(async ({ chain, restart }) => {
      const terms = soon(chain)
      const [roster, ...motions] = [0, 1, 2].map((number) =>
        frozenWith(chain, meetingDraft(chain, number, {}, terms)),
      )
      for (const uuid of motions) {
        agreeOn(chain, uuid, { kind: 'open' })
        extend(chain, [])
        extend(chain, [aVote(chain, uuid, 0)])
      }
      extend(chain, [], terms.closesAt)
      for (const uuid of motions) decryptBy(chain, uuid)
      const browser = await restart()
      assert.deepEqual(await duePages(browser, roster!), ['declare'])
      assertShows(await browser.open(`meeting?election=${roster}`), texts.elections.tasks['declare-all'])
      await browser.sign(await browser.open(`declare?election=${roster}`))
      cosign(chain, ...motions)
      assert.deepEqual(
        motions.map((uuid) => statusOf(recordOf(chain, uuid))),
        ['declared', 'declared'],
      )
      const { text } = await (await restart()).open(`declaration-file?election=${roster}`)
      assert.equal(
        (await verifyDeclaration(text, { genesis: chain.genesis, networkId: chain.networkId })).results
          .length,
        2,
      )
    }))
})

describe('a seat whose key the validators have replaced', () => {
  const vacated = ({ chain }: DeskScene): string => {
    const election = aClosedVote(chain, { release: true }, [2, 1])
    replaceRegistrar(chain, 'registrar 2', 'registrar 3')
    return election
  }

  it('is a task of the remaining registrar, who gives it to the successor', () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      const election = vacated(scene)
      assert.deepEqual(await duePages(browser, election), ['successor', 'release'])
      const preview = await browser.open(`successor?election=${election}`)
      assertShows(preview, changeTexts.kinds.succeed.registrar, 'registrar 3', 'registrar 2')
      await browser.sign(preview)
      assert.deepEqual(registrarsOf(recordOf(chain, election)), ['registrar 1', 'registrar 3'].map(keyOf))
    }))

  it("goes to a trustee's successor once this registrar agrees, too", () =>
    atADesk(async ({ browser, chain }) => {
      const trustees = { mandatoryTrustees: [], trustees: [aTrustee('trustee 1')], trusteeThreshold: 1 }
      const terms = { ...soon(chain), ...trustees, closesAt: Date.now() + DAY_MS }
      const roster = frozenWith(chain, meetingDraft(chain, 0, {}, terms))
      replaceOfficer(chain, 'trustee', 'trustee 1', 'trustee 2')
      extend(chain, [
        requestedBy(chain, 'registrar 2', roster, succeeding('trustee', 'trustee 1', 'trustee 2')),
      ])
      assert.equal((await duePages(browser, roster))[0], 'successor')
      const preview = await browser.open(`successor?election=${roster}`)
      assertShows(preview, changeTexts.kinds.succeed.trustee, 'trustee 2', 'trustee 1')
      await browser.sign(preview)
      assert.deepEqual(buildCurrentDraft(recordOf(chain, roster)).trustees, [aTrustee('trustee 2')])
    }))

  it('is a task of the administrator if no registrar remains', () =>
    atADesk(async ({ browser, chain }) => {
      const draft = aDraft({ ...soon(chain), registrars: [keyOf('registrar 1')], registrarThreshold: 1 })
      const [election = ''] = voted(chain, [draft], 1, 0)
      replaceRegistrar(chain, 'registrar 1', 'registrar 3')
      assert.deepEqual(await duePages(browser, election), ['successor'])
      const seat = ['registrar', ...['registrar 1', 'registrar 3'].map((name) => toHex(keyOf(name)))].join()
      const preview = await browser.send('successor', { election, seat })
      assertShows(preview, officeTexts.successor.standIn)
      await browser.sign(preview)
      assert.deepEqual(registrarsOf(recordOf(chain, election)), [keyOf('registrar 3')])
    }))

  it('goes to nobody if the validators replace the successor in the meantime', () =>
    atADesk(async (scene) => {
      const stale = await scene.browser.open(`successor?election=${vacated(scene)}`)
      await assertStaleSignsNothing(scene, stale, () =>
        replaceRegistrar(scene.chain, 'registrar 3', 'registrar 4'),
      )
    }))

  it('lets the successor sign at a desk of its own', () =>
    atADesk(
      async (scene) => {
        const { browser, chain } = scene
        const election = vacated(scene)
        agreeOn(chain, election, succeeding('registrar', 'registrar 2', 'registrar 3'), ['registrar 1'])
        extend(chain, [requestedBy(chain, 'registrar 1', election, RELEASE)])
        assert.deepEqual(await duePages(browser, election), ['release'])
        await browser.sign(await browser.open(`release?election=${election}`))
        assert.deepEqual(recordOf(chain, election).ending?.release?.signers.toSorted(), [0, 1])
      },
      { registrar: 'registrar 3' },
    ))

  it('tells the removed registrar so, and offers nothing to sign', () =>
    atADesk(async (scene) => {
      const election = vacated(scene)
      assert.deepEqual(await duePages(scene.browser, election), [])
      for (const page of ['election', 'release']) {
        const { text } = await scene.browser.open(`${page}?election=${election}`)
        assertShows(text, texts.replaceKey.removed.registrar)
        assert.equal(shows(text, texts.successor.removed), page === 'release')
        assert.equal(signingForm(text), undefined)
      }
    }, SECOND))
})
