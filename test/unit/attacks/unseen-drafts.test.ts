/** A draft does harm that people learn of only after they have signed, or never. */
import { strict as assert } from 'node:assert'
import { exchangeDrafts } from '../../../apps/office/drafts/exchange-drafts.ts'
import { toHex } from '../../../core/base/index.ts'
import { exchangeIn, exchangeUuid } from '../../../core/election/internal.ts'
import {
  type ElectionDraft,
  electionCeremony,
  elections,
  NEWEST_VERSION,
  preparedElection,
  type Transaction,
} from '../../../core/ledger/index.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { atADesk, type Browser, PASSPHRASE } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { someEvidence } from '../../support/enrolment/desk-evidence.ts'
import {
  aDraft,
  aPreparation,
  aRoll,
  aTrustee,
  extend,
  keyOf,
  recordOf,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aNewestChain } from '../../support/ledger/newest-chain.ts'

const NETWORK = { protocolVersion: NEWEST_VERSION, administrators: 2, registrars: 3 }
const inHours = (hours: number): number => Date.now() + hours * 3_600_000
const iso = (hours: number): string => new Date(inHours(hours)).toISOString()
const FILE = {
  name: 'Council',
  questions: [{ question: 'Who?', answers: ['Ada', 'Bo'], min: 1, max: 1 }],
  opensAt: iso(240),
  closesAt: iso(264),
}

function draftAsOther(chain: TestChain, draft: ElectionDraft): void {
  const body = { kind: 'draft', draft, administrator: keyOf('administrator 2') } as const
  extend(chain, [signed(chain.networkId, body, 'administrator 2')])
}

/** Returns the page on which the clerk signs. Group 2 of weight 5, and weight 7, have no exchange. */
async function signingPage(browser: Browser, chain: TestChain): Promise<string> {
  const draft = aDraft({ opensAt: inHours(240), closesAt: inHours(264) })
  const election = draft.uuid
  const sizes = [
    { weight: 1n, groups: 1 },
    { weight: 5n, groups: 2 },
  ]
  const first = { opensAt: inHours(100), closesAt: inHours(101) }
  const exchanges = exchangeDrafts(draft, { sizes, first }).slice(0, 2)
  for (const one of [...exchanges, draft]) {
    const prepared = aPreparation(chain.networkId, one, aRoll(1))
    extend(chain, [prepared.draft])
    extend(chain, prepared.keys)
  }
  const list = Buffer.from('Name;Email;Votes\nAda;ada@x.example;1\nBen;ben@x.example;1\nCy;cy@x.example;7\n')
  const offered = await browser.send('voters', { election, does: 'bring', list })
  const seen = /name="seen" value="(\w+)"/.exec(offered.text)![1]!
  await browser.send('voters', { election, does: 'take', seen })
  const json = exchanges
    .slice(0, 1)
    .map(({ uuid }) => preparedElection(recordOf(chain, uuid), electionCeremony(chain.state, uuid)!)!.json)
  const place = { network: toHex(chain.networkId), election }
  const evidence = await someEvidence(place, ['ada', 'ben'], inHours(-1), 'registrar 1', json)
  return (await browser.send('enrolment', { election, does: 'bring', evidence })).text
}

describe('a clerk at the desk', () => {
  it('is told of small groups, and of voters without an exchange, before signing @long', () =>
    atADesk(async ({ browser, chain }) => {
      const text = await signingPage(browser, chain)
      assert.match(text, /no exchange for some voters.*Votes per voter: 7, 5\..*Sign and publish/s)
      assert.match(text, /Sizes of the small groups: 2\..*Sign and publish/s)
    }, NETWORK))

  it('is told that another administrator has taken the id of an exchange @long', () =>
    atADesk(async ({ browser, chain }) => {
      const election = await aDraftAtTheDesk(browser, { access: 'hidden' })
      draftAsOther(
        chain,
        aDraft({ uuid: exchangeUuid(election, 0), opensAt: inHours(9), closesAt: inHours(10) }),
      )
      const sent = await browser.send('publish', { election, name: WRITTEN.name, passphrase: PASSPHRASE })
      assert.match(
        sent.text,
        new RegExp(`That election is not yours.*${toHex(keyOf('administrator 2'))}`, 's'),
      )
    }, NETWORK))

  it("has the tasks of an election whose uuid is as long as a poll's id", () =>
    atADesk(async ({ browser, chain }) => {
      const uuid = 'A'.repeat(28)
      draftAsOther(chain, aDraft({ uuid, opensAt: inHours(9), closesAt: inHours(10) }))
      assert.match((await browser.open(`election?election=${uuid}`)).text, /class="rows tasks"/)
    }, NETWORK))
})

describe('psephos election draft', () => {
  const aTown = (): TestChain => aNewestChain({ trustees: [1, 2, 3].map((i) => aTrustee(`trustee ${i}`)) })

  it('shows the trustees of each electorate if they differ', () =>
    withChainCommands(aTown(), async ({ run, write, key }) => {
      const trustees = [{ name: 'Stranger', publicKey: toHex(keyOf('stranger')) }]
      const file = write('a.json', JSON.stringify({ ...FILE, electorates: ['A', { name: 'B', trustees }] }))
      const shown = await run('election', 'draft', file, '--key', await key('administrator 1'), '--dry-run')
      assert.match(shown.stderr, /Council: B:.*Stranger/s)
    }))

  it('keeps the times of a reserve that it drafted before an interruption @long', () => {
    const chain = aTown()
    let isCut = true
    const refuses = (transaction: Transaction): boolean =>
      isCut && transaction.kind === 'draft' && transaction.draft.name.endsWith('weight 5, in reserve)')
    return withChainCommands(
      chain,
      async ({ run, write, key }) => {
        const administrator = await key('administrator 1')
        for (const hours of [200, 210]) {
          const exchange = { weights: [1, 5], reserve: { opensAt: iso(hours) } }
          const file = write('a.json', JSON.stringify({ ...FILE, uuid: 'WnyhTPYF4WmyKH', exchange }))
          const { exitCode } = await run('election', 'draft', file, '--key', administrator)
          assert.equal(exitCode, isCut ? 1 : 0)
          isCut = false
        }
        const reserves = elections(chain.state).filter(({ draft }) => exchangeIn(draft.questions)?.isReserve)
        assert.equal(reserves[1]!.draft.opensAt, reserves[0]!.draft.opensAt)
      },
      refuses,
    )
  })
})
