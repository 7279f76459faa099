/**
 * Reads who holds the network's offices (validator, trustee, administrator and registrar). The genesis file
 * names only the first holders, so this module also reads the validators' later decisions, and the motions
 * that still wait for approvals.
 */

import { equalBytes } from '../../core/base/bytes.ts'
import type { CodedError, Result } from '../../core/base/result.ts'
import { decodeGovernanceProof, decodeValidatorsProof } from '../../core/ledger/proofs/queries-ssz.ts'
import { verifyGovernance, verifyValidators } from '../../core/ledger/proofs/verify-proofs.ts'
import { amendedAt, holdersOf } from '../../core/ledger/state/amendments.ts'
import type { Office } from '../../core/ledger/state/measure.ts'
import { findInstitution, type Institution } from '../../core/ledger/state/offices.ts'
import type { BlockHeader, Genesis, Party } from '../../core/ledger/types.ts'
import type { ReadAt } from '../api.ts'
import { findLonePeriod } from '../custody/lone-validator.ts'
import type { CertifiedGenesis, CertifiedGovernance, CertifiedValidators } from '../types.ts'
import { type ChainReader, type ProofCheck, queryFirst, queryProved } from './certified-reads.ts'

/**
 * Reads the validators of the next block. Also reads which validators have been convicted of signing
 * conflicting messages.
 */
export async function readValidators(reader: ChainReader): Promise<CertifiedValidators> {
  return readOffices(reader, 'validators', decodeValidatorsProof, verifyValidators)
}

/** Reads the validators' decisions, and the motions that wait for approvals. */
export async function readGovernance(reader: ChainReader): Promise<CertifiedGovernance> {
  return readOffices(reader, 'governance', decodeGovernanceProof, verifyGovernance)
}

async function readOffices<P, T>(
  reader: ChainReader,
  protocol: 'validators' | 'governance',
  decode: ProofCheck<P, T>['decode'],
  verify: (header: BlockHeader, proof: P) => Result<T, CodedError>,
): Promise<T & ReadAt> {
  const { head, value } = await queryProved(reader, protocol, new Uint8Array(0), {
    decode,
    verify: ({ header }, proof) => verify(header, proof),
  })
  return { ...value, height: head.header.height, time: head.header.time }
}

/**
 * Reads the current and former holders of each office, including those who joined after the genesis file was
 * written.
 */
export async function readGenesis(reader: ChainReader): Promise<CertifiedGenesis> {
  return officesAfter(reader, await readGovernance(reader))
}

/** Like {@link readGenesis}, for amendments that are already proved. */
export async function officesAfter(
  reader: ChainReader,
  governance: Parameters<typeof certifiedGenesis>[1],
): Promise<CertifiedGenesis> {
  const offices = certifiedGenesis(reader.trust.genesis, governance)
  const { lone } = offices
  if (lone?.endHeight === undefined) return offices
  // A header is enough, so a voter's page needs no code for whole blocks.
  const { header } = await queryFirst(reader, reader.light.createVerifiedHeaderQuery(lone.endHeight))
  return { ...offices, lone: { ...lone, endTime: header.time } }
}

/** Applies certified amendments to the genesis file. */
export function certifiedGenesis(
  genesis: Genesis,
  { amendments, height, time }: Pick<CertifiedGovernance, 'amendments' | 'height' | 'time'>,
): CertifiedGenesis {
  const network = { genesis, inside: { amendments } }
  const next = amendedAt(genesis, amendments, height + 1)
  const everyone = (office: Office, atHeight: number): readonly Party[] => {
    const joined = amendments
      .filter(({ measure, isAccepted }) => isAccepted && measure.from <= atHeight)
      .flatMap(({ measure }) => (measure.kind === 'offices' ? measure.changes : []))
      .flatMap((change) => (change.office === office && change.joining ? [change.joining] : []))
    return [...holdersOf(genesis, office), ...joined]
  }

  const institutionOf = (key: Uint8Array): Institution | undefined => {
    const found = findInstitution(network, key, height + 1) ?? findInstitution(network, key)
    return next.trustees.some(({ name }) => name === found?.holder.name) ? found : undefined
  }

  const renewTrustee = (trustee: Party): Party => {
    const present = institutionOf(trustee.publicKey)?.holder
    if (present === undefined) return trustee
    const { name, publicKey } = findInstitution(network, present.publicKey)?.holder ?? present
    const isSeated = next.trustees.some((seated) => equalBytes(seated.publicKey, publicKey))
    return isSeated && equalBytes(publicKey, trustee.publicKey) ? trustee : { name, publicKey }
  }

  return {
    height,
    time,
    next,
    institutionOf,
    renewTrustee,
    lone: findLonePeriod(genesis, amendments, height),
    at: (atHeight) => amendedAt(genesis, amendments, atHeight),
    everyone: (office) => everyone(office, height + 1),
    nameOf: (office, key, atHeight = height + 1) =>
      everyone(office, atHeight).findLast(({ publicKey }) => equalBytes(publicKey, key))?.name,
  }
}
