/**
 * A Pedersen ceremony in which all members use the official tool, except one, which uses psephos. Each side
 * checks the other's messages. The steps are those of the tool (`setup generate-trustee-key-threshold`),
 * which needs a threshold below the number of members.
 */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { modOrder } from '../../../core/crypto/group.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { type Random, randomScalar } from '../../../core/crypto/random.ts'
import {
  ceremonyKeys,
  createCertificate,
  trusteeSeedOf,
  verifyCertificate,
} from '../../../core/election/dkg/certificate.ts'
import { combinedCoefficients, polynomialAt } from '../../../core/election/dkg/coefficients.ts'
import { createComplaint, judgeComplaint } from '../../../core/election/dkg/complaint.ts'
import { createMemberKey, verifyMemberKey } from '../../../core/election/dkg/member-key.ts'
import { thresholdParameters } from '../../../core/election/dkg/messages.ts'
import { createPublicPolynomial, verifyPublicPolynomial } from '../../../core/election/dkg/polynomial.ts'
import { createShare, decodeShare, openShare } from '../../../core/election/dkg/share.ts'
import { trusteesJson } from '../../../core/election/dkg/trustee-keys.ts'
import type { CeremonyKeys, PublicPolynomial, TrusteeCertificate } from '../../../core/election/dkg/types.ts'
import { parseTrustees, verifyTrustees } from '../../../core/election/dkg/verify-trustees.ts'
import type { TrusteePublicKey } from '../../../core/election/types.ts'
import type { ToolDirectory } from '../programs/belenios-tool.ts'
import { ceremonyStep, type ToolCeremonySize } from './tool-election.ts'
import {
  certificateJson,
  outputJson,
  parseCertificate,
  parseInput,
  parseOutput,
  parsePolynomial,
  polynomialJson,
  toSelf,
} from './tool-messages.ts'

/** The mistakes that the psephos member makes on purpose. */
export interface MixedFaults {
  readonly certificate?: boolean
  readonly coefficients?: boolean
  readonly share?: boolean
  readonly key?: boolean
}

/** Number of the member that uses psephos, counted from 1. */
export const OUR_MEMBER = 2

/** What all steps of the ceremony need. */
interface Run {
  readonly directory: ToolDirectory
  readonly context: ToolCeremonySize
  readonly random: Random
  readonly faults: MixedFaults
  readonly indexes: readonly number[]
  readonly keys: CeremonyKeys
}

/**
 * Runs the ceremony and checks all messages. Returns the ids of all members, and leaves the same files as
 * `runCeremony`.
 */
export function runMixedCeremony(
  directory: ToolDirectory,
  context: ToolCeremonySize,
  random: Random,
  faults: MixedFaults = {},
): readonly string[] {
  const indexes = Array.from({ length: context.size }, (_, i) => i + 1)
  const seed = trusteeSeedOf(random(64))
  const run: Run = { directory, context, random, faults, indexes, keys: ceremonyKeys(seed) }
  const { ids, certificates } = certify(run)
  directory.write(`${ids[OUR_MEMBER - 1]}.key`, seed)
  const polynomials = deal(run, ids, certificates)
  const outputs = openShares(run, ids, certificates, polynomials)
  finish(run, certificates, polynomials, outputs)
  return ids
}

const lines = (texts: readonly string[]): string => texts.map((text) => `${text.trim()}\n`).join('')
const contextOf = ({ context: { size, threshold } }: Run, index: number): readonly string[] => [
  '--threshold-context',
  `${index}/${threshold}/${size}`,
]

/** Steps 1 and 2: certificates. A member's id is the hash of its certificate's content. */
function certify(run: Run): {
  readonly ids: readonly string[]
  readonly certificates: readonly TrusteeCertificate[]
} {
  const { directory, context, keys, random, faults } = run
  const members = run.indexes.map((index) => {
    if (index !== OUR_MEMBER) {
      const id = ceremonyStep(directory, [...contextOf(run, index), '--step', '1']).trim()
      return { id, json: directory.read(`${id}.cert`) }
    }
    const own = createCertificate(context, faults.certificate === true ? 1 : index, keys, random)
    const json = certificateJson(context, index, own)
    return { id: toHex(sha256((JSON.parse(json) as { readonly message: string }).message)), json }
  })
  directory.write('certs.jsons', lines(members.map(({ json }) => json)))
  ceremonyStep(directory, ['--certs', 'certs.jsons', '--step', '2'])
  const certificates = members.map(({ json }) => parseCertificate(json))
  for (const [i, certificate] of certificates.entries())
    assert.equal(verifyCertificate(context, i + 1, certificate), true)
  return { ids: members.map(({ id }) => id), certificates }
}

