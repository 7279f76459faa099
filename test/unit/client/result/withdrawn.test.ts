import { strict as assert } from 'node:assert'
import { markArchived } from '../../../../client/archive/audit-figures.ts'
import { addFigures, recordFigures } from '../../../../client/queries/record-figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { decisionJson } from '../../../../client/verdict/json.ts'
import type { Withdrawal } from '../../../../core/ledger/types.ts'
import { ruledFigures } from '../../../support/client/ruled-figures.ts'
import { agreed, atSecond, aVote, frozenWith, replacing } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import { aChain, extend, recordOf } from '../../../support/ledger/ledger-builders.ts'

function without(gone: Omit<Withdrawal, 'kind'>): ReturnType<typeof decisionJson>['questions'][number] {
  const figures = { ...ruledFigures(), withdrawn: [{ kind: 'withdraw', ...gone } as const] }
  return decisionJson(decide(figures)).questions[gone.question]!
}

const namesOf = (all: readonly { readonly name: string }[]): readonly string[] => all.map(({ name }) => name)

describe('a verdict after changes of plans', () => {
  it('passes over a withdrawn favourite, and says so', () => {
    const { winners, sentences, withdrawn, base } = without({ question: 1, answer: 2 })
    assert.deepEqual([namesOf(winners), withdrawn, base?.votes], [['007', '=1+1'], ['Ada'], 7])
    assert.ok(sentences.includes('Withdrawn, and so unable to win: Ada.'))
    assert.deepEqual(namesOf(without({ question: 2, answer: 1 }).winners), ['Left'])
    assert.deepEqual(namesOf(without({ question: 3, answer: 1 }).winners), ['Pool', 'Path'])
    assert.deepEqual(namesOf(without({ question: 4, answer: 0 }).winners), ['Blue'])
  })

  it("gives the seat of a withdrawn candidate to the list's next one", () => {
    const { elected, substitutes } = without({ question: 2, answer: 1, candidate: 1 }).lists![1]!
    assert.deepEqual([namesOf(elected), substitutes], [['Cy'], []])
  })

  it('is withheld if only one electorate has a withdrawal, or if an archive could hide one', () => {
    const withdrawn = [{ kind: 'withdraw', question: 1, answer: 2 } as const]
    assert.equal(addFigures([ruledFigures(), { ...ruledFigures(), withdrawn }])?.gap, 'other-candidates')
    const archived = markArchived(ruledFigures(), '', { provisions: { withdrawals: true } })
    assert.equal(decisionJson(decide(archived)).questions[1]!.reason, 'changes')
  })

  it("counts neither spares as voters, nor a thief's ballot as one of a voter on paper", () => {
    const chain = aChain()
    const uuid = frozenWith(chain, aDraftWith({ provisions: { spares: 2 } }), [5, 6])
    extend(chain, [], atSecond(10))
    extend(chain, [aVote(chain, uuid, 0)])
    extend(chain, agreed(chain, uuid, replacing(0, 5)))
    const { roll, voted, paper } = recordFigures(recordOf(chain, uuid))
    assert.deepEqual([roll?.voters, voted, paper], [5, 0, undefined])
  })

  it('names strikes that too few registrars have signed', () => {
    const figures = { ...ruledFigures(), paper: { struck: 0, undecided: 2, leftOut: 0 } }
    assert.match(decisionJson(decide(figures)).questions[0]!.sentences.join(), /too few registrars.*: 2\./)
  })
})
