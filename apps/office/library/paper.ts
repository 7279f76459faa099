/** Implements the methods of `Registrar` for votes on paper. */

import * as z from 'zod'
import { utf8 } from '../../../core/base/index.ts'
import { planCountedTotals, TOTALS } from '../acts/paper/paper-count.ts'
import type { ListedVoters, PaperFile } from '../acts/strike/list-strikes.ts'
import { findListedVoters, planListStrikes } from '../acts/strike/list-strikes.ts'
import { planStrikeRetraction, STRIKE, STRIKE_RETRACTION } from '../acts/strike/strike.ts'
import type { SigningSession } from '../network/session.ts'
import { findPaperVoters, loadKnownVoters } from '../register/turnout/paper-voters.ts'
import type { Registrar } from './api.ts'
import { checkArgument } from './arguments.ts'
import { type Officer, offerAct } from './officer.ts'
import { buildVoterList } from './voters.ts'

const ID = z.string()
const FILES = z.strictObject({ registers: z.array(z.string()).min(1), voters: z.string().optional() })
const ACCEPTING = z.strictObject({ reason: z.string().optional(), acceptDisclosure: z.boolean().optional() })

export function createPaperPlanners(
  officer: Officer,
): Pick<Registrar, 'planStrike' | 'planStrikeRetraction' | 'planTotals'> {
  const prepareSearch = (...[id, voters, files]: Parameters<Registrar['planStrike']>) => {
    checkArgument('id', ID, id)
    const list = buildVoterList(voters)
    const { registers, ...own } = checkArgument('files', FILES, files)

    return (session: SigningSession): Promise<ListedVoters> => {
      const findVoters: PaperFile['findVoters'] = async (paths, options) => {
        const known = {
          ...(await loadKnownVoters(id, paths, options)),
          stated: ['name', 'id', 'email'] as const,
        }
        return { voters: findPaperVoters(id, list, known, options) }
      }
      return findListedVoters(
        session,
        id,
        { path: list.path, findVoters },
        { ...own, key: officer.keyFile, register: registers },
      )
    }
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
    planTotals: async (uuid, count, options = {}) => {
      checkArgument('uuid', ID, uuid)
      const bytes = utf8(
        JSON.stringify(checkArgument('count', z.record(z.string(), z.json().optional()), count)),
      )
      const plan = (session: SigningSession) => planCountedTotals(session, uuid, 'count', bytes)
      return offerAct(officer, TOTALS, { plan }, checkArgument('options', ACCEPTING, options))
    },
  }
}