/** Steps 3 and 4: polynomials and shares. The tool forwards the shares to their recipients. */
function deal(
  run: Run,
  ids: readonly string[],
  certificates: readonly TrusteeCertificate[],
): readonly PublicPolynomial[] {
  const { directory, context, keys, random, faults } = run
  const place = { context, certificates, index: OUR_MEMBER }
  const secret = Array.from({ length: context.threshold }, () => randomScalar(random))
  const signing = faults.coefficients === true ? ceremonyKeys('a stranger') : keys
  const shares = run.indexes.map((index) => {
    const value = modOrder(polynomialAt(secret, index) + (faults.share === true ? 1n : 0n))
    return unwrap(decodeShare(createShare(keys, certificates[index - 1]!.encryption, value, random)))
  })
  const memory = JSON.stringify({ polynomial: secret.map(String) })
  const ours = polynomialJson(
    createPublicPolynomial(place, signing, secret, random),
    toSelf(keys, certificates[OUR_MEMBER - 1]!, memory, random),
    shares,
  )
  const files = (index: number): readonly string[] => ['--key', `${ids[index - 1]}.key`, '--step', '3']
  const sent = run.indexes.map((index) =>
    index === OUR_MEMBER
      ? ours
      : ceremonyStep(directory, [...contextOf(run, index), '--certs', 'certs.jsons', ...files(index)]),
  )
  directory.write('polynomials.jsons', lines(sent))
  ceremonyStep(directory, ['--certs', 'certs.jsons', '--polynomials', 'polynomials.jsons', '--step', '4'])
  const polynomials = sent.map((json) => parsePolynomial(json).published)
  for (const [i, polynomial] of polynomials.entries())
    assert.deepEqual(verifyPublicPolynomial({ context, certificates, index: i + 1 }, polynomial), {
      ok: true,
      value: undefined,
    })
  return polynomials
}

/** Step 5: the tool opens the shares of psephos, and psephos opens those of the tool. */
function openShares(
  run: Run,
  ids: readonly string[],
  certificates: readonly TrusteeCertificate[],
  polynomials: readonly PublicPolynomial[],
): readonly string[] {
  const { directory, keys, random, faults } = run
  const recipient = certificates[OUR_MEMBER - 1]!
  const open = (): string => {
    const { shares } = parseInput(directory.read(`${ids[OUR_MEMBER - 1]}.vinput`))
    const sum = shares.reduce((total, share, i) => {
      const { coefficients } = polynomials[i]!
      const place = { dealer: certificates[i]!, recipient, index: OUR_MEMBER, coefficients }
      const complaint = createComplaint(keys.decryption, share, random)
      assert.equal(judgeComplaint(place, share, complaint), 'complainer')
      return total + unwrap(openShare(place, share, keys.decryption))
    }, 0n)
    const key = modOrder(sum)
    const memory = JSON.stringify({ decryption_key: String(key) })
    const shown = modOrder(key + (faults.key === true ? 1n : 0n))
    return outputJson(toSelf(keys, recipient, memory, random), createMemberKey(keys.signing, shown, random))
  }
  return run.indexes.map((index) => {
    if (index === OUR_MEMBER) return open()
    const id = ids[index - 1]!
    const args = ['--certs', 'certs.jsons', '--key', `${id}.key`, '--step', '5']
    return ceremonyStep(directory, args, directory.read(`${id}.vinput`))
  })
}

/** Step 6: the tool computes the parameters, and psephos must compute the same ones. */
function finish(
  { directory, context }: Run,
  certificates: readonly TrusteeCertificate[],
  polynomials: readonly PublicPolynomial[],
  outputs: readonly string[],
): void {
  const args = ['--certs', 'certs.jsons', '--polynomials', 'polynomials.jsons', '--step', '6']
  directory.write('threshold.json', ceremonyStep(directory, args, lines(outputs)))
  const combined = combinedCoefficients(polynomials.map(({ coefficients }) => coefficients))
  const keys: readonly TrusteePublicKey[] = outputs.map((json) => parseOutput(json).key)
  for (const [i, key] of keys.entries())
    assert.deepEqual(verifyMemberKey({ certificate: certificates[i]!, index: i + 1, combined }, key), {
      ok: true,
      value: undefined,
    })
  const parameters = thresholdParameters(
    context,
    keys.map((key, i) => ({ certificate: certificates[i]!, polynomial: polynomials[i]!, key })),
  )
  const json = `[["Pedersen",${directory.read('threshold.json').trim()}]]`
  assert.equal(trusteesJson([{ kind: 'pedersen', parameters }]), json)
  assert.deepEqual(verifyTrustees(unwrap(parseTrustees(json))), { ok: true, value: undefined })
}
