/**
 * Shuffles the encrypted rankings of an election and verifies the shuffle, in this process and with the
 * official tool. That tool has no command that only verifies a shuffle, so its figure is the difference
 * between two runs of `election verify --skip-ballot-check`, with and without the shuffle in the archive. The
 * figures are those of one thread, and the tool's begin with the start of its process. Run
 * `scripts/install-belenios-tool` first, or set BELENIOS_TOOL.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ownedDecryptionJson, payloadHash, writeArchive } from '../../core/election/index.ts'
import { createShuffle, numbersRows, parseShuffle, shuffleProblem } from '../../core/election/internal.ts'
import { aTalliedBoardOfAnyType } from '../support/election/any-election.ts'
import { beleniosTool, inToolDirectory } from '../support/programs/belenios-tool.ts'
import { timed } from './audit-vs-belenios.ts'
import { fastestMs, msOf, type Options, progress, type Report } from './report.ts'
import { random } from './sample.ts'

const RANKING = { type: 'NonHomomorphic', question: 'In which order?', answers: ['a', 'b', 'c'] } as const
const RUNS = 3

/** Prints `shuffle.make` and `shuffle.verify`. */
export async function run(report: Report, { ballots: count }: Options): Promise<void> {
  progress(`making ${count} ballots`)
  const votes = Array.from({ length: count }, (_, voter) => ({ voter, answers: [[1, 2, 3]] }))
  const { board, election, ballots } = aTalliedBoardOfAnyType({ questions: [RANKING], voters: count, votes })
  const [row = []] = numbersRows([RANKING], ballots)
  const tool = beleniosTool ?? 'belenios-tool'
  inToolDirectory((directory) => {
    const write = (): void =>
      writeFileSync(join(directory.path, `${election.uuid}.bel`), writeArchive(1_800_000_000, board.entries))
    const verify = [tool, 'election', 'verify', '--skip-ballot-check']
    write()
    const before = timed(verify, directory.path)
    const [json = ''] = directory.must(['election', 'shuffle', '--trustee-id=1']).split('\n')
    const shuffling = timed([tool, 'election', 'shuffle', '--trustee-id=1'], directory.path)
    board.append('Shuffle', json, ownedDecryptionJson(1, payloadHash(json)))
    write()
    const verifying = timed(verify, directory.path) - before
    const own = msOf(() => createShuffle(election, [row], random))
    const parsed = parseShuffle(json)
    if (!parsed.ok) throw new Error(parsed.error.detail)
    const { ciphertexts, proofs } = parsed.value
    const checked = fastestMs(RUNS, () => {
      const problem = shuffleProblem(election, row, ciphertexts[0]!, proofs[0]!)
      if (problem !== undefined) throw new Error(problem)
    })
    const note = `${count} ciphertexts`
    const against = (seconds: number) => ['belenios-tool', count / seconds] as const
    report('shuffle.make', (1000 * count) / own, 'ciphertexts/s', { note, against: against(shuffling) })
    report('shuffle.verify', (1000 * count) / checked, 'ciphertexts/s', { note, against: against(verifying) })
  })
}
