/** Follows a voter from the register of all voters to the voter's ballot papers. */

import type { Client } from '../../../../client/connection/client.ts'
import type { CertifiedMember } from '../../../../client/group/member.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import type { Reporter } from '../../../office/base/diagnostics/reporter.ts'
import { loadVoterRegister, type RegisterElection } from '../../../office/register/codes/voter-register.ts'
import {
  type Participant,
  participationOnPapers,
  readParticipation,
} from '../../../office/register/turnout/participation.ts'
import type { DeskElection } from '../desk-election.ts'
import { liveAmong } from '../members.ts'
import { type DeskRegisters, knownRegisters } from '../spares.ts'
import { findRegister } from './people.ts'

/** One ballot paper with the keys of its voters, or an ordinary election. */
export interface Box extends RegisterElection {
  readonly read: CertifiedMember
}

/** Returns the elections that have a roll, and can have a result. */
export function listRolled({ members }: DeskElection): readonly CertifiedMember[] {
  return liveAmong(members).filter(({ roll }) => roll)
}

/** Returns the registers that this desk has made or kept. Throws if one is missing. */
export async function loadPapersRegisters(election: DeskElection): Promise<DeskRegisters> {
  const missing = (name: string): never => {
    throw new Refusal('file-not-found', say.striking.noRegister({ name }))
  }
  const all = (await findRegister(election)) ?? missing(election.name)
  return knownRegisters(election, all, listRolled(election), missing)
}

/** Returns a box for each ballot paper, or the only box of an ordinary election. */
export async function loadRegisterElections(election: DeskElection): Promise<readonly Box[]> {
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
  return readParticipation(client, election.uuid, (await findRegister(election)) ?? '', reporter)
}
