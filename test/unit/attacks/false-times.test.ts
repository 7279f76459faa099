/** An administrator drafts an election of one minute, and gives the registrar a file that says a week. */

import { strict as assert } from 'node:assert'
import { custodySection } from '../../../apps/desk/elections/custody.ts'
import { termsSection } from '../../../apps/desk/elections/terms.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { showTerms } from '../../../apps/office/records/terms.ts'
import { ENGLISH_RULES } from '../../../client/rules/index.ts'
import { exchangeQuestion } from '../../../core/election/internal.ts'
import { checkTransaction } from '../../../core/ledger/index.ts'
import { type ChainCommands, withChainCommands } from '../../support/client/chain-commands.ts'
import {
  aDraft,
  aPreparation,
  aRoll,
  extend,
  GENESIS_TIME,
  recordOf,
} from '../../support/ledger/ledger-builders.ts'
import { aNewestChain } from '../../support/ledger/newest-chain.ts'
import { runCommand } from '../cli/command-line.ts'

const DAY_MS = 86_400_000
const opensAt = GENESIS_TIME + 10 * DAY_MS
const { uuid, name } = aDraft()
const REFUSING = { ask: async () => 'no' }

/** Calls `use` with an election that is open for so long, and whose codes are in the directory `codes`. */
function withElection(ms: number, use: (commands: ChainCommands, rolls: () => number) => Promise<void>) {
  const chain = aNewestChain({ trustees: aDraft().mandatoryTrustees })
  const { draft, keys } = aPreparation(chain.networkId, aDraft({ opensAt, closesAt: opensAt + ms }), aRoll(1))
  extend(chain, [draft])
  extend(chain, keys)
  return withChainCommands(chain, async (commands) => {
    const list = commands.write('voters.csv', 'name\nAda\nBen\nCy\n')
    const out = commands.path('codes')
    await runCommand(['credentials', 'generate', '--voters', list, '--election', uuid, '--out', out])
    await use(commands, () => recordOf(chain, uuid).rolls.length)
  })
}

const WORDS = { ...ENGLISH_RULES, texts: TEXTS }

describe('an election whose times differ from those in the file of its administrator', () => {
  it('is shown as the chain has it to registrars who publish, check or sign its roll @long', () =>
    withElection(60_000, async ({ run, path, key }) => {
      const roll = path('codes/roll.json')
      for (const { exitCode, stderr } of [
        await run('roll', 'publish', uuid, roll, '--key', await key('registrar 1')),
        await run('roll', 'check', roll, '--election', uuid),
        await run('roll', 'sign', uuid, roll, '--key', await key('registrar 2')),
      ]) {
        assert.equal(exitCode, 0, stderr)
        assert.ok(stderr.includes(name) && stderr.includes(aDraft().questions[0]!.question), stderr)
        assert.match(stderr, /opens .*\n {2}closes .*, 1 minute later\nVoters have LESS THAN A DAY/)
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
    const chain = aNewestChain({ trustees: draft.mandatoryTrustees })
    extend(chain, [aPreparation(chain.networkId, draft, aRoll(1)).draft])
    const network = {
      offices: async () => ({ value: { ...chain.genesis, next: chain.genesis, nameOf: () => '' } }),
    }
    const record = recordOf(chain, uuid)
    const { text } = await custodySection({ texts: TEXTS, network } as never, { record } as never)
    assert.match(text, /transferable vote.*3/i)
  })

  it('is shown with a blank vote that it forbids, and with a warning of words that can change places', () => {
    const extra = JSON.stringify({ type: 'PreferentialVoting', method: 'STV', seats: 1, blank: false })
    const answers = ['\u05be Ann \u05be instead of \u05be Bob', 'Cy']
    const draft = aDraft({ questions: [{ type: 'NonHomomorphic', question: 'Council', answers, extra }] })
    const linesOf = (shown: typeof draft): string => {
      const lines: string[] = []
      showTerms({ draft: shown }, { progress: (line: string) => lines.push(line) } as never)
      return lines.join('\n')
    }
    assert.match(linesOf(draft), /no blank vote.*RIGHT TO LEFT/s)
    assert.doesNotMatch(linesOf(aDraft()), /RIGHT TO LEFT/)
    assert.match(termsSection(WORDS, { draft }, 'Town', 'UTC').text, /cannot leave this question blank/)
  })

  it('is shown with each of its grades, and with a warning of its translations', () => {
    const extra = JSON.stringify({
      type: 'ScoreVoting',
      method: 'MajorityJudgment',
      grades: ['Top', 'Good, Poor'],
    })
    const draft = aDraft({
      description: `Translations: ${'a'.repeat(64)}`,
      questions: [{ type: 'NonHomomorphic', question: 'Council', answers: ['A', 'B'], extra }],
    })
    const lines: string[] = []
    showTerms({ draft }, { progress: (line: string) => lines.push(line) } as never)
    assert.match(lines.join('\n'), /grade 2 of 2: Good, Poor.*TRANSLATIONS/s)
    assert.match(
      termsSection(WORDS, { draft }, 'Town', 'UTC').text,
      /<li><bdi>Good, Poor<.*has translations/s,
    )
  })

  it('cannot hide a question from the terms by making it look like an exchange', () => {
    const hidden = exchangeQuestion({ election: uuid, weight: 1n, group: 0, groups: 1, isReserve: false })
    const draft = aDraft({ questions: [...aDraft().questions, hidden] })
    const chain = aNewestChain({ trustees: draft.mandatoryTrustees })
    const sent = aPreparation(chain.networkId, draft, aRoll(1)).draft
    const checked = checkTransaction(chain.state, sent, chain.state.head.time)
    assert.match(checked.ok ? '' : checked.error.detail, /must be the only question/)
  })

  it('is shown at the desk with its length, and with a warning if that is short', () => {
    const shown = (ms: number): string =>
      termsSection(WORDS, { draft: aDraft({ opensAt, closesAt: opensAt + ms }) }, 'Town', 'UTC').text
    assert.match(shown(60_000), /Voting ends.*<br>1 minute<.*less than a day/s)
    assert.match(shown(1.5 * DAY_MS), /<br>1 day, 12 hours</)
    assert.doesNotMatch(shown(DAY_MS), /less than a day/)
  })
})
