import { strict as assert } from 'node:assert'
import { atADesk } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { soon } from '../../support/desk/ending.ts'
import { frozenPoll } from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import { decryptBy } from '../../support/ledger/endings.ts'
import { aBallot, beleniosOf, cast, extend, QUESTIONS } from '../../support/ledger/ledger-builders.ts'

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
