/** The terms of an election, which a registrar reads before signing its roll. */

import { strict as assert } from 'node:assert'
import { custodySection } from '../../../../apps/desk/pages/elections/custody.ts'
import { formatOf } from '../../../../apps/desk/pages/frame/format.ts'
import { TEXTS } from '../../../../apps/locales/compiled/desk.ts'
import { clockTime, localTime } from '../../../../apps/office/base/format/local-time.ts'
import { createTimeWriter, readLanguage } from '../../../../apps/office/documents/letters/language.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { exchangeQuestion } from '../../../../core/election/exchange/exchange.ts'
import { genesisFile } from '../../../../core/ledger/genesis.ts'
import { MAX_TEXT_BYTES, MAX_TOTAL_WEIGHT } from '../../../../core/ledger/limits.ts'
import type { HttpResponder } from '../../../../network/http/responses.ts'
import { createOperatorEndpoints } from '../../../../node/monitoring/api/endpoints.ts'
import { createMetrics } from '../../../../node/monitoring/metrics/metrics.ts'
import { openApiReader } from '../../../../node/web/api/chain-reader.ts'
import { type ApiResponse, createPublicApiHandler } from '../../../../node/web/api/routes.ts'
import { type ChainCommands, withChainCommands } from '../../../support/client/chain-commands.ts'
import { atADesk } from '../../../support/desk/desk.ts'
import { aDeskDraft, bringList } from '../../../support/desk/registrar.ts'
import { aDraftWith, COMPANION, RULED_QUESTIONS } from '../../../support/ledger/companions.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  extend,
  GENESIS_TIME,
  recordOf,
} from '../../../support/ledger/ledger-builders.ts'
import { draftBy } from '../../../support/ledger/offices.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'
import { aNodeNetwork, type NodeNetwork } from '../../../support/node/node-network.ts'
import { throughOlderNode } from '../../../support/node/older-node.ts'
import { termsPage, termsText } from '../../../support/office/terms.ts'
import { runCommand } from '../../../support/processes/command-line.ts'

const DAY_MS = 86_400_000
const opensAt = GENESIS_TIME + 10 * DAY_MS
const { uuid, name } = aDraft()
const REFUSING = { ask: async () => 'no' }

/** Calls `use` with an election that is open for so long, and whose codes are in the directory `codes`. */
function withElection(ms: number, use: (commands: ChainCommands, rolls: () => number) => Promise<void>) {
  const chain = aChain(aGenesis({ trustees: aDraft().mandatoryTrustees }))
  const { draft, keys } = aPreparation(chain.networkId, aDraft({ opensAt, closesAt: opensAt + ms }), aRoll(1))
  extend(chain, [draft])
  extend(chain, keys)
  return withChainCommands(chain, async (commands) => {
    const list = commands.write('voters.csv', 'name\nAda\nBen\nCy\n')
    const out = commands.path('codes')
    await runCommand([
      'credentials',
      'generate',
      '--voters',
      list,
      '--election',
      uuid,
      '--out',
      out,
      '--spares',
      '0',
    ])
    await use(commands, () => recordOf(chain, uuid).rolls.length)
  })
}

