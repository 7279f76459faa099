/** Writes the files of a dossier that follow from a result. `psephos verify` writes them again, and compares. */

import type { GroupResult } from '../../../../client/queries/group-result.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { textsFor } from '../../languages.ts'
import { fileOf, type PublicFile } from '../../model/public-files.ts'
import { writeRecountFiles } from './recount-files.ts'
import { describeGaps, resultTable } from './tables.ts'

/** Returns the workbook and the files of ballots. `poll` is given if the figures are its sum. */
export async function writeDossierTables(
  figures: ElectionFigures,
  language: string,
  timeZone: string,
  poll?: GroupResult,
): Promise<readonly PublicFile[]> {
  const texts = { ...(await textsFor(language)), timeZone }
  const table = await resultTable(texts, figures, poll && describeGaps(texts, poll))
  return [fileOf('result.xlsx', table), ...writeRecountFiles(figures)]
}
