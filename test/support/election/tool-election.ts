/**
 * Runs whole elections with the official tool, like its own demonstration scripts, and keeps the archive
 * after each step.
 */
import { createHash } from 'node:crypto'
import type { ToolDirectory } from '../programs/belenios-tool.ts'
import { pack, unpack } from './archive-files.ts'

export interface ToolCeremonySize {
  readonly size: number
  readonly threshold: number
}

export interface ToolElectionOptions {
  /** Questions in Belenios' JSON. */
  readonly questions: readonly unknown[]
  /** The weight of each voter; undefined for a roll without weights. */
  readonly weights: readonly (bigint | undefined)[]
  /** The votes, in order. */
  readonly votes: readonly { readonly voter: number; readonly answers: readonly unknown[] }[]
  /** Number of mandatory trustees, who must all decrypt. */
  readonly singles: number
  /** Additional trustees with a threshold. `ceremony` replaces {@link runCeremony} and returns the same. */
  readonly threshold?: ToolCeremonySize & { readonly ceremony?: typeof runCeremony }
  /**
   * The numbers of the trustees that shuffle the ballots, in order. Only for questions of type
   * NonHomomorphic.
   */
  readonly shufflers?: readonly number[]
  /**
   * Adds what the official server writes and the tool does not: names of trustees, the language, the
   * certificate of the roll.
   */
  readonly asServer?: boolean
  /** Before enough correct decryptions arrive, one more member sends a wrong one. */
  readonly wrongDecryption?: boolean
}

export interface ToolElection {
  readonly uuid: string
  /** The archive after each step. The last one is complete. */
  readonly archives: readonly Uint8Array[]
  /** The result's JSON. */
  readonly result: string
}

/** Runs the election in the directory, which must be empty. */
export function runToolElection(directory: ToolDirectory, options: ToolElectionOptions): ToolElection {
  const uuid = directory.must(['setup', 'generate-token']).trim()
  const group = ['--group', 'Ed25519']
  const setup = (...args: readonly string[]): string => directory.must(['setup', ...args])
  const archives: Uint8Array[] = []
  const snapshot = (): void => {
    archives.push(directory.readBytes(`${uuid}.bel`))
  }
  const add = (type: string, payload = ''): void => {
    directory.must(['archive', 'add-event', `--type=${type}`], payload)
    snapshot()
  }
  const names = options.weights.map(
    (weight, voter) => `v${voter}@example.org${weight === undefined ? '' : `,v${voter},${weight}`}`,
  )
  directory.write('voters.txt', `${names.join('\n')}\n`)
  setup('generate-credentials', '--uuid', uuid, ...group, '--file', 'voters.txt')
  const file = (suffix: string): string => directory.list().find((name) => name.endsWith(suffix)) ?? ''
  const credentials = Object.values(JSON.parse(directory.read(file('.privcreds'))) as Record<string, string>)
  directory.write('public_creds.json', directory.read(file('.pubcreds')))
  const { threshold } = options
  const members = threshold === undefined ? [] : (threshold.ceremony ?? runCeremony)(directory, threshold)
  for (let made = 0; made < options.singles; made++) setup('generate-trustee-key', ...group)
  const singles = directory.list().filter((name) => name.endsWith('.pubkey'))
  const keys = singles.map((name) => directory.read(name)).join('')
  directory.write(
    'public_keys.jsons',
    options.asServer ? keys.replace(/\}$/gm, ',"name":"Trustee é"}') : keys,
  )
  setup('make-trustees')
  directory.write(
    'questions.json',
    JSON.stringify({ description: 'By the tool.', name: 'Tool', questions: options.questions }),
  )
  setup('make-election', '--uuid', uuid, ...group, '--template', 'questions.json')
  if (options.asServer)
    directory.write(
      'election.json',
      directory.read('election.json').replace(/(?:,"language":.*)?\}\s*$/, ',"language":["fr","ltr"]}'),
    )
  directory.must(['archive', 'init'])
  if (options.asServer)
    directory.write(`${uuid}.bel`, withCertificate(directory.readBytes(`${uuid}.bel`), uuid))
  snapshot()
  for (const { voter, answers } of options.votes) {
    directory.write('credential', `${credentials[voter]}\n`)
    directory.write('choice', JSON.stringify(answers))
    add(
      'Ballot',
      directory.must(['election', 'generate-ballot', '--privcred', 'credential', '--choice', 'choice']),
    )
  }
  add('EndBallots')
  add('EncryptedTally', directory.must(['election', 'compute-encrypted-tally']))
  for (const owner of options.shufflers ?? [])
    add('Shuffle', directory.must(['election', 'shuffle', `--trustee-id=${owner}`]))
  if (options.shufflers !== undefined) add('EndShuffles')
  const decrypt = (command: string, owner: number, ...keys: readonly string[]): void =>
    add('PartialDecryption', directory.must(['election', command, ...keys, '--trustee-id', String(owner)]))
  const keysOf = (id: string): readonly string[] => ['--key', `${id}.key`, '--decryption-key', `${id}.dkey`]
  const first = options.wrongDecryption ? 1 : 0
  if (options.wrongDecryption) {
    const owner = String(singles.length + 1)
    const right = directory.must([
      'election',
      'decrypt-threshold',
      ...keysOf(members[0]!),
      '--trustee-id',
      owner,
    ])
    add('PartialDecryption', withWrongProof(right))
  }
  for (const [index, id] of members.slice(first, first + (threshold?.threshold ?? 0)).entries())
    decrypt('decrypt-threshold', singles.length + first + index + 1, ...keysOf(id))
  for (const [index, name] of singles.entries())
    decrypt('decrypt', index + 1, '--privkey', name.replace('.pubkey', '.privkey'))
  const result = directory.must(['election', 'compute-result'])
  add('Result', result)
  return { uuid, archives, result: result.trim() }
}

