import { toHex } from '../../../../core/base/bytes.ts'
import { extend, keyOf } from '../../../support/ledger/ledger-builders.ts'
import { inTown, says } from '../../../support/office/town.ts'
import { runCommand } from '../../../support/processes/command-line.ts'

const UUID = 'MyFirstTownVote'
const QUESTION = { question: 'Pool?', answers: ['Yes', 'No'], min: 1, max: 1 }
const DRAFT = { uuid: UUID, name: 'Pool', questions: [QUESTION], opensAt: '+1h', closesAt: '+2h' }

describe('an election whose roll comes after the opening', () => {
  it('is refused before any preview, with what to do', () =>
    inTown(async ({ chain, administer, as, run, write, path }) => {
      await says(run('election', 'show', UUID), /unknown-election: .*psephos election list --/, 1)
      const trustees = [{ name: 'Notary', publicKey: toHex(keyOf('notary')) }]
      const file = write('election.json', JSON.stringify({ ...DRAFT, trustees }))
      await says(administer('draft', file), /is drafted/)
      const other = write('other.json', JSON.stringify({ ...DRAFT, trustees, closesAt: '+3h' }))
      await says(administer('draft', other), /^error: election-exists: .*cannot be changed/, 1)
      const list = ['--voters', write('voters.csv', 'name\nAda\nBen\nCy\n'), '--spares', '1']
      await says(
        runCommand(['credentials', 'generate', ...list, '--election', UUID, '--out', path('codes')]),
        /roll.json {8}public.* 1 spare code /s,
      )
      extend(chain, [], chain.state.head.time + 3_600_000)
      await says(
        as(1, 'roll', 'publish', UUID, path('codes/roll.json')),
        /^error: wrong-phase: .*new draft/,
        1,
      )
      await says(administer('draft', file), /^error: election-exists: .*has ended.*delete "uuid"/, 1)
      await says(run('election', 'show', UUID), /roll +none was accepted/)
    }))
})
