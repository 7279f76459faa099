import { say } from '../../../../apps/office/base/diagnostics/message.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { ANY, exits, failure } from '../../../support/doors/outcomes.ts'
import { extend, keyOf } from '../../../support/ledger/ledger-builders.ts'
import { inTown } from '../../../support/office/town.ts'
import { runCommand } from '../../../support/processes/command-line.ts'

const UUID = 'MyFirstTownVote'
const QUESTION = { question: 'Pool?', answers: ['Yes', 'No'], min: 1, max: 1 }
const DRAFT = { uuid: UUID, name: 'Pool', questions: [QUESTION], opensAt: '+1h', closesAt: '+2h' }

describe('an election whose roll comes after the opening', () => {
  it('is refused before any preview, with what to do', () =>
    inTown(async ({ chain, administer, as, run, write, path }) => {
      await exits(run('election', 'show', UUID), 1, failure('unknown-election', 'psephos election list'))
      const trustees = [{ name: 'Notary', publicKey: toHex(keyOf('notary')) }]
      const file = write('election.json', JSON.stringify({ ...DRAFT, trustees }))
      await exits(administer('draft', file), 0)
      const other = write('other.json', JSON.stringify({ ...DRAFT, trustees, closesAt: '+3h' }))
      await exits(
        administer('draft', other),
        1,
        failure('election-exists', say.publication.errors.differs({ name: 'Pool' })),
      )
      const list = ['--voters', write('voters.csv', 'name\nAda\nBen\nCy\n'), '--spares', '1']
      await exits(
        runCommand(['credentials', 'generate', ...list, '--election', UUID, '--out', path('codes')]),
        0,
        'roll.json',
        '1 spare',
      )
      extend(chain, [], chain.state.head.time + 3_600_000)
      await exits(
        as(1, 'roll', 'publish', UUID, path('codes/roll.json')),
        1,
        failure('wrong-phase', say.roll.errors.abandoned({ name: 'Pool', reason: ANY })),
      )
      await exits(
        administer('draft', file),
        1,
        failure('election-exists', '"uuid"', say.publication.errors.ended({ name: 'Pool' })),
      )
      await exits(run('election', 'show', UUID), 0)
    }))
})
