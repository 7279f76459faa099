/**
 * Hashes, secrets and caches that do not cover everything, and a fast path that decides otherwise than the
 * plain one.
 */
import type { Edit, PlantedBug } from '../../planted/types.ts'

const SEEDS = { from: 1, count: 40 }

const UNBOUND_SECRETS: readonly Edit[] = [
  {
    file: 'node/keys/trustee/dkg-secrets.ts',
    find: 'const value = derive(isEarlier)',
    replace: 'const value = derive(true)',
  },
  {
    file: 'node/keys/trustee/dkg-guard.ts',
    find: '(await decryptions.loadCeremonyRecord(file, subject)) ?? ',
    replace: '',
  },
]

export const PROOFS: readonly PlantedBug[] = [
  {
    name: 'trustee-vetoes-result',
    rule: 'a partial decryption proves its factors',
    edits: [
      {
        file: 'core/ledger/count/decryption.ts',
        find: 'if (factorProof &&',
        replace: 'if (false &&',
      },
    ],
    convictedBy: ['ending'],
    profile: 'false-factor',
    seeds: SEEDS,
  },
  {
    name: 'trustee-chooses-ranked-result',
    rule: 'a decryption of shuffled ballots proves its factors',
    edits: [
      {
        file: 'core/ledger/mixing/mixing.ts',
        find: 'if (factorProof &&',
        replace: 'if (false &&',
      },
    ],
    convictedBy: ['result'],
    profile: 'false-factor',
    // A ranked election comes first here. In an exchange the same bug spoils the roll, which `ending`
    // notices.
    seeds: { from: 16, count: 40 },
  },
  {
    name: 'second-ceremony-gives-the-key',
    rule: "a trustee's secrets are bound to the draft, and it answers each step once",
    edits: UNBOUND_SECRETS,
    convictedBy: ['secrecy'],
    profile: 'second-ceremony',
    seeds: SEEDS,
  },
  {
    name: 'quorum-makes-all-shuffles',
    rule: 'a trustee decrypts only under the draft for which it made its key',
    edits: UNBOUND_SECRETS,
    convictedBy: ['secrecy'],
    profile: 'own-shuffles',
    seeds: SEEDS,
  },
  {
    name: 'few-voters-through-the-cache',
    rule: "a trustee's verdict on a tally covers the number of voters",
    edits: [
      {
        file: 'node/safety/view-hashes.ts',
        find: '[ballots, ballotsRoot, voted, votedWeight,',
        replace: '[ballots, ballotsRoot, votedWeight,',
      },
    ],
    convictedBy: ['secrecy'],
    profile: 'one-voter',
    seeds: SEEDS,
  },
  {
    name: 'one-cent-over-without-proof',
    rule: 'a ballot of a budget with limits has a limit proof',
    edits: [
      {
        file: 'core/ledger/ballots/ballot.ts',
        find: 'if (limitProof?.length !==',
        replace: 'if (limitProof && limitProof.length !==',
      },
    ],
    convictedBy: ['limits'],
    profile: 'over-limit',
    seeds: SEEDS,
  },
  {
    name: 'one-cent-over-with-large-digit',
    rule: 'a limit proof shows that each digit is 0 or 1',
    edits: [
      {
        file: 'core/election/budgets/verify-limits.ts',
        find: 'const [u, v, ...w] =',
        replace: 'const v = 0n\n    const [u, , ...w] =',
      },
    ],
    convictedBy: ['limits'],
    profile: 'over-limit',
    seeds: SEEDS,
  },
  {
    name: 'one-cent-over-from-the-proposer',
    rule: 'a block verifies the limit proofs that the mempool has not seen',
    edits: [
      {
        file: 'core/ledger/ballots/ballot.ts',
        find: 'if (verified.ok && limitProof) {',
        replace: 'if (false) {',
      },
    ],
    convictedBy: ['limits'],
    profile: 'over-limit',
    seeds: SEEDS,
  },
  {
    name: 'uuid-that-is-a-mark',
    rule: 'the batch verifier searches for marks only in bytes that no other party chose',
    edits: [
      {
        file: 'core/election/batch-verification/batch-plan.ts',
        find: "markBallot(toHex(mark('uuid', 0)),",
        replace: 'markBallot(form.uuid,',
      },
      {
        file: 'core/election/batch-verification/batch-plan.ts',
        find: "uuid: '-'.repeat(utf8(uuid).length),",
        replace: 'uuid,',
      },
    ],
    // The node computes another id for a ballot than its voter does.
    convictedBy: ['result', 'crash'],
    profile: 'mark-as-uuid',
    seeds: SEEDS,
  },
]
