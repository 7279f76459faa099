import { strict as assert } from 'node:assert'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { soon } from '../../support/desk/ending.ts'
import { assertShows } from '../../support/desk/shows.ts'
import { officeTexts } from '../../support/desk/texts.ts'
import { aBudget } from '../../support/election/budgets.ts'
import { frozenPoll } from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import { aCountedBudget } from '../../support/ledger/counted-budgets.ts'
import { decryptBy } from '../../support/ledger/endings.ts'
import {
  aBallot,
  aChain,
  beleniosOf,
  cast,
  extend,
  QUESTIONS,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'

describe('the declaration of an election with two questions', () => {
  it('shows a lot in the row of its own question', () =>
    atADesk(async ({ browser, chain }) => {
      const [question] = QUESTIONS
      const questions = ['Mayor?', 'Lido?'].map((text) => ({ ...question!, question: text }))
      const rules = {
        questions: [
          { kind: 'seats', seats: 1 },
          { kind: 'seats', seats: 1 },
        ],
      } as const
      const draft = aDraftWith({ rules, provisions: {} }, { ...soon(chain), questions })
      const [uuid = ''] = frozenPoll(chain, [draft])
      extend(chain, [], draft.opensAt)
      const choices = [
        [
          [1, 0],
          [1, 0],
        ],
        [
          [0, 1],
          [1, 0],
        ],
      ]
      extend(
        chain,
        choices.map((choice, voter) => cast(aBallot(beleniosOf(chain, uuid), voter, choice))),
      )
      extend(chain, [], draft.closesAt)
      decryptBy(chain, uuid)

      const form = formFields((await browser.open(`declare?election=${uuid}`)).text)
      const { text } = await browser.post('declare', { ...form, 'place-1': '1' })
      const rows = text.match(/<tr class="is-.*?<\/tr>/gs)!.slice(0, 2)
      assert.deepEqual(
        rows.map((row) => [/Mayor|Lido/.exec(row)?.[0], /\blot\b|\btied\b/.test(row)]),
        [
          ['Mayor', true],
          ['Lido', false],
        ],
      )
    }))
})

describe('two ties of a budget, of which a lot brings about the second', () => {
  const budget = aBudget({ costs: [600, 700, 300, 300] }, { kind: 'ranks', min: 1, max: 2, values: [2, 1] })
  const count = (chain: TestChain): string =>
    aCountedBudget(chain, [budget], [[[1, 0, 2, 0]], [[0, 1, 0, 2]]], soon(chain))

  it('are asked one after the other at the desk', () =>
    atADesk(async ({ browser, chain }) => {
      let { text } = await browser.open(`declare?election=${count(chain)}`)
      for (const first of ['1', '3'])
        ({ text } = await browser.post('declare', { ...formFields(text), 'place-1': first }))
      assertShows(text, officeTexts.declaration.lot, 'Project 2', 'Project 1', 'Project 4', 'Project 3')
    }))

  it('make the command suggest the whole lot', () => {
    const chain = aChain()
    const uuid = count(chain)
    return withChainCommands(chain, async ({ run, key }) => {
      const signer = ['--key', await key('registrar 1'), '--yes']
      const declare = (...projects: readonly number[]) =>
        run('election', 'declare', uuid, ...signer, '--lot', ...projects.map((k) => `Project ${k}`))
      const whole = '--lot "Project 2" "Project 1" "Project 3" "Project 4"'
      const { stderr } = await declare(2, 1)
      assert.match(stderr, /your lot fits/)
      assertShows(stderr, whole)
      assertShows((await declare(2, 1, 3)).stderr, whole)
      assert.equal((await declare(2, 1, 4, 3)).exitCode, 0)
    })
  })
})
