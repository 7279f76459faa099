/** Builds closed elections whose paper ballots wait to be counted. */

import { withReadTotals } from '../../../apps/office/network/queries/hidden-totals.ts'
import type { NumbersQuestion } from '../../../core/election/question-types.ts'
import type { ElectionRecord, PaperTotals } from '../../../core/ledger/types.ts'
import { privateKeyOf, keyOf as publicKeyOf } from '../basics/parties.ts'
import * as b from '../ledger/ledger-builders.ts'
import { soon } from './ending.ts'

export const MAYOR: NumbersQuestion = {
  type: 'NonHomomorphic',
  question: 'Who shall be mayor?',
  answers: ['Ada', 'Ben', '<Cy>'],
  extra: '{"type":"PreferentialVoting","blank":true,"method":"InstantRunoff"}',
}

/** Five ballots for {@link MAYOR}: one blank, one with a mistake, two equal ones, and an invalid one. */
export const MAYOR_TOTALS: Required<Omit<PaperTotals, 'sealed'>> = {
  ballots: 5,
  counts: [[]],
  details: {
    weight: 5n,
    invalid: [1n],
    numbers: [
      [
        { numbers: [0, 0, 0], count: 1 },
        { numbers: [1, 1, 3], count: 1 },
        { numbers: [2, 1, 0], count: 2 },
      ],
    ],
  },
}

/** The piles of {@link MAYOR_TOTALS}, with the answers in another order. */
export const MAYOR_CSV = 'Ben,Ada,<Cy>\n1,2,\n0,0,0\n1,1,3\n1,2,\n'

/** An election with a single registrar, at whose desk two people type the totals. */
export const ONE_SIGNER: b.ChainElectionOptions = {
  draft: { registrars: [b.keyOf('registrar 1')], registrarThreshold: 1 },
}

/** Closes an election in which the registrars have struck off five of six voters. */
export function aPaperElection(chain: b.TestChain, options: b.ChainElectionOptions = {}): string {
  const names = ['registrar 1', 'registrar 2'].slice(0, options.draft?.registrarThreshold)
  const draft = {
    questions: [MAYOR],
    ...options.draft,
    ...soon(chain),
    ...(options.draft?.registrarThreshold === 1 && ONE_SIGNER.draft),
  }
  const uuid = b.anOpenElection(chain, { voters: 6, ...options, draft })
  for (const name of names) b.extend(chain, [b.aStrike(chain, uuid, name, [1, 2, 3, 4, 5])])
  b.closeElection(chain, uuid)
  while (b.recordOf(chain, uuid).phase === 'sorting') b.extend(chain, [])
  return uuid
}

/** Returns a record with the hidden totals that the named registrar can read. */
export function readAs(record: ElectionRecord, name: string): ElectionRecord {
  return withReadTotals(record, { publicKey: publicKeyOf(name), privateKey: privateKeyOf(name) })
}
