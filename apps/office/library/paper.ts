/** Implements the methods of `Registrar` for votes on paper. */

import * as z from 'zod'
import { utf8 } from '../../../core/base/bytes.ts'
import { requireNameless } from '../acts/code-change/named-voter.ts'
import { TOTALS } from '../acts/paper/paper-count.ts'
import { planCountedTotals } from '../acts/paper/totals-file.ts'
import { CARRY, type CarryFiles, planCarry } from '../acts/strike/carried-strikes.ts'
import {
  findListedVoters,
  type ListedVoters,
  type PaperFile,
  planListStrikes,
  withDoubts,
} from '../acts/strike/list-strikes.ts'
import { planStrikeRetraction, STRIKE, STRIKE_RETRACTION } from '../acts/strike/strike.ts'
import { planUnstrike } from '../acts/strike/unstrike.ts'
import type { SigningSession } from '../network/session.ts'
import { findPaperVoters, loadKnownVoters } from '../register/turnout/paper-voters.ts'
import type { Registrar } from './api.ts'
import { checkArgument, checkId, checkOptions, DISCLOSING, OPTIONAL_TEXT, TEXT, TEXTS } from './arguments.ts'
import { type Officer, offerAct } from './officer.ts'
import { offerRequest } from './request.ts'
import { buildVoterList } from './voters.ts'

const FILES = z.strictObject({ registers: TEXTS.min(1), voters: OPTIONAL_TEXT })
const CARRY_FILES = z.strictObject({
  register: TEXT,
  oldRegister: TEXT,
  voters: OPTIONAL_TEXT,
  paperVoters: z.array(z.unknown()).optional(),
})

function toPaperFile(id: string, voters: unknown): PaperFile {
  const list = buildVoterList(voters)
  const findVoters: PaperFile['findVoters'] = async (paths, options) => {
    const known = { ...(await loadKnownVoters(id, paths, options)), stated: ['name', 'id', 'email'] as const }
    return { voters: findPaperVoters(id, list, known, options) }
  }
  return { path: list.path, findVoters }
}

/** Converts the list of all who voted on paper before a correction. */
export function toPaperList(id: string, voters: readonly unknown[] | undefined): CarryFiles['paperList'] {
  return voters && (voters.length > 0 ? toPaperFile(id, voters) : 'none')
}

export function createPaperPlanners(
  officer: Officer,
): Pick<Registrar, 'planStrike' | 'planUnstrike' | 'planStrikeRetraction' | 'planCarry' | 'planTotals'> {
  const prepareSearch = (...[id, voters, files]: Parameters<Registrar['planStrike']>) => {
    checkId(id)
    const file = toPaperFile(id, voters)
    const { registers, ...own } = checkArgument('files', FILES, files)

    return (session: SigningSession): Promise<ListedVoters> =>
      findListedVoters(session, id, file, { ...own, key: officer.keyFile, register: registers })
  }

  return {
    planStrike: async (...input) => {
      const find = prepareSearch(...input)
      return offerAct(officer, STRIKE, {
        plan: async (session) => planListStrikes(session, await find(session)),
      })
    },
    planStrikeRetraction: async (...input) => {
      const find = prepareSearch(...input)
      return offerAct(officer, STRIKE_RETRACTION, {
        plan: async (session) => {
          const { elections, voters } = await find(session)
          return planStrikeRetraction(session.client, elections, voters)
        },
      })
    },
    planUnstrike: async (id, listed, { reason, ...files }) => {
      const find = prepareSearch(id, listed, files)
      const options = checkOptions(DISCLOSING, { reason })
      return offerRequest(officer, async (session) => {
        const { elections, voters, doubts } = await find(session)
        for (const voter of voters) requireNameless(reason, voter)
        return withDoubts(await planUnstrike(session, elections, voters, session.key, options), doubts)
      })
    },
    planCarry: async (uuid, files) => {
      const { paperVoters, ...paths } = checkArgument('files', CARRY_FILES, files)
      const paperList = toPaperList(uuid, paperVoters)
      return offerAct(officer, CARRY, {
        plan: (session) => planCarry(session, checkId(uuid), { ...paths, paperList }),
      })
    },
    planTotals: async (uuid, count, options = {}) => {
      checkId(uuid)
      const bytes = utf8(JSON.stringify(checkArgument('count', z.record(TEXT, z.json().optional()), count)))
      const plan = (session: SigningSession) => planCountedTotals(session, uuid, 'count', bytes)
      return offerAct(officer, TOTALS, { plan }, checkOptions(DISCLOSING, options))
    },
  }
}
