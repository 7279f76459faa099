/**
 * Shuffles and decrypts rankings, and verifies both steps, in this process and with the official tool. That
 * tool has no command that verifies only one step, so its figure is the difference between two runs of
 * `election verify --skip-ballot-check`, with and without the step in the archive. The figures are those of
 * processor time, which for the tool includes the start of its process. Run
 * `scripts/install-belenios-tool` first, or set BELENIOS_TOOL.
 */
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { writeArchive } from '../../../core/election/archive/archive.ts'
import { ownedDecryptionJson, payloadHash } from '../../../core/election/archive/events.ts'
import { aTalliedBoardOfAnyType } from '../../support/election/any-election.ts'
import { beleniosTool, inToolDirectory } from '../../support/programs/belenios-tool.ts'
import { bareMixingSeconds, measureBareSteps } from './bare-mixing.ts'
import { type BenchOptions, type BenchReporter, progress } from './report.ts'

const RANKING = { type: 'NonHomomorphic', question: 'In which order?', answers: ['a', 'b', 'c'] } as const

/** Runs `belenios-tool election ...`, and returns the first line that it prints and its processor time. */
function runTool(cwd: string, words: readonly string[]): { readonly json: string; readonly seconds: number } {
  const command = ['-c', 'time "$0" election "$@"', beleniosTool ?? 'belenios-tool', ...words]
  const env = { PATH: process.env.PATH, BELENIOS_USE_URANDOM: '1', TIMEFORMAT: '%U %S' }
  const { status, stdout, stderr } = spawnSync('bash', command, {
    cwd,
    env,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  })
  if (status !== 0) throw new Error(`${words.join(' ')}: ${stderr}`)
  const [user, system] = stderr.trim().split(/\s/).slice(-2)
  return { json: stdout.split('\n')[0]!, seconds: Number(user) + Number(system) }
}

/** Prints `make` and `verify` of `shuffle` and of `decryption`, and `shuffle.election`. */
export async function run(report: BenchReporter, { ballots: count }: BenchOptions): Promise<void> {
  progress(`making ${count} ballots`)
  const votes = Array.from({ length: count }, (_, voter) => ({ voter, answers: [[1, 2, 3]] }))
  const { board, election, keys } = aTalliedBoardOfAnyType({
    questions: [RANKING],
    voters: count,
    votes,
    trustees: 1,
  })
  const own = measureBareSteps(count)
  inToolDirectory((directory) => {
    const verify = (): number => {
      writeFileSync(join(directory.path, `${election.uuid}.bel`), writeArchive(1_800_000_000, board.entries))
      return runTool(directory.path, ['verify', '--skip-ballot-check']).seconds
    }
    const compare = (name: string, seconds: number, ofTool: number): void =>
      report(name, 1 / seconds, 'ciphertexts/s', {
        note: `${count} ciphertexts`,
        against: ['belenios-tool', count / ofTool],
      })
    /** Lets the tool add an event to the board, and returns the seconds that it took. */
    const add = (type: 'Shuffle' | 'PartialDecryption', ...words: string[]): number => {
      const { json, seconds } = runTool(directory.path, [...words, '--trustee-id=1'])
      board.append(type, json, ownedDecryptionJson(1, payloadHash(json)))
      return seconds
    }
    const tallied = verify()
    compare('shuffle.make', own.generators + own.shuffle, add('Shuffle', 'shuffle'))
    board.append('EndShuffles')
    const shuffled = verify()
    compare('shuffle.verify', own.generators + own.verifyShuffle, shuffled - tallied)
    const key = directory.write('key.json', `"${keys[0]}"`)
    compare('decryption.make', own.decrypt, add('PartialDecryption', 'decrypt', `--privkey=${key}`))
    verify()
    board.append('Result', directory.must(['election', 'compute-result']).trim())
    compare('decryption.verify', own.verifyDecryption + own.combine, verify() - shuffled)
  })
  const seconds = bareMixingSeconds(own, { ballots: 1, trustees: 3, verifiers: 4 })
  report('shuffle.election', 1000 * seconds, 'ms', { note: 'for each ballot, 3 trustees, 4 verifiers' })
}