describe('the terms: an election whose times differ from those in the file of its administrator', () => {
  it('is shown as the chain has it to registrars who publish, check or sign its roll', () =>
    withElection(60_000, async ({ run, path, key }) => {
      const roll = path('codes/roll.json')
      for (const { exitCode, stderr } of [
        await run('roll', 'publish', uuid, roll, '--key', await key('registrar 1')),
        await run('roll', 'check', roll, '--election', uuid),
        await run('roll', 'sign', uuid, roll, '--key', await key('registrar 2')),
      ]) {
        assert.equal(exitCode, 0, stderr)
        assert.ok(stderr.includes(name) && stderr.includes(aDraft().questions[0]!.question), stderr)
        assert.match(stderr, /Voting begins: .*\nVoting ends: .* 1 minute\n.*less than a day/s)
      }
    }))

  for (const [ms, rolls, title] of [
    [DAY_MS - 1, 0, 'gets no roll if it is open for less than a day, and the registrar says no'],
    [DAY_MS, 0, 'gets no roll if it is open for a day at another date, and the registrar says no'],
  ] as const)
    it(title, () =>
      withElection(ms, async ({ runAt, path, key }, published) => {
        const signer = ['--key', await key('registrar 1')]
        const { stderr } = await runAt(REFUSING, 'roll', 'publish', uuid, path('codes/roll.json'), ...signer)
        assert.equal(published(), rolls, stderr)
      }),
    )

  it('gets letters only with a warning that the file is not checked', () =>
    withElection(60_000, async ({ path, write }) => {
      const [opens, closes] = [opensAt, opensAt + 7 * DAY_MS].map((ms) => new Date(ms).toISOString())
      const file = write('election.json', JSON.stringify({ uuid, name, opensAt: opens, closesAt: closes }))
      const options = ['--draft', file, '--where', 'hall', '--out', path('letters.html')]
      const { stderr } = await runCommand(['credentials', 'letters', path('codes'), ...options])
      assert.match(stderr, /^warning: .*not checked against the network.*election show UUID --json/m)
    }))

  it('is shown at the desk with the method and the seats', async () => {
    const extra = JSON.stringify({ type: 'PreferentialVoting', method: 'STV', seats: 3 })
    const answers = ['A', 'B', 'C', 'D']
    const draft = aDraft({ questions: [{ type: 'NonHomomorphic', question: 'Council', answers, extra }] })
    const chain = aChain(aGenesis({ trustees: draft.mandatoryTrustees }))
    extend(chain, [aPreparation(chain.networkId, draft, aRoll(1)).draft])
    const network = {
      knownOffices: async () => ({
        ...chain.genesis,
        next: chain.genesis,
        nameOf: () => '',
        institutionOf: () => undefined,
      }),
    }
    const record = recordOf(chain, uuid)
    const { text } = await custodySection({ texts: TEXTS, network } as never, { record } as never)
    assert.match(text, /transferable vote.*3/i)
  })

  it('is shown with a blank vote that it forbids, and with a warning of words that can change places', async () => {
    const extra = JSON.stringify({ type: 'PreferentialVoting', method: 'STV', seats: 1, blank: false })
    const answers = ['\u05be Ann \u05be instead of \u05be Bob', 'Cy']
    const draft = aDraft({ questions: [{ type: 'NonHomomorphic', question: 'Council', answers, extra }] })
    assert.match(termsText({ draft }), /cannot leave this question blank.*right to left/s)
    assert.doesNotMatch(termsText({ draft: aDraft() }), /right to left/)
    assert.match(await termsPage({ draft }), /cannot leave this question blank/)
  })

  it('is shown with each of its grades, and with a warning of its translations', async () => {
    const extra = JSON.stringify({
      type: 'ScoreVoting',
      method: 'MajorityJudgment',
      grades: ['Top', 'Good, Poor'],
    })
    const draft = aDraft({
      description: `Translations: ${'a'.repeat(64)}`,
      questions: [{ type: 'NonHomomorphic', question: 'Council', answers: ['A', 'B'], extra }],
    })
    assert.match(termsText({ draft }), /grade 2 of 2: Good, Poor.*has translations/s)
    assert.match(await termsPage({ draft }), /<li><bdi>Good, Poor<.*has translations/s)
  })

  it('cannot hide a question from the terms by making it look like an exchange', () => {
    const hidden = exchangeQuestion({ election: uuid, weight: 1n, group: 0, groups: 1, isReserve: false })
    const draft = aDraft({ questions: [...aDraft().questions, hidden] })
    const chain = aChain(aGenesis({ trustees: draft.mandatoryTrustees }))
    const sent = aPreparation(chain.networkId, draft, aRoll(1)).draft
    assertRefused(chain, sent, 'draft-invalid', 'check', /must be the only question/)
  })

  it('is shown with its length, and with a warning if that is short', () => {
    const shown = (ms: number): string => termsText({ draft: aDraft({ opensAt, closesAt: opensAt + ms }) })
    assert.match(shown(60_000), /Voting ends.* 1 minute\n.*less than a day/s)
    assert.match(shown(1.5 * DAY_MS), / 1 day, 12 hours\n/)
    assert.doesNotMatch(shown(DAY_MS), /less than a day/)
  })
})

describe('the rules in the terms: an administrator that makes an election part of a poll', () => {
  it('has registrars told that the rules apply to the whole poll', () => {
    const shown = (uuid: string): string => {
      const { companion, ...draft } = aDraftWith(COMPANION, { uuid, questions: RULED_QUESTIONS })
      return termsText({ draft, companion })
    }
    assert.match(shown(`${'A'.repeat(28)}11`), /all groups of voters together/)
    assert.doesNotMatch(shown('A'.repeat(14)), /all groups/)
  })
})

