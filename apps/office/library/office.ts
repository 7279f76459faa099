/**
 * The entry point of `psephos/office`, with which Node.js programs do the work of administrators and
 * registrars.
 */
import { openAdministrator } from './administrator.ts'
import type * as api from './api.ts'
import type * as drafts from './drafts.ts'
import { openRegistrar } from './registrar.ts'

export type { PossibleAct, RefusedAct, Situation } from '../acts/situation-types.ts'
export { OfficeError, type OfficeErrorCode } from '../base/error.ts'
export type {
  Change,
  MailingOptions,
  MailingPlan,
  MissedVoter,
  OfficeOptions,
  PaperCount,
  Plan,
  Report,
  RequestOptions,
  RequestPlan,
  RequestStatus,
  RollFiles,
  RollOptions,
  StrikeFiles,
  View,
  ViewPart,
  VoterChange,
  VoterRecord,
} from './api.ts'
export type { DraftFields } from './drafts.ts'

/** An administrator, who drafts elections. */
export type Administrator = drafts.Administrator
/** Opens an administrator's key, and checks that the network knows it. */
export const Administrator: { open(options: api.OfficeOptions): Promise<Administrator> } = {
  open: openAdministrator,
}

/** A registrar, who makes codes, and signs rolls and requests. */
export type Registrar = api.Registrar
/** Opens a registrar's key, and checks that the network knows it. */
export const Registrar: { open(options: api.OfficeOptions): Promise<Registrar> } = { open: openRegistrar }
