/**
 * Parses the genesis file, a JSON file that is the same, byte for byte, on every node of a network. Its
 * SHA-256 hash is the network id. All signed data contains that id, so a signature for one network is invalid
 * in every other (T15).
 *
 * The parser is strict. It refuses unknown fields, wrong types, parties that share a name or a public key,
 * and values beyond the limits.
 */

import { fromHex, fromUtf8, toHex, utf8 } from '../base/bytes.ts'
import { checkedJson, list, object, throwJsonError, wholeNumber } from '../base/json/strict.ts'
import { present } from '../base/present.ts'
import { type CodedError, type Result, refuse } from '../base/result.ts'
import { sha256 } from '../crypto/hash.ts'
import { PUBLIC_KEY_BYTES } from '../crypto/signatures.ts'
import * as limits from './limits.ts'
import { PARAMETER_NAMES } from './parameters.ts'
import { NEWEST_VERSION, OLDEST_VERSION } from './protocol-version.ts'
import type { Genesis, GenesisValidator, Parameters, Party } from './types.ts'

/** Defaults for the parameters that a genesis file may omit, in milliseconds. */
export const DEFAULT_PARAMETERS = {
  blockIntervalMs: 100,
  heartbeatMs: 1000,
  roundTimeoutMs: 3000,
  roundTimeoutStepMs: 2000,
  roundTimeoutCapMs: 30_000,
} as const

const PARAMETER_RANGES: Readonly<Record<keyof Parameters, readonly [number, number]>> = {
  blockIntervalMs: [0, limits.MAX_PARAMETER_MS],
  heartbeatMs: [1, limits.MAX_PARAMETER_MS],
  roundTimeoutMs: [1, limits.MAX_PARAMETER_MS],
  roundTimeoutStepMs: [0, limits.MAX_PARAMETER_MS],
  roundTimeoutCapMs: [1, limits.MAX_PARAMETER_MS],
  noticeBlocks: [limits.MIN_NOTICE_BLOCKS, limits.MAX_NOTICE_BLOCKS],
}

function parseName(value: unknown, where: string): string {
  if (typeof value !== 'string' || value.length === 0 || value.length > limits.MAX_NAME_LENGTH)
    throwJsonError(where, `must be a text of 1 to ${limits.MAX_NAME_LENGTH} characters`)
  if (/\p{C}/u.test(value)) throwJsonError(where, 'must not contain control characters')
  return value
}

function parseValidatorAddress(value: unknown, where: string): string {
  if (typeof value !== 'string' || !isMultiaddr(value))
    throwJsonError(where, `must be a multiaddr of at most ${limits.MAX_ADDRESS_LENGTH} characters`)
  if (!isPeerMultiaddr(value)) throwJsonError(where, 'must end in /p2p/ and the peer id')
  return value
}

function isMultiaddr(text: string): boolean {
  return text.length <= limits.MAX_ADDRESS_LENGTH && /^(?:\/[!-.0-~]+)+$/.test(text)
}

/** Whether a text is a multiaddr with a peer id, as a validator's address must be. */
export function isPeerMultiaddr(text: string): boolean {
  return isMultiaddr(text) && text.includes('/p2p/')
}

export function parseParty(item: unknown, where: string): Party {
  const fields = object(item, where, ['name', 'publicKey'])
  return {
    name: parseName(fields.name, `${where}.name`),
    publicKey: parsePublicKey(fields.publicKey, `${where}.publicKey`),
  }
}

function parseValidator(item: unknown, where: string): GenesisValidator {
  const { addresses, ...party } = object(item, where, ['name', 'publicKey', 'addresses'])
  return {
    ...parseParty(party, where),
    addresses: list(addresses, `${where}.addresses`, [0, limits.MAX_ADDRESSES], parseValidatorAddress),
  }
}

function requireDistinctParties<P extends Party>(parties: readonly P[], where: string): readonly P[] {
  for (const field of ['name', 'publicKey'] as const) {
    const seen = new Set<string>()
    for (const [i, party] of parties.entries()) {
      const value = field === 'name' ? party.name : toHex(party.publicKey)
      if (seen.has(value)) throwJsonError(`${where}[${i}].${field}`, `"${value}" is there twice`)
      seen.add(value)
    }
  }
  return parties
}

function parseParties(value: unknown, where: string, min = 1): readonly Party[] {
  return requireDistinctParties(list(value, where, [min, limits.MAX_PARTIES], parseParty), where)
}