/** Changes one response in the output of `decrypt`, which is the decryption and a line with its hash. */
function withWrongProof(printed: string): string {
  const [decryption = '', ...rest] = printed.split('\n')
  const wrong = decryption.replace(/("response":")\d+/, '$112345')
  return [wrong, ...rest].join('\n').replace(hashOf(decryption), hashOf(wrong))
}

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex')

/**
 * Adds the certificate of a credential server to the Setup event of a new archive, as Belenios releases from
 * 3.2.0 on write it.
 */
function withCertificate(archive: Uint8Array, uuid: string): Uint8Array {
  const [header, election, trustees, roll, setup, event] = unpack(archive)
  const key = (JSON.parse(election!.text) as { readonly public_key: string }).public_key
  const certificate = JSON.stringify({
    uuid,
    voter_list_length: (JSON.parse(roll!.text) as readonly string[]).length,
    public_creds_hash: hashOf(roll!.text),
    verification_key: key,
    encryption_key: key,
  })
  const payload = setup!.text.replace(/\}$/, `,"credentials_certificate":"${hashOf(certificate)}"}`)
  return pack([
    header!,
    election!,
    trustees!,
    roll!,
    { kind: 'data', text: certificate },
    { kind: 'data', text: payload },
    { kind: 'event', text: event!.text.replace(hashOf(setup!.text), hashOf(payload)) },
  ])
}

/** Runs one step of a ceremony. */
export function ceremonyStep(directory: ToolDirectory, args: readonly string[], input = ''): string {
  return directory.must(['setup', 'generate-trustee-key-threshold', '--group', 'Ed25519', ...args], input)
}

/**
 * Runs the Pedersen ceremony step by step. Returns the members' ids in order. Leaves `threshold.json`, and
 * for each member `ID.key` (its seed) and `ID.dkey` (its encrypted share).
 */
export function runCeremony(
  directory: ToolDirectory,
  { size, threshold }: ToolCeremonySize,
): readonly string[] {
  const step = (args: readonly string[], input?: string): string => ceremonyStep(directory, args, input)
  const context = (index: number): readonly string[] => [
    '--threshold-context',
    `${index + 1}/${threshold}/${size}`,
  ]
  const certificates = ['--certs', 'certs.jsons']
  const ids = Array.from({ length: size }, (_, index) => step([...context(index), '--step', '1']).trim())
  directory.write('certs.jsons', ids.map((id) => directory.read(`${id}.cert`)).join(''))
  step([...certificates, '--step', '2'])
  const polynomials = ids.map((id, index) =>
    step([...context(index), ...certificates, '--key', `${id}.key`, '--step', '3']),
  )
  directory.write('polynomials.jsons', polynomials.join(''))
  step([...certificates, '--step', '4', '--polynomials', 'polynomials.jsons'])
  const outputs = ids.map((id) =>
    step([...certificates, '--key', `${id}.key`, '--step', '5'], directory.read(`${id}.vinput`)),
  )
  directory.write(
    'threshold.json',
    step([...certificates, '--step', '6', '--polynomials', 'polynomials.jsons'], outputs.join('')),
  )
  return ids
}
