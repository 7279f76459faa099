/** Derived secrets, commitments and identifiers. */

import { createLogInStates } from '../../../../apps/enrolment/log-in/log-in-state.ts'
import { deriveUuid } from '../../../../apps/office/importing/drafts/exchange-drafts.ts'
import type { SigningKey } from '../../../../apps/office/network/session.ts'
import { fingerprintOf } from '../../../../apps/office/register/codes/fixed-registers.ts'
import type { RegisterEntry } from '../../../../apps/office/register/codes/register.ts'
import { ticketsHash } from '../../../../client/enrolment/receipts.ts'
import { GENERATOR } from '../../../../core/crypto/group.ts'
import { nextEvent } from '../../../../core/election/archive/events.ts'
import { ceremonyKeys } from '../../../../core/election/dkg/certificate.ts'
import { sendMessage } from '../../../../core/election/dkg/share.ts'
import { exchangeUuid, groupOf } from '../../../../core/election/exchange/exchange.ts'
import { withCompanionLine } from '../../../../core/election/rules/companion.ts'
import { credentialSecret } from '../../../../core/election/voters/credentials.ts'
import { logInNonce } from '../../../../core/election/voters/log-in.ts'
import { sealFingerprint } from '../../../../core/election/voters/seal.ts'
import { commitmentTo, sharesRoot } from '../../../../core/ledger/dkg/ceremony.ts'
import { seriesId } from '../../../../core/ledger/record/series.ts'
import { pollDrafts } from '../../../../core/ledger/record/verify-poll.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { sealWithPassphrase } from '../../../../node/keys/files/keystore.ts'
import { deriveMonthKey } from '../../../../node/keys/trustee-months.ts'
import {
  type CeremonyKeyContext,
  deriveCeremonyFileNumber,
  deriveCeremonySeed,
  deriveMandatoryTrusteeKey,
  derivePolynomial,
  deriveTrusteeSigningKey,
} from '../../../../node/keys/trustee-secrets.ts'
import { hashDraft } from '../../../../node/safety/view-hashes.ts'
import { aQuestion } from '../../../support/election/builders.ts'
import { aDraft } from '../../../support/ledger/ledger-builders.ts'
import type { ChallengeInputs, ChallengeRow } from './inputs.ts'

function placeOf(the: ChallengeInputs): CeremonyKeyContext {
  return { draftHash: the.bytes('draft hash'), members: [0, the.number('members')] }
}

/** A draft with its questions and times. */
function commonOf(the: ChallengeInputs): ElectionDraft {
  const questions = [aQuestion({ question: the.text('questions') })]
  return aDraft({ questions, opensAt: the.number('opening'), closesAt: 10 + the.number('closing') })
}

function wholeDraftOf(the: ChallengeInputs): ElectionDraft {
  const trustees = (name: string): ElectionDraft['mandatoryTrustees'] => [
    { name: 'A', publicKey: the.bytes(name) },
  ]
  return {
    ...commonOf(the),
    name: the.text('name'),
    description: the.text('description'),
    registrars: [the.bytes('registrars')],
    registrarThreshold: the.number("registrars' threshold"),
    mandatoryTrustees: trustees('mandatory trustees'),
    trustees: trustees('other trustees'),
    trusteeThreshold: the.number("trustees' threshold"),
  }
}

/** Two states that a desk has sealed. They differ, because each has a random nonce. */
const DESK_KEY = new Uint8Array(32)
const STATES = [0, 1].map(
  () => createLogInStates(DESK_KEY, () => 0).encrypt({ nonce: 'n', returnTo: 'r' }).state,
)

