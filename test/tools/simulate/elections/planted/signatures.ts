/** People sign what they were not shown. */
import type { PlantedBug } from '../../planted/types.ts'

const SEEDS = { from: 1, count: 20 }

export const SIGNATURES: readonly PlantedBug[] = [
  {
    name: 'further-exchange-adds-votes',
    rule: "an exchange counts only with its election's registrars, and once for a weight and group",
    edits: [
      {
        file: 'core/ledger/record/exchange.ts',
        find: 'if (formatRegistrarsForComparison(exchange.draft) === formatRegistrarsForComparison(election.draft))\n    return undefined',
        replace: 'return undefined',
      },
      {
        file: 'core/ledger/record/exchange.ts',
        find: 'return draftedAt(record) > draftedAt(other)',
        replace: 'return false',
      },
      {
        file: 'core/ledger/record/exchange.ts',
        find: 'if (isGroupSlotFree(exchange, counting)) ',
        replace: '',
      },
    ],
    // The registrars also compare the total weight with their list. If they refuse the roll, the election
    // never opens.
    convictedBy: ['result', 'ending'],
    profile: 'further-exchange',
    seeds: SEEDS,
  },
  {
    name: 'strike-file-names-others',
    rule: "the desk checks another registrar's strikes against its own register",
    edits: [
      {
        file: 'apps/desk/model/paper/checked.ts',
        find: 'if (contradicts)',
        replace: 'if (false)',
      },
    ],
    convictedBy: ['result', 'inclusion'],
    profile: 'false-strike',
    seeds: SEEDS,
  },
  {
    name: 'roll-compared-by-numbers',
    rule: 'a registrar compares the people of a roll',
    edits: [
      {
        file: 'apps/office/register/codes/compare.ts',
        find: 'if (strangers.length + missing.length + reweighted.length > 0)',
        replace: 'if (register.length !== list.length)',
      },
    ],
    convictedBy: ['result'],
    profile: 'false-roll',
    seeds: SEEDS,
  },
  {
    name: 'institution-named-falsely',
    rule: "a draft cannot give an institution's name to another key",
    edits: [
      {
        file: 'core/ledger/drafts/new-draft.ts',
        find: 'findTrusteeNameError(chosen, genesis) ??',
        replace: '',
      },
    ],
    convictedBy: ['limits'],
    profile: 'false-name',
    seeds: SEEDS,
  },
  {
    name: 'one-desk-takes-a-vote',
    rule: 'an entry replaces or cancels another only if most servers hold it',
    edits: [
      {
        file: 'apps/enrolment/evidence/conflicts.ts',
        find: 'isCommon = reached !== undefined',
        replace: 'isCommon = true',
      },
    ],
    convictedBy: ['result', 'inclusion'],
    profile: 'stolen-log-in',
    seeds: SEEDS,
  },
  {
    name: 'one-desk-removes-a-voter',
    rule: 'a copy of a ticket gives way to the ticket with a proof',
    edits: [
      {
        file: 'apps/enrolment/evidence/conflicts.ts',
        find: 'return tied === undefined ? [best.person] : [best.person, tied.person]',
        replace: 'return claims.map(({ person }) => person)',
      },
    ],
    convictedBy: ['inclusion'],
    profile: 'copied-ticket',
    seeds: SEEDS,
  },
  {
    name: 'one-voter-in-two-groups',
    rule: 'a ticket in reserve belongs to the group of the first ticket',
    edits: [
      {
        file: 'apps/enrolment/entries/entry.ts',
        find: '?.groups}`) > 1)',
        replace: '?.groups}`) > 2)',
      },
    ],
    convictedBy: ['result'],
    profile: 'two-groups',
    seeds: SEEDS,
  },
  {
    name: 'letters-without-a-register',
    rule: 'letters without a register add no voter',
    edits: [
      {
        file: 'apps/enrolment/rolls/letters.ts',
        find: 'if (exchanges.get(election)?.isReserve !== true)',
        replace: 'if (false)',
      },
    ],
    convictedBy: ['result'],
    profile: 'bare-letters',
    seeds: SEEDS,
  },
  {
    name: 'unverified-address-counts',
    rule: 'an e-mail address counts only if the provider has verified it',
    edits: [
      {
        file: 'apps/enrolment/entries/people.ts',
        find: "return verified !== true && verified !== 'true'",
        replace: 'return verified === false',
      },
    ],
    convictedBy: ['result'],
    profile: 'unverified-address',
    seeds: SEEDS,
  },
]
