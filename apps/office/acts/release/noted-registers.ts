/**
 * Gives a release the registers of a registrar who works with commands or a program. The signing of a roll notes
 * in `KEY.paths` where the register of a series or of a corrected ballot paper is.
 */

import type { GroupModel } from '../../../../client/group/model.ts'
import { unique } from '../../../../core/base/lists.ts'
import { hasStableCode } from '../../../../node/system/error.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { fetchModel } from '../../network/queries/members.ts'
import { cancelledWithSpares, requirePapers } from '../../network/queries/papers.ts'
import { uuidsOf } from '../../network/queries/records.ts'
import type { SigningSession } from '../../network/session.ts'
import { loadVoterRegister, type VoterRegister } from '../../register/codes/voter-register.ts'
import { type RegisteredPaper, withGroupRegisters } from '../../register/rolls/series/people.ts'
import { checkRegisters } from '../strike/registers.ts'
import { checkCarried, compareByNote, loadNote } from './carried-notes.ts'
import type { Registers } from './release.ts'

/** Returns the registers that are noted beside the key. `files` replace the noted paths, and must fit. */
export function notedRegisters(session: SigningSession, files?: readonly string[]): Registers {
  const { client } = session
  return {
    loadVoters: async (series, warn) => {
      const group = await fetchModel(client, series)
      return files ? loadVoters(session, group, files, warn) : loadNotedVoters(session, group, warn)
    },
    findUncarried: (member) =>
      checkCarried(client, member, (copy, original) => compareByNote(session, copy, original)),
  }
}

async function loadNotedVoters(
  session: SigningSession,
  group: GroupModel,
  warn: (warning: Problem) => void,
): Promise<VoterRegister | undefined> {
  const copies = [...group.selected, ...cancelledWithSpares(group)].filter(({ corrects }) => corrects)
  const files: string[] = []
  for (const id of [group.id, ...uuidsOf(copies)]) {
    const words = await loadNote(session, 'paths', id)
    if (words === undefined) return undefined
    files.push(words.join(' '))
  }

  // A file can have been moved or replaced since. The plan then says why it lacks the registers.
  return loadVoters(session, group, files, warn).catch((error: unknown) => {
    if (!hasStableCode(error)) throw error
    warn({ code: error.code, message: () => error.message })
    return undefined
  })
}

async function loadVoters(
  session: SigningSession,
  group: GroupModel,
  files: readonly string[],
  warn: (warning: Problem) => void,
): Promise<VoterRegister> {
  return withGroupRegisters(session.client, requirePapers(group), files, async (registers) => {
    for (const doubt of await checkOwnRegisters(session, registers.papers)) warn(doubt)
    return loadVoterRegister(registers)
  })
}

/** Fails if a register is not the one with which the registrar signed the roll. Warns if that is unknown. */
export async function checkOwnRegisters(
  session: SigningSession,
  papers: readonly RegisteredPaper[],
): Promise<readonly Problem[]> {
  const { key, keyFile = '' } = session
  const doubts: string[] = []
  for (const { read, register } of papers)
    doubts.push(...(await checkRegisters(session, read, key, { key: keyFile, register: [register] })))
  return unique(doubts).map((doubt) => ({ code: 'register-unchecked', message: () => doubt }))
}
