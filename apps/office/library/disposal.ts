/** Offers disposals and holds to a program. */

import * as z from 'zod'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import type { VerifiedDossier } from '../acts/disposal/evidence.ts'
import { HOLD_ACT, planNamedHold } from '../acts/disposal/hold.ts'
import { planNamedDisposal } from '../acts/disposal/plan.ts'
import { listHolds } from '../acts/disposal/view.ts'
import { usageError } from '../base/error.ts'
import { verifyKeptPaths } from '../documents/report/kept-dossier.ts'
import type { SigningOffice } from '../network/session.ts'
import type { Registrar } from './api.ts'
import { checkId, checkOptions, FLAG, REASON, TEXT, TEXTS } from './arguments.ts'
import { type Officer, offerAct } from './officer.ts'
import { offerRequest } from './request.ts'

const DISPOSING = REASON.extend({ dossier: TEXTS.min(1).optional(), keepNoDossier: FLAG })
const HOLDING = z.strictObject({ reason: TEXT, lift: FLAG })

export function createDisposalPlanner(officer: Officer): Registrar['planDisposal'] {
  return async (id, more) => {
    const { dossier, keepNoDossier, reason } = checkOptions(DISPOSING, more ?? {})
    if (dossier && keepNoDossier) throw usageError('give either "dossier" or "keepNoDossier", not both')
    checkId(id)

    let earlier: VerifiedDossier | undefined
    return offerRequest(officer, (session) => {
      const verify = async (records: readonly ElectionRecord[]): Promise<VerifiedDossier> => {
        earlier = await verifyKeptPaths(dossier!, { ...session, records, earlier })
        return earlier
      }
      return planNamedDisposal(session, id, { evidence: keepNoDossier ? 'none' : dossier && verify, reason })
    })
  }
}

export function createHoldPlanner(officer: Officer, office: SigningOffice): Registrar['planHold'] {
  return async (id, more) => {
    const { reason, lift = false } = checkOptions(HOLDING, more)
    const input = { office, reason, isLifting: lift }
    const plan = (session: Parameters<typeof planNamedHold>[0]) => planNamedHold(session, checkId(id), input)
    return offerAct(
      officer,
      {
        ...HOLD_ACT,
        report: (...made) => ({ lines: [], json: { isHeld: HOLD_ACT.report(...made).json.isHeld } }),
      },
      {
        plan,
        earlier: async (_, session) => {
          const { isSettled, records } = await plan(session)
          return isSettled ? { outcome: { isHeld: listHolds(records).length > 0 } } : undefined
        },
      },
    )
  }
}
