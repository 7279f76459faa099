/**
 * Gives a release the registers of a registrar who works with commands or a program. The signing of a roll notes
 * in `KEY.paths` where the register of a series or of a corrected ballot paper is.
 */
import { fromHex } from '../../../../core/base/index.ts'
import { isCopy } from '../../../../core/ledger/index.ts'
import type { Problem } from '../../diagnostics/problem.ts'
import { hasStableCode } from '../../error.ts'
import { fetchPapers } from '../../reading/chain/papers.ts'
import { loadVoterRegister, type VoterRegister } from '../../register/codes/voter-register.ts'
import { withPapersRegisters } from '../../register/rolls/series/people.ts'
import type { SigningSession } from '../../signing/session.ts'
import { checkCarried, loadNote, uncarriedAmong } from '../ending/carried-notes.ts'
import type { Registers } from '../ending/release.ts'
import { checkRegisters } from '../voters/strike.ts'

/** Returns the registers that are noted beside the key. `files` replace the noted paths, and must fit. */
export function notedRegisters(session: SigningSession, files?: readonly string[]): Registers {
  const { client } = session
  return {
    loadVoters: (series, warn) =>
      files ? loadVoters(session, series, files, warn) : loadNotedVoters(session, series, warn),
    findUncarried: (record) =>
      checkCarried(client, record, async (copy) => {
        const keys = await loadNote(session, 'carried', copy.draft.uuid)
        if (keys === undefined) return undefined
        if (keys.length === 0) return 'void'
        const voters = keys.flatMap((key) => fromHex(key) ?? []).map((credential) => ({ credential }))
        return { found: voters.length, uncarried: await uncarriedAmong(client, copy, voters) }
      }),
  }
}

async function loadNotedVoters(
  session: SigningSession,
  series: string,
  warn: (warning: Problem) => void,
): Promise<VoterRegister | undefined> {
  const { papers, cancelled } = await fetchPapers(session.client, series)
  const copies = [...papers, ...cancelled].filter(({ record }) => isCopy(record))
  const files: string[] = []
  for (const id of [series, ...copies.map(({ record }) => record.draft.uuid)]) {
    const words = await loadNote(session, 'paths', id)
    if (words === undefined) return undefined
    files.push(words.join(' '))
  }

  // A file can have been moved or replaced since. The plan then says why it lacks the registers.
  return loadVoters(session, series, files, warn).catch((error: unknown) => {
    if (!hasStableCode(error)) throw error
    warn({ code: error.code, message: () => error.message })
    return undefined
  })
}

function loadVoters(
  session: SigningSession,
  series: string,
  files: readonly string[],
  warn: (warning: Problem) => void,
): Promise<VoterRegister> {
  const { client, key, keyFile = '' } = session
  return withPapersRegisters(client, series, files, async (registers) => {
    const doubts = new Set<string>()
    for (const { read, register } of registers.papers) {
      const own = { key: keyFile, register: [register] }
      for (const doubt of await checkRegisters(session, read, key, own, 'so it is not used'))
        doubts.add(doubt)
    }
    for (const doubt of doubts) warn({ code: 'register-unchecked', message: () => doubt })

    return loadVoterRegister(registers)
  })
}