function parseParameters(value: unknown): Parameters {
  const given = value === undefined ? {} : object(value, 'parameters', [], PARAMETER_NAMES)
  const parameters: { -readonly [K in keyof Parameters]: number } = { ...DEFAULT_PARAMETERS }
  for (const name of PARAMETER_NAMES)
    if (given[name] !== undefined)
      parameters[name] = wholeNumber(given[name], `parameters.${name}`, PARAMETER_RANGES[name])

  if (parameters.heartbeatMs < parameters.blockIntervalMs)
    throwJsonError('parameters.heartbeatMs', 'must not be below blockIntervalMs')
  if (parameters.roundTimeoutCapMs < parameters.roundTimeoutMs)
    throwJsonError('parameters.roundTimeoutCapMs', 'must not be below roundTimeoutMs')
  return parameters
}

/**
 * Returns the reason why these parameters would be invalid in a genesis file; undefined if they are valid.
 */
export function parametersFault(given: Parameters): string | undefined {
  const parsed = checkedJson('genesis-invalid', () => parseParameters(given))
  return parsed.ok ? undefined : parsed.error.detail
}

/** Version 1 is expressed by omitting the field, so that older releases can still read the file. */
function parseProtocolVersion(value: unknown): number {
  const range = [OLDEST_VERSION + 1, limits.MAX_PROTOCOL_VERSION] as const
  const version = wholeNumber(value, 'protocolVersion', range)
  if (version > NEWEST_VERSION)
    throwJsonError(
      'protocolVersion',
      `is ${version}, and this release knows none above ${NEWEST_VERSION}: install a newer one`,
    )
  return version
}

export function parseGenesis(bytes: Uint8Array): Result<Genesis, CodedError<'genesis-invalid'>> {
  if (bytes.length > limits.MAX_GENESIS_BYTES)
    return refuse('genesis-invalid', `${bytes.length} bytes, at most ${limits.MAX_GENESIS_BYTES}`)
  const text = fromUtf8(bytes)
  if (text === undefined) return refuse('genesis-invalid', 'not UTF-8')

  return checkedJson('genesis-invalid', () => parseGenesisFields(JSON.parse(text)))
}

function parseGenesisFields(json: unknown): Genesis {
  const required = ['network', 'time', 'validators', 'administrators', 'registrars', 'trustees']
  const fields = object(json, 'genesis', required, ['parameters', 'protocolVersion', 'practice'])
  const { practice, protocolVersion } = fields
  if (practice !== undefined && practice !== true) throwJsonError('practice', 'must be true or absent')

  return present({
    network: parseName(fields.network, 'network'),
    practice: practice as true | undefined,
    time: wholeNumber(fields.time, 'time', [0, Number.MAX_SAFE_INTEGER]),
    validators: requireDistinctParties(
      list(fields.validators, 'validators', [1, limits.MAX_VALIDATORS], parseValidator),
      'validators',
    ),
    administrators: parseParties(fields.administrators, 'administrators'),
    registrars: parseParties(fields.registrars, 'registrars'),
    trustees: parseParties(fields.trustees, 'trustees', 0),
    parameters: parseParameters(fields.parameters),
    protocolVersion: protocolVersion === undefined ? undefined : parseProtocolVersion(protocolVersion),
  })
}

export function genesisFile(genesis: Genesis): Uint8Array {
  const formatParty = ({ name, publicKey }: Party) => ({ name, publicKey: toHex(publicKey) })

  // `JSON.stringify` leaves out the fields that are undefined.
  const file = {
    network: genesis.network,
    practice: genesis.practice ? true : undefined,
    time: genesis.time,
    validators: genesis.validators.map((validator) => ({
      ...formatParty(validator),
      addresses: validator.addresses,
    })),
    administrators: genesis.administrators.map(formatParty),
    registrars: genesis.registrars.map(formatParty),
    trustees: genesis.trustees.map(formatParty),
    parameters: Object.fromEntries(PARAMETER_NAMES.map((name) => [name, genesis.parameters[name]])),
    protocolVersion: genesis.protocolVersion,
  }
  return utf8(`${JSON.stringify(file, null, 2)}\n`)
}

export function networkIdOf(file: Uint8Array): Uint8Array {
  return sha256(file)
}

export function parsePublicKey(value: unknown, where: string): Uint8Array {
  const key = typeof value === 'string' ? fromHex(value, PUBLIC_KEY_BYTES) : undefined
  return key ?? throwJsonError(where, `must be ${2 * PUBLIC_KEY_BYTES} lower-case hexadecimal digits`)
}
