/** All pages of the desk. */

import { appearancePage, draftAppearancePage } from './appearance/page.ts'
import { documentPage } from './appearance/shown.ts'
import { copyPage } from './changes/copy.ts'
import { correctionPage } from './changes/correction.ts'
import { newRequestPage } from './changes/new-request.ts'
import { changesPage } from './changes/page.ts'
import { requestPage } from './changes/request.ts'
import { closePage } from './closing/page.ts'
import { holdPage } from './disposal/hold.ts'
import { copiesPage } from './disposal/own-files.ts'
import { disposalPage } from './disposal/page.ts'
import { deleteDraftPage } from './draft/delete.ts'
import { draftPage } from './draft/page.ts'
import { publishPage } from './draft/publish.ts'
import { resumePage } from './draft/resume.ts'
import { newElectionPage } from './elections/new.ts'
import { withNextTask } from './elections/next-task.ts'
import { electionsPage } from './elections/page.ts'
import { rulesPage } from './elections/rules.ts'
import { tasksPage } from './elections/tasks-page.ts'
import { declarationFilePage, declarationPage } from './ending/declaration.ts'
import { declarePage } from './ending/declare.ts'
import { countOthersPage, releasePage } from './ending/release.ts'
import { successorPage } from './ending/successor.ts'
import { evidencePage } from './enrolment/agreement.ts'
import { exchangedPage } from './enrolment/exchanged.ts'
import { enrolmentPage, missingPage } from './enrolment/page.ts'
import { languagePage } from './frame/language.ts'
import { unlockPage } from './frame/locked.ts'
import { lockPage } from './frame/unlock.ts'
import { invitationPage } from './invitation/page.ts'
import { replyFilePage, replyPage } from './invitation/reply.ts'
import { backupPage, keyFilePage } from './keys/backup.ts'
import { cardPage, keyPage, keysPage } from './keys/page.ts'
import { replaceKeyPage } from './keys/replace.ts'
import { lettersFilePage, lettersPage } from './letters/page.ts'
import { letterTextPage } from './letters/text.ts'
import { mailingPage } from './mail/mailing.ts'
import { mailPage } from './mail/page.ts'
import { mailServerPage } from './mail/server.ts'
import { mailVoterPage } from './mail/voter.ts'
import { motionPage } from './meeting/motion.ts'
import { newMeetingPage } from './meeting/new.ts'
import { chairPage } from './meeting/page.ts'
import { networkPage } from './network/page.ts'
import type { DeskPage } from './page.ts'
import { attendanceFilePage, attendancePage } from './polling/attendance.ts'
import { paperFilePage } from './polling/others.ts'
import { paperPage } from './polling/paper.ts'
import { paperCodesPage } from './polling/paper-codes.ts'
import { paperFormsPage } from './polling/paper-forms.ts'
import { retractStrikePage } from './polling/retract.ts'
import { strikePage } from './polling/strike.ts'
import { unstrikePage } from './polling/unstrike.ts'
import { entrancePage } from './practice/entrance.ts'
import { operatorPage } from './practice/operator.ts'
import { archivingPage, destroyPage } from './results/archiving.ts'
import { publicFilePage } from './results/downloads.ts'
import { pollResultPage } from './results/poll-result.ts'
import { resultPage } from './results/result.ts'
import { totalsPage } from './results/totals.ts'
import { callsPage } from './return-codes/calls.ts'
import { returnKeyPage } from './return-codes/key.ts'
import { saveCodesPage } from './safekeeping/backup.ts'
import { recoverPage } from './safekeeping/recover.ts'
import { registerPage } from './safekeeping/register.ts'
import { restorePage } from './safekeeping/restore.ts'

import { sparesPage } from './spares/page.ts'
import { trialLetterPage } from './trial/letter.ts'
import { trialPage } from './trial/page.ts'
import { trialDraftsPage, trialFilePages, trialResultsPage, votersTrialPage } from './trial/voters-page.ts'
import { codesPage, rollPage } from './voters/codes.ts'
import { comparePage } from './voters/compare.ts'
import { votersPage } from './voters/page.ts'
import { voterTablePage } from './voters/table.ts'

export const PAGES: readonly DeskPage[] = [
  electionsPage,
  newElectionPage,
  tasksPage,
  draftPage,
  deleteDraftPage,
  publishPage,
  rulesPage,
  resumePage,
  appearancePage,
  draftAppearancePage,
  documentPage,
  changesPage,
  newRequestPage,
  requestPage,
  copyPage,
  correctionPage,
  trialPage,
  trialLetterPage,
  votersTrialPage,
  trialDraftsPage,
  ...trialFilePages,
  trialResultsPage,
  votersPage,
  voterTablePage,
  withNextTask(codesPage),
  rollPage,
  withNextTask(comparePage),
  saveCodesPage,
  registerPage,
  restorePage,
  recoverPage,
  returnKeyPage,
  lettersPage,
  letterTextPage,
  lettersFilePage,
  enrolmentPage,
  missingPage,
  evidencePage,
  exchangedPage,
  withNextTask(totalsPage),
  releasePage,
  countOthersPage,
  declarePage,
  declarationPage,
  declarationFilePage,
  successorPage,
  resultPage,
  pollResultPage,
  archivingPage,
  destroyPage,
  disposalPage,
  holdPage,
  copiesPage,
  publicFilePage,
  mailPage,
  withNextTask(mailingPage),
  mailVoterPage,
  mailServerPage,
  callsPage,
  withNextTask(sparesPage),
  withNextTask(paperPage),
  paperCodesPage,
  paperFormsPage,
  strikePage,
  retractStrikePage,
  unstrikePage,
  paperFilePage,
  attendancePage,
  attendanceFilePage,
  newMeetingPage,
  chairPage,
  motionPage,
  networkPage,
  languagePage,
  entrancePage,
  operatorPage,
  closePage,
  lockPage,
  unlockPage,
  invitationPage,
  replyPage,
  replyFilePage,
  keysPage,
  keyPage,
  replaceKeyPage,
  cardPage,
  backupPage,
  keyFilePage,
]
