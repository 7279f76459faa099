/**
 * Three enrolment servers of an election with exchanges, as files of evidence, and the voters' entries in
 * them.
 */
import { generateKeyPairSync } from 'node:crypto'
import { join } from 'node:path'
import { type JWK, SignJWT } from 'jose'
import { EntryStore } from '../../../apps/enrolment/entries/entry-store.ts'
import { type EnrolmentTerms, indexExchanges } from '../../../apps/enrolment/entries/terms.ts'
import { type EvidenceHead, writeEvidence } from '../../../apps/enrolment/evidence/file.ts'
import type { Entry, HandedTicket } from '../../../client/api/enrolment-messages.ts'
import { fromHex, toHex } from '../../../core/base/bytes.ts'
import { createExchangeBallot } from '../../../core/election/exchange/ballot.ts'
import { groupOf } from '../../../core/election/exchange/exchange.ts'
import { anyBallotJson } from '../../../core/election/formats/ballot-json.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import { createEnrolment } from '../../../core/election/voters/enrolment.ts'
import { logInNonce } from '../../../core/election/voters/log-in.ts'
import { preparedElection } from '../../../core/ledger/record/exchange.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import { aChainWithExchanges, anExchangeDraft, ENROLLED } from '../ledger/exchange-builders.ts'
import { privateKeyOf, recordOf } from '../ledger/ledger-builders.ts'
import { anEnrolmentSigner } from './enrolment-server.ts'

export const SERVERS: readonly string[] = ['Athens', 'Corinth', 'Sparta']

/** A ticket, with its private code if the person who hands it in has that. */
export interface TestTicket {
  readonly handed: HandedTicket
  readonly code?: string
}

/** The contents of a server's evidence. */
export interface ServerContents {
  readonly entries: readonly Entry[]
  readonly head?: Partial<EvidenceHead>
  readonly keys?: readonly JWK[]
}

export interface TestEnrolment {
  readonly terms: EnrolmentTerms
  readonly providerKey: JWK
  /** The exchanges: groups 0 and 1 of weight 1, their reserves, and one for weight 5. */
  readonly uuids: readonly string[]
  /** A new ticket for the exchange with this number. */
  ticket(number: number): TestTicket
  /** An entry with a real log-in of `name@x.example`. Tickets with a code get a proof. */
  entry(name: string, tickets: readonly TestTicket[], claims?: object): Promise<Entry>
  /** Writes the evidence of a registrar's server, and returns its path. */
  evidence(directory: string, registrar: string, contents: ServerContents): Promise<string>
}

export function anEnrolment(): TestEnrolment {
  const drafts = [0, 1, 2, 3].map((i) => anExchangeDraft(i, { group: i % 2, groups: 2, isReserve: i > 1 }))
  drafts.push(anExchangeDraft(4, { weight: 5n }))
  const uuids = drafts.map(({ uuid }) => uuid)
  const chain = aChainWithExchanges(drafts)
  const network = toHex(chain.networkId)
  const terms: EnrolmentTerms = {
    network,
    election: ENROLLED.uuid,
    opensAt: 1_000_000,
    closesAt: 9_000_000,
    issuer: 'https://login.example/',
    audiences: ['a', 'b', 'c'],
    acr: [],
    person: { email: 'email' },
    exchanges: uuids.map(
      (uuid) => preparedElection(recordOf(chain, uuid), electionCeremony(chain.state, uuid)!)!.json,
    ),
  }
  const provider = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const providerKey = { ...(provider.publicKey.export({ format: 'jwk' }) as JWK), kid: 'one' }
  return {
    terms,
    providerKey,
    uuids,
    ticket: (number) => aTicket(terms, uuids[number]!),
    entry: async (name, given, claims = {}) => {
      const salt = systemRandom(32)
      const named = given.map(({ handed }) => ({ ...handed, credential: fromHex(handed.credential)! }))
      const nonce = logInNonce(chain.networkId, named, salt)
      const tickets = given.map(({ handed, code }) => {
        if (code === undefined) return handed
        return { ...handed, proof: toHex(createEnrolment(handed.election, nonce, code, systemRandom).proof) }
      })
      const person = { email: `${name}@x.example`, email_verified: true }
      const all = { iss: terms.issuer, aud: 'a', nonce, auth_time: 2000, iat: 2000, ...person, ...claims }
      const token = await new SignJWT(all)
        .setProtectedHeader({ alg: 'ES256', kid: 'one' })
        .sign(provider.privateKey)
      return { network, tickets, salt: toHex(salt), token }
    },
    evidence: async (directory, registrar, { entries, head, keys = [providerKey] }) => {
      const { book } = await EntryStore.open(createMemoryDatabase(), () => undefined)
      await book.keepKeys(keys)
      for (const [place, entry] of entries.entries())
        await book.enter({ entry, at: 1, nonce: toHex(systemRandom(32)), place, isTold: false })
      const path = join(directory, toHex(systemRandom(8)))
      const key = anEnrolmentSigner(network, ENROLLED.uuid, privateKeyOf(registrar), 1e7)
      await writeEvidence(path, { terms, electionName: 'E', registrar, ...head }, book, key)
      return path
    },
  }
}

function aTicket(terms: EnrolmentTerms, uuid: string): TestTicket {
  const { belenios, group, groups } = indexExchanges(terms).get(uuid)!
  for (;;) {
    const code = createCredential(systemRandom)
    const secret = credentialSecret(uuid, code)
    if (groupOf(publicCredential(secret), groups) !== group) continue
    const own = publicCredential(credentialSecret(ENROLLED.uuid, createCredential(systemRandom)))
    const ballot = createExchangeBallot(belenios, secret, own, systemRandom)
    return {
      code,
      handed: { election: uuid, credential: toHex(ballot.credential), ballot: anyBallotJson(ballot) },
    }
  }
}