export const SECRETS: Readonly<Record<string, ChallengeRow>> = {
  "the secret of a letter's credential or a ticket": (the) =>
    credentialSecret(the.text('uuid'), the.credential('code')),
  "a trustee's signing key": (the) => deriveTrusteeSigningKey(the.bytes('seed')),
  'the draft hash': (the) => {
    const draft = { ...wholeDraftOf(the), uuid: the.text('uuid') }
    return hashDraft(the.bytes('network'), { draft, administrator: the.bytes('administrator') })
  },
  "a mandatory trustee's key": (the) =>
    deriveMandatoryTrusteeKey(the.bytes('seed'), placeOf(the), the.number('attempt')),
  "a member's seed": (the) => deriveCeremonySeed(the.bytes('seed'), placeOf(the), the.number('attempt')),
  "a member's two keys": (the) => ceremonyKeys(the.text("member's seed")),
  "a member's polynomial": (the) => {
    const place = { ...placeOf(the), memberKeys: [the.bytes("members' keys")] }
    return derivePolynomial(the.bytes('seed'), place, the.number('attempt'), 4)[the.number('index')]
  },
  "a trustee's secrets by the first derivation": (the) => {
    const [seed, attempt] = [the.bytes('seed'), the.number('attempt')]
    const place = { networkId: the.bytes('network'), uuid: the.text('uuid') }
    const [key, polynomial] = [
      deriveMandatoryTrusteeKey(seed, place, attempt),
      derivePolynomial(seed, place, attempt, 1),
    ]
    return { key, polynomial, seed: deriveCeremonySeed(seed, place, attempt) }
  },
  "a trustee's key of the next month": (the) =>
    deriveMonthKey({ month: 0, key: the.bytes('the key of a month'), isBackedUp: true }, 1),
  "the number of a trustee's file": (the) => deriveCeremonyFileNumber(the.bytes('seed'), the.text('uuid')),
  'the key and nonce of a share': (the) =>
    sendMessage(1n, GENERATOR, '', the.random('randomness')).data.subarray(0, 8),
  'the commitment to coefficients': (the) => {
    const act = { uuid: the.text('uuid'), attempt: the.number('attempt'), trustee: the.bytes('trustee') }
    return commitmentTo({ networkId: the.bytes('network'), ...act }, the.bytes('coefficients'))
  },
  'the commitment to shares': (the) => sharesRoot([the.bytes('shares')]),
  'an event of the board': (the) => {
    const parent = { hash: the.bytes('parent'), height: the.number('height') }
    return nextEvent(parent, the.either('type', 'Ballot', 'Result'), the.bytes('payload')).head.hash
  },
  'the nonce of a log-in': (the) =>
    logInNonce(
      the.bytes('network'),
      [{ election: the.text('uuids'), credential: the.bytes('tickets') }],
      the.bytes('salt'),
    ),
  "the tickets in an enrolment server's receipt": (the) =>
    ticketsHash([
      {
        election: the.text('uuids'),
        credential: the.text('tickets'),
        proof: the.text('proofs'),
        ballot: the.text('ballots'),
      },
    ]),
  'the verifier of a log-in (PKCE)': (the) =>
    createLogInStates(
      the.either("enrolment server's key", DESK_KEY, new Uint8Array(32).fill(1)),
      () => 0,
    ).open(the.either('state', STATES[0]!, STATES[1]!))?.verifier,
  'the uuid of an exchange': (the) => exchangeUuid(the.text('election'), the.number('number')),
  'the group of a ticket': (the) => groupOf(the.bytes('ticket'), 1000 + the.number('groups')),
  'the uuid of an election with exchanges': (the) => {
    const origin = { networkId: the.bytes('network'), administrator: the.bytes('administrator') }
    return deriveUuid(
      aDraft({ name: the.text('draft') }),
      { voters: the.number('plan of exchanges') },
      origin,
    )
  },
  'the id of a poll': (the) => {
    const names = { poll: 'A poll', electorates: [the.text('names')] }
    const draft = { ...commonOf(the), description: withCompanionLine('', the.text('companion')) }
    return pollDrafts(the.bytes('network'), the.bytes('administrator'), names, [draft]).id
  },
  'the id of a series': (the) => {
    const officers = { ...aDraft(), registrars: [the.bytes('officers')] }
    const series = {
      kind: 'papers',
      name: the.text('name'),
      nonce: the.text('nonce'),
      papers: [the.text('members')],
    } as const
    return seriesId(the.bytes('network'), DESK_KEY, officers, series)
  },
  'the fingerprint of a register': (the) => {
    const credential = the.bytes('credentials')
    const person = { name: the.text('people'), credentialOf: () => credential } as RegisterEntry
    return fingerprintOf([person], { privateKey: the.bytes("registrar's key") } as SigningKey)
  },
  'the fingerprint of a sealed register': (the) => {
    const lines = [{ credential: the.bytes('credentials'), owner: the.text('people') }]
    const register = { uuid: the.text('uuid'), isWeighted: false, roll: '', lines }
    return sealFingerprint(register, the.bytes('seal'), the.bytes('roll'))
  },
  'the key of a keystore': async (the) => {
    const protection = { passphrase: the.text('passphrase'), scryptN: the.either('cost', 1024, 2048) }
    return (await sealWithPassphrase(DESK_KEY, the.text('purpose'), protection, the.random('salt'))).cipher
      .tag
  },
}