describe("the administrator in the terms: an administrator that copies another one's draft under a new id", () => {
  it('is named in the list of a desk, and in the terms before a registrar signs', () =>
    atADesk(
      async ({ chain, restart }) => {
        const real = aDeskDraft()
        const copy = { ...real, uuid: 'CopyCopyCopyCo' }
        for (const [i, draft] of [real, copy].entries()) {
          const name = `administrator ${i + 1}`
          extend(chain, [draftBy(chain, draft, name)])
        }
        const browser = await restart()
        const { text } = await browser.open('elections')
        assert.match(text, new RegExp(`${copy.uuid}(?:(?!</li>)[^])*Administrator: <bdi>administrator 2<`))
        const election = copy.uuid
        await bringList(browser, election, 'Ada\nBen\n')
        const codes = await browser.open(`codes?election=${election}`)
        assert.match(codes.text, /Administrator<.*administrator 2<.*Election id.*CopyCopyCopyCo/s)
      },
      { administrators: 2, registrars: 3 },
    ))
})

const FAR = { opensAt: 9e15, closesAt: Number.MAX_SAFE_INTEGER }

/** Returns a network whose chain has a draft with these times, the longest name and the most weight. */
async function aNetworkWithFarDraft(): Promise<{ readonly network: NodeNetwork; readonly uuid: string }> {
  const network = aNodeNetwork(1, undefined, undefined, { protocolVersion: 3 })
  await network.start(0)
  const draft = aDraft({ ...FAR, name: '"\n\\'.padEnd(MAX_TEXT_BYTES, '$&'), description: '' })
  const prepared = aPreparation(network.networkId, draft, aRoll(2, [MAX_TOTAL_WEIGHT - 1n]), true)
  for (const one of [prepared.draft, ...prepared.chunks, ...prepared.signatures.slice(0, 2)])
    await throughOlderNode(network, 0, one)
  await network.run(5000)
  assert.equal(network.record(0, draft.uuid)?.phase, 'draft')
  return { network, uuid: draft.uuid }
}

// Drafts of protocol versions 1 to 3 may have times that no calendar has, and a chain keeps them for good.
describe('a draft with the time 9e15', () => {
  it('leaves the status, the health and the metrics of a node readable', async () => {
    const { network } = await aNetworkWithFarDraft()
    const { node, failures } = network.running.get(0)!
    const endpoints = [
      ...createOperatorEndpoints({ diagnostics: () => node.diagnostics(), vitals: () => node.vitals() }),
      createMetrics().createEndpoint(node, { ...network.disks[0]!, keyHolder: network.disks[0]!.lastSigned }),
    ]
    for (const { path, answer } of endpoints) assert.equal((await answer({})).status, 200, path)
    assert.deepEqual(failures, [])
    await network.stopAll()
  })

  it('leaves the addresses for software readable', async () => {
    const { network, uuid } = await aNetworkWithFarDraft()
    const transport = network.hub.transport('pages')
    await transport.start()
    const peer = await transport.dial(network.running.get(0)!.transport.addresses()[0]!)
    const answer: HttpResponder = (protocol, _, request, signal) =>
      transport.request(peer, protocol, request, signal)
    const { genesis, networkId } = network
    const api = createPublicApiHandler(
      await openApiReader({ genesis: genesisFile(genesis), networkId }, answer),
    )
    for (const address of ['elections.json', 'elections.csv', `elections/${uuid}.json`]) {
      const { status, file } = (await api(address, true)) as ApiResponse
      assert.equal(status, 200, address)
      assert.match(Buffer.from(file.content).toString(), /9999-12-31T23:59:59.999Z/)
    }
    await network.stopAll()
  })

  it('is written as a time by commands, the desk and letters, in every time zone', () => {
    for (const time of Object.values(FAR)) {
      const texts = [isoTime(time), localTime(time), clockTime(time), formatOf(TEXTS).time(time)]
      for (const zone of ['Pacific/Kiritimati', 'Pacific/Pago_Pago'])
        texts.push(formatOf(TEXTS).timeWithZone(time, zone), createTimeWriter(readLanguage('en'), zone)(time))
      for (const text of texts) assert.match(text, /9999|10000/)
    }
  })
})
