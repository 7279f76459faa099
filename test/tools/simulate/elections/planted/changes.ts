/**
 * Faults in the rules for changes of plans, as protocol version 4 has them. `endings.ts` has those of version
 * 5.
 */
import type { PlantedBug } from '../../planted/types.ts'

const SEEDS = { from: 1, count: 150 }

export const CHANGES: readonly PlantedBug[] = [
  {
    name: 'one-registrar-changes',
    rule: 'a change needs as many registrars as the roll',
    edits: [
      {
        file: 'core/ledger/changes/requests.ts',
        find: '.length >= draft.registrarThreshold',
        replace: '.length >= 1',
      },
    ],
    convictedBy: ['consent'],
    profile: 'lone-registrar@4',
    seeds: SEEDS,
  },
  {
    name: 'retraction-ignored',
    rule: 'a retracted signature does not count',
    edits: [
      {
        file: 'core/ledger/changes/requests.ts',
        find: 'isMade = supportersOf(after)',
        replace: 'isMade = after.signers',
      },
    ],
    convictedBy: ['consent'],
    profile: 'lone-registrar@4',
    seeds: SEEDS,
  },
  {
    name: 'retracted-signature-replayed',
    rule: 'a registrar signs a request once, even if it retracts',
    edits: [
      {
        file: 'core/ledger/changes/requests.ts',
        find: 'if (pending.signers.includes(signer))',
        replace: 'if (supportersOf(pending).includes(signer))',
      },
    ],
    convictedBy: ['once'],
    profile: 'lone-registrar@4',
    seeds: SEEDS,
  },
  {
    name: 'old-request-revived',
    rule: 'a new closing or a standstill voids the signatures that meant the old situation',
    edits: [
      { file: 'core/ledger/state/update.ts', find: 'isVoid(entry.request.change.kind)', replace: 'false' },
    ],
    convictedBy: ['consent'],
    profile: 'lone-registrar@4',
    seeds: SEEDS,
  },
  {
    name: 'administrator-cancels-alone',
    rule: 'the administrator withdraws only a draft without a roll',
    edits: [
      {
        file: 'core/ledger/changes/requests.ts',
        find: 'if (record.roll !== undefined)',
        replace: 'if (false)',
      },
    ],
    convictedBy: ['consent'],
    profile: 'late-withdrawal@4',
    seeds: SEEDS,
  },
  {
    name: 'one-registrar-picks-spares',
    rule: 'signatures accept a roll only if they name the same spares',
    edits: [
      {
        file: 'core/ledger/roll/roll-signature.ts',
        find: 'hasSignedSpares(election.record, signer, spares, fingerprint)',
        replace: 'true',
      },
    ],
    convictedBy: ['eligible'],
    profile: 'lone-registrar@4',
    seeds: SEEDS,
  },
  {
    name: 'unused-spare-votes',
    rule: 'a spare votes only after it is given out',
    edits: [
      {
        file: 'core/ledger/ballots/ballot.ts',
        find: 'if (isUnusedSpare(record, rollIndex))',
        replace: 'if (false)',
      },
    ],
    convictedBy: ['one-vote'],
    profile: 'thief@4',
    seeds: SEEDS,
  },
  {
    name: 'strike-misses-new-code',
    rule: "a strike takes effect on the voter's current credential",
    edits: [
      {
        file: 'core/ledger/paper/paper.ts',
        find: 'excludeCredentialFromTally(next, rollIndexes.current, tally)',
        replace: 'excludeCredentialFromTally(next, rollIndexes.first, tally)',
      },
      {
        file: 'core/ledger/loading/load-lists.ts',
        find: 'yield findRollIndex(currentCredential(record, rollEntryAt(roll, firstIndex).credential))',
        replace: 'yield firstIndex',
      },
    ],
    convictedBy: ['one-vote'],
    profile: 'thief@4',
    seeds: SEEDS,
  },
  {
    name: 'paper-voter-gets-spare',
    rule: 'a voter on paper gets no new code',
    edits: [
      {
        file: 'core/ledger/changes/spares.ts',
        find: 'if (isStruckOff(election, voter))',
        replace: 'if (false)',
      },
    ],
    convictedBy: ['one-vote'],
    profile: 'thief@4',
    seeds: SEEDS,
  },
  {
    name: 'two-ballots-in-one-block',
    rule: 'the rule of one ballot also holds within a block',
    edits: [
      {
        file: 'core/ledger/ballots/ballot.ts',
        find: 'if (ballotsInBlock > 0 || hasBit(election.voted, rollIndex))',
        replace: 'if (false)',
      },
    ],
    convictedBy: ['one-vote'],
    profile: 'thief@4',
    seeds: SEEDS,
  },
  {
    name: 'partial-result',
    rule: 'a count waits for the other electorates and ballot papers',
    edits: [{ file: 'core/ledger/changes/hold.ts', find: ', ...others.map(votingEndOf)', replace: '' }],
    convictedBy: ['closing'],
    profile: 'thief@4',
    seeds: SEEDS,
  },
  {
    name: 'no-time-to-reopen',
    rule: 'a count waits after a standstill',
    edits: [{ file: 'core/ledger/changes/hold.ts', find: 'record.course?.reopenUntil ?? 0', replace: '0' }],
    convictedBy: ['closing'],
    profile: 'thief@4',
    seeds: SEEDS,
  },
  {
    name: 'rest-as-standstill',
    rule: 'a standstill begins when a block is due',
    edits: [{ file: 'core/ledger/blocks/clock.ts', find: 'restsUntil(state) ?? ', replace: '' }],
    convictedBy: ['rests'],
    profile: 'replay',
    seeds: { from: 3, count: 30 },
  },
  {
    name: 'few-ballots-decrypted',
    rule: 'after an early closing, a trustee asks its operator about too few ballots',
    edits: [{ file: 'core/ledger/record/secrecy.ts', find: 'closing?.leastVoters ?? 0', replace: '0' }],
    convictedBy: ['permission'],
    profile: 'thief@4',
    seeds: { ...SEEDS, from: 50 },
  },
  {
    name: 'cancelled-during-count',
    rule: 'registrars cannot cancel once trustees can decrypt',
    edits: [
      {
        file: 'core/ledger/changes/allowed.ts',
        find: "phase === 'decrypting' || phase === 'tallied'",
        replace: "(phase === 'decrypting' && kind !== 'cancel') || phase === 'tallied'",
      },
      {
        file: 'core/ledger/changes/requests.ts',
        find: "'open', 'sorting']",
        replace: "'open', 'sorting', 'decrypting']",
      },
      {
        file: 'core/ledger/state/lifecycle.ts',
        find: "'on-hold', 'sorting']",
        replace: "'on-hold', 'sorting', 'decrypting']",
      },
    ],
    convictedBy: ['cancelled'],
    profile: 'thief@4',
    seeds: SEEDS,
  },
  {
    name: 'restart-forgets-revocations',
    rule: 'a loaded state marks the revoked credentials',
    edits: [
      {
        file: 'core/ledger/loading/load-lists.ts',
        find: "if ('credential' in request.change)",
        replace: 'if (false)',
      },
    ],
    convictedBy: ['crash'],
    profile: 'thief@4',
    seeds: SEEDS,
  },
]
