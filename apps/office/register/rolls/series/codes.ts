/**
 * Makes one set of voting codes for several ballot papers. The directory is that of an ordinary election
 * whose uuid is the series' id, so letters and e-mails need nothing else. Its own roll is never published. It
 * also has `registers.zip`, and an ordinary directory for each paper, named by the paper's uuid.
 */

import { join } from 'node:path'
import { sumBigInts } from '../../../../../core/base/collections.ts'
import { itemsAt } from '../../../../../core/base/lists.ts'
import { choicesIn } from '../../../../../core/election/rules/choice.ts'
import { memberUuids } from '../../../../../core/ledger/record/series.ts'
import { say } from '../../../base/diagnostics/message.ts'
import { Refusal } from '../../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../../base/diagnostics/reporter.ts'
import type { PapersPlan } from '../../../network/queries/papers.ts'
import {
  type CredentialsOptions,
  type IssuedFiles,
  issueWithProgress,
  linksFor,
  sparesFor,
  type VoterTable,
  writeCodeSet,
} from '../../codes/credentials.ts'
import { pointsFor } from '../../codes/issue.ts'
import { warnOfWeights } from '../../codes/roll.ts'
import { wantedSpares } from '../../codes/wanted-spares.ts'
import { weightsOf } from '../../codes/weight-report.ts'
import { limitedPaperName, requireAllotment } from './allot.ts'
import { packRegisters, REGISTERS_FILE, type RollPaths } from './registers.ts'

export interface PapersCodes extends IssuedFiles {
  readonly voters: number
  readonly totalWeight: bigint
  /** The path of `registers.zip`, which takes the place of a roll. */
  readonly roll: string
  readonly papers: readonly { readonly election: string; readonly name: string; readonly voters: number }[]
}

/** Writes a code for each voter and a roll for each paper. */
export async function generatePapers(
  { id, series, spares: allowed, returnCodes }: PapersPlan,
  table: VoterTable,
  options: CredentialsOptions,
  reporter: Reporter,
): Promise<PapersCodes> {
  if (choicesIn(series).length > 0) throw new Refusal('draft-invalid', say.register.chosenPapers)
  const { out } = options
  const writing = { ...options, returnCodes, linkOf: linksFor(options) }
  const indexes = requireAllotment(series, table)

  const spares = sparesFor(
    table.voters,
    { election: id, spares: options.spares ?? wantedSpares(allowed) },
    reporter,
  )
  const lines = [...table.voters, ...spares]
  const made = await issueWithProgress(id, lines, reporter)
  const { roll, ...issued } = await writeCodeSet(out, { ...table, voters: lines }, made, {
    ...writing,
    isJoint: true,
  })

  const files = new Map<string, RollPaths>([[id, { roll, register: issued.register }]])
  const papers = []
  for (const [i, election] of memberUuids(id, series).entries()) {
    const voters = itemsAt(table.voters, indexes[i]!)
    const codes = itemsAt(made.credentials, indexes[i]!)
    const paperCodes = pointsFor(election, [...codes, ...made.credentials.slice(table.voters.length)])
    const paper = { ...table, voters: [...voters, ...spares] }
    const written = await writeCodeSet(join(out, election), paper, paperCodes, {
      ...writing,
      election,
      listOnly: true,
      omitsCodes: options.storesCodesOnce,
    })
    files.set(election, written)
    papers.push({ election, name: series.papers[i]!, voters: voters.length })
    warnOfWeights(voters, reporter, limitedPaperName(series, i))
  }

  const registers = join(out, REGISTERS_FILE)
  await packRegisters(registers, files)
  const totalWeight = sumBigInts(weightsOf(table.voters))
  return { ...issued, voters: table.voters.length, totalWeight, roll: registers, papers }
}
