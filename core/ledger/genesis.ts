/**
 * Parses the genesis file, a JSON file that is the same, byte for byte, on every node of a network. Its
 * SHA-256 hash is the network id. All signed data contains that id, so a signature for one network is invalid
 * in every other (T15).
 *
 * The parser is strict. It refuses unknown fields, wrong types, parties that share a name or a public key,
 * and values beyond the limits.
 */
import { type CodedError, fromHex, fromUtf8, type Result, refuse, toHex, utf8 } from '../base/index.ts'
import { checkedJson, list, object, throwJsonError } from '../base/json/index.ts'
import { PUBLIC_KEY_BYTES, sha256 } from '../crypto/index.ts'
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

const LIMITS: Readonly<Record<keyof Parameters, readonly [number, number]>> = {
  blockIntervalMs: [0, limits.MAX_PARAMETER_MS],
  heartbeatMs: [1, limits.MAX_PARAMETER_MS],
  roundTimeoutMs: [1, limits.MAX_PARAMETER_MS],
  roundTimeoutStepMs: [0, limits.MAX_PARAMETER_MS],
  roundTimeoutCapMs: [1, limits.MAX_PARAMETER_MS],
  noticeBlocks: [limits.MIN_NOTICE_BLOCKS, limits.MAX_NOTICE_BLOCKS],
}

function name(value: unknown, where: string): string {
  if (typeof value !== 'string' || value.length === 0 || value.length > limits.MAX_NAME_LENGTH)
    throwJsonError(where, `must be a text of 1 to ${limits.MAX_NAME_LENGTH} characters`)
  if (/\p{C}/u.test(value)) throwJsonError(where, 'must not contain control characters')
  return value
}

function address(value: unknown, where: string): string {
  if (typeof value !== 'string' || !isMultiaddr(value))
    throwJsonError(where, `must be a multiaddr of at most ${limits.MAX_ADDRESS_LENGTH} characters`)
  if (!isAddress(value)) throwJsonError(where, 'must end in /p2p/ and the peer id')
  return value
}

function isMultiaddr(text: string): boolean {
  return text.length <= limits.MAX_ADDRESS_LENGTH && /^(?:\/[!-.0-~]+)+$/.test(text)
}

export function isAddress(text: string): boolean {
  return isMultiaddr(text) && text.includes('/p2p/')
}

function wholeNumber(value: unknown, where: string, [min, max]: readonly [number, number]): number {
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < min || value > max)
    throwJsonError(where, `must be a whole number from ${min} to ${max}`)
  return value
}

export function party(item: unknown, where: string): Party {
  const fields = object(item, where, ['name', 'publicKey'])
  return {
    name: name(fields.name, `${where}.name`),
    publicKey: publicKey(fields.publicKey, `${where}.publicKey`),
  }
}

function validator(item: unknown, where: string): GenesisValidator {
  const { addresses, ...rest } = object(item, where, ['name', 'publicKey', 'addresses'])
  return {
    ...party(rest, where),
    addresses: list(addresses, `${where}.addresses`, [0, limits.MAX_ADDRESSES], address),
  }
}

function distinct<P extends Party>(read: readonly P[], where: string): readonly P[] {
  for (const field of ['name', 'publicKey'] as const) {
    const seen = new Set<string>()
    for (const [i, party] of read.entries()) {
      const value = field === 'name' ? party.name : toHex(party.publicKey)
      if (seen.has(value)) throwJsonError(`${where}[${i}].${field}`, `"${value}" is there twice`)
      seen.add(value)
    }
  }
  return read
}

function parameters(value: unknown): Parameters {
  const given = value === undefined ? {} : object(value, 'parameters', [], PARAMETER_NAMES)
  const read: { -readonly [K in keyof Parameters]: number } = { ...DEFAULT_PARAMETERS }
  for (const key of PARAMETER_NAMES)
    if (given[key] !== undefined) read[key] = wholeNumber(given[key], `parameters.${key}`, LIMITS[key])
  if (read.heartbeatMs < read.blockIntervalMs)
    throwJsonError('parameters.heartbeatMs', 'must not be below blockIntervalMs')
  if (read.roundTimeoutCapMs < read.roundTimeoutMs)
    throwJsonError('parameters.roundTimeoutCapMs', 'must not be below roundTimeoutMs')
  return read
}

/**
 * Returns the reason why these parameters would be invalid in a genesis file; undefined if they are valid.
 */
export function parametersFault(given: Parameters): string | undefined {
  const read = checkedJson('genesis-invalid', () => parameters(given))
  return read.ok ? undefined : read.error.detail
}

/**
 * Reads the protocol version. Version 1 is expressed by omitting the field, so that older releases can still
 * read the file.
 */
function protocolVersion(value: unknown): number {
  const version = wholeNumber(value, 'protocolVersion', [OLDEST_VERSION + 1, limits.MAX_PROTOCOL_VERSION])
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
  const parties = (value: unknown, where: string, min = 1): readonly Party[] =>
    distinct(list(value, where, [min, limits.MAX_PARTIES], party), where)
  return checkedJson('genesis-invalid', () => {
    const keys = ['network', 'time', 'validators', 'administrators', 'registrars', 'trustees']
    const fields = object(JSON.parse(text), 'genesis', keys, ['parameters', 'protocolVersion', 'practice'])
    if (fields.practice !== undefined && fields.practice !== true)
      throwJsonError('practice', 'must be true or absent')
    return {
      network: name(fields.network, 'network'),
      ...(fields.practice === true && { practice: true as const }),
      time: wholeNumber(fields.time, 'time', [0, Number.MAX_SAFE_INTEGER]),
      validators: distinct(
        list(fields.validators, 'validators', [1, limits.MAX_VALIDATORS], validator),
        'validators',
      ),
      administrators: parties(fields.administrators, 'administrators'),
      registrars: parties(fields.registrars, 'registrars'),
      trustees: parties(fields.trustees, 'trustees', 0),
      parameters: parameters(fields.parameters),
      ...(fields.protocolVersion !== undefined && {
        protocolVersion: protocolVersion(fields.protocolVersion),
      }),
    }
  })
}

export function genesisFile(genesis: Genesis): Uint8Array {
  const party = ({ name, publicKey }: Party) => ({ name, publicKey: toHex(publicKey) })
  const file = {
    network: genesis.network,
    ...(genesis.practice && { practice: true }),
    time: genesis.time,
    validators: genesis.validators.map((validator) => ({
      ...party(validator),
      addresses: validator.addresses,
    })),
    administrators: genesis.administrators.map(party),
    registrars: genesis.registrars.map(party),
    trustees: genesis.trustees.map(party),
    parameters: Object.fromEntries(PARAMETER_NAMES.map((name) => [name, genesis.parameters[name]])),
    ...(genesis.protocolVersion !== undefined && { protocolVersion: genesis.protocolVersion }),
  }
  return utf8(`${JSON.stringify(file, null, 2)}\n`)
}

export function networkIdOf(file: Uint8Array): Uint8Array {
  return sha256(file)
}

export function publicKey(value: unknown, where: string): Uint8Array {
  const key = typeof value === 'string' ? fromHex(value, PUBLIC_KEY_BYTES) : undefined
  return key ?? throwJsonError(where, `must be ${2 * PUBLIC_KEY_BYTES} lower-case hexadecimal digits`)
}
