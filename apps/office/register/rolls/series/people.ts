/** Pairs each ballot paper with its register. */

import type { Client } from '../../../../../client/connection/client.ts'
import type { CertifiedElection } from '../../../../../client/types.ts'
import { compact, mapAsync } from '../../../../../core/base/lists.ts'
import { say } from '../../../base/diagnostics/message.ts'
import { Refusal } from '../../../base/diagnostics/refusal.ts'
import { cancelledWithSpares, type PaperGroup, versionsOf } from '../../../network/queries/papers.ts'
import { canHaveResult } from '../../../network/queries/records.ts'
import type { SharedRegisters } from '../../codes/changes/added.ts'
import { readRegisterFile } from '../../codes/register.ts'
import { REGISTERS_FILE, withRegisters } from './registers.ts'

/** A paper, with the path of its register. */
export interface RegisteredPaper {
  readonly read: CertifiedElection
  readonly register: string
}

/** The credentials in the register of all voters only identify people, and are on no roll. */
export type PapersRegisters = SharedRegisters<RegisteredPaper>

/** Runs `use` with the registers in these files: a `registers.zip`, then those of corrected papers. */
export async function withGroupRegisters<T>(
  client: Pick<Client, 'voter'>,
  group: PaperGroup,
  [packed, ...loose]: readonly string[],
  use: (registers: PapersRegisters, registered: (read: CertifiedElection) => RegisteredPaper) => Promise<T>,
): Promise<T> {
  if (packed === undefined)
    throw new Refusal('usage', say.register.severalPapers({ id: group.id }), 'give-registers', {
      file: REGISTERS_FILE,
    })
  const ofCopies = new Map<string | undefined, string>()
  for (const file of loose) ofCopies.set(await fetchCopyUuid(client, group, file), file)

  return withRegisters(packed, group, (files) => {
    const live = group.members.map(({ read }) => read).filter(({ record }) => canHaveResult(record))
    const registered = (read: CertifiedElection): RegisteredPaper => {
      const { uuid, name } = read.record.draft
      const register = files.get(uuid)?.register ?? ofCopies.get(uuid)
      if (register !== undefined) return { read, register }
      throw new Refusal('usage', say.register.copyMissing({ paper: name }), 'add-register', {
        file: packed,
        election: uuid,
      })
    }
    const papers = live.map(registered)
    const cancelled = cancelledWithSpares(group).map(registered)
    return use({ all: files.get(group.id)!.register, origin: packed, papers, cancelled }, registered)
  })
}

/** Finds the corrected paper of a register. A register of log-ins has no seal, so the rolls decide. */
async function fetchCopyUuid(
  client: Pick<Client, 'voter'>,
  { members }: PaperGroup,
  file: string,
): Promise<string | undefined> {
  const { people, hasSeal, proven } = await readRegisterFile('', file)
  if (hasSeal || people.length === 0) return proven()?.uuid

  // One voter can enrol the same key for two copies.
  const samples = compact([people[0], people.at(-1)])
  for (const { record } of members.flatMap((member) => versionsOf(member).slice(1))) {
    const { uuid } = record.draft
    const standings = await mapAsync(samples, ({ credentialOf }) => client.voter(uuid, credentialOf()))
    if (standings.every(({ isOnRoll }) => isOnRoll)) return uuid
  }
  return undefined
}
