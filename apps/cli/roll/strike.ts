/** Implements `psephos roll strike` and `unstrike`. */

import { requireNameless } from '../../office/acts/code-change/named-voter.ts'
import {
  findListedVoters,
  type PaperFile,
  planListStrikes,
  type RegisterOptions,
  withDoubts,
} from '../../office/acts/strike/list-strikes.ts'
import { planStrikeRetraction, STRIKE, STRIKE_RETRACTION } from '../../office/acts/strike/strike.ts'
import { planUnstrike } from '../../office/acts/strike/unstrike.ts'
import { isFailure, ofFile } from '../../office/base/error.ts'
import { mapVoters } from '../../office/importing/voters/voter-list.ts'
import type { VoterFileOptions } from '../../office/importing/voters/voters-file.ts'
import { matchColumns } from '../../office/register/turnout/matched-columns.ts'
import {
  findPaperVoters,
  loadKnownVoters,
  type PaperOptions,
  scannedVoters,
} from '../../office/register/turnout/paper-voters.ts'
import { readScans } from '../../office/register/turnout/scans.ts'
import { confirmAndSign } from '../change/signing.ts'
import { runAct } from '../confirm.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { sayDeclined } from '../prompter.ts'
import { type ListPrompter, loadListSource } from '../voters.ts'
import { confirmStationList } from './marked-list.ts'

interface StrikeOptions extends OfficeKeyOptions, RegisterOptions, ListOptions {
  readonly retract?: boolean
}

/** With `station`, the file has the paper codes that this polling station has scanned. */
type ListOptions = PaperOptions & VoterFileOptions & { readonly station?: string | undefined }

export async function runStrike(
  id: string,
  file: string,
  options: StrikeOptions,
  context: CommandContext,
): Promise<void> {
  const paperFile = await openPaperFile(id, file, options, context)
  await withOffice('registrar', options, context, async (session) => {
    const listed = await findListedVoters(session, id, paperFile, options)
    const { elections, voters } = listed
    const plan = options.retract
      ? await planStrikeRetraction(session.client, elections, voters, context)
      : await planListStrikes(session, listed)
    try {
      const { json } = await runAct(options.retract ? STRIKE_RETRACTION : STRIKE, plan, session, context)
      context.end({ done: true, election: id, ...json })
    } catch (error) {
      // Scripts check a list by a run without --yes.
      if (options.retract || !isFailure(error, 'not-confirmed')) throw error
      sayDeclined(context, 'Nobody was struck off.', 'To strike them off')
      context.end({ done: false, voters: voters.length })
    }
  })
}

export async function runUnstrike(
  id: string,
  file: string,
  options: StrikeOptions & { readonly reason?: string },
  context: CommandContext,
): Promise<void> {
  const paperFile = await openPaperFile(id, file, options, context)
  await withOffice('registrar', options, context, async (session) => {
    const { elections, voters, doubts } = await findListedVoters(session, id, paperFile, options)
    for (const voter of voters) requireNameless(options.reason, voter)
    const plan = withDoubts(await planUnstrike(session, elections, voters, session.key, options), doubts)
    context.end({ ...(await confirmAndSign(session, plan, context)), voters: voters.length })
  })
}

/** Reads a polling station's file without the network. Only the registers show which of its columns are open. */
export async function openPaperFile(
  uuid: string,
  file: string,
  { station, ...options }: ListOptions,
  prompter: ListPrompter,
): Promise<PaperFile> {
  if (station !== undefined) {
    const scans = await readScans(file, { uuid, station })
    return {
      path: file,
      findVoters: async (registers, known) => ({
        voters: await scannedVoters(uuid, scans, registers, known),
      }),
    }
  }

  const source = await loadListSource(file, options, prompter)
  ofFile(file, mapVoters(source.bytes, source.options))
  // A saved mapping does not count as stated, because it can be a proposal that no clerk has checked.
  const stated = (['name', 'id', 'email'] as const).filter((role) => options[`${role}Column`] !== undefined)
  return {
    path: file,
    async findVoters(registers, paper) {
      const known = { ...(await loadKnownVoters(uuid, registers, paper)), stated }
      const list = await confirmStationList(source, options, prompter, (read) =>
        matchColumns(read, known, known),
      )
      return { list, voters: findPaperVoters(uuid, list, known, paper) }
    },
  }
}
