/** Follows a voter from the register of all voters to the voter's ballot papers. */

import type { Client } from '../../../../client/connection/client.ts'
import type { CertifiedElection } from '../../../../client/types.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import type { Reporter } from '../../../office/base/diagnostics/reporter.ts'
import { OfficeError } from '../../../office/base/error.ts'
import { loadVoterRegister, type RegisterElection } from '../../../office/register/codes/voter-register.ts'
import type { PapersRegisters, RegisteredPaper } from '../../../office/register/rolls/series/people.ts'
import {
  type Participant,
  participationOnPapers,
  readParticipation,
} from '../../../office/register/turnout/participation.ts'
import type { DeskElection } from '../desk-election.ts'
import { cancelledIn, knownRegisters } from '../spares.ts'
import { findRegister } from './people.ts'

/** Returns the registers that this desk has made or kept. Throws if one is missing. */
export async function loadPapersRegisters(election: DeskElection): Promise<PapersRegisters> {
  const missing = (name: string): never => {
    throw new OfficeError(
      'file-not-found',
      `this desk has no register of "${name}"; use a desk that has signed its roll`,
    )
  }

  const all = (await findRegister(election)) ?? missing(election.name)
  const { papers, cancelled = [] } = await knownRegisters(election, all)
  const paired = (read: CertifiedElection): RegisteredPaper => {
    const known = [...papers, ...cancelled].find((paper) => paper.read.record === read.record)
    return { read, register: known?.register ?? missing(read.record.draft.name) }
  }

  const live = election.members.filter(
    ({ record }) => !hasEndedWithoutResult(record) && record.roll !== undefined,
  )
  return { all, papers: live.map(paired), cancelled: cancelledIn(election).map(paired) }
}

/** Returns a box for each ballot paper, or the only box of an ordinary election. */
export async function loadRegisterElections(election: DeskElection): Promise<readonly RegisterElection[]> {
  if (election.papers === undefined) return election.members.map((read) => ({ read }))
  return (await loadVoterRegister(await loadPapersRegisters(election))).boxes()
}

/** Says how each voter of this desk's registers has taken part, also on corrected ballot papers. */
export async function fetchParticipation(
  client: Client,
  election: DeskElection,
  reporter: Reporter,
): Promise<readonly Participant[]> {
  if (election.papers) return participationOnPapers(client, await loadPapersRegisters(election), reporter)
  const register = (await findRegister(election)) ?? ''
  return readParticipation(client, election.uuid, register, reporter)
}
