/** The texts of the desk in Arabic. */
import { AFTERWARDS } from './ar/afterwards.ts'
import { CLOSING } from './ar/closing.ts'
import { DRAFT, PUBLISH } from './ar/draft.ts'
import { ELECTIONS } from './ar/elections.ts'
import { ENROLMENT } from './ar/enrolment.ts'
import { ERRORS } from './ar/errors.ts'
import { KEYS } from './ar/keys.ts'
import { LETTERS } from './ar/letters.ts'
import { MAIL, MAIL_ERRORS, MAIL_SERVER } from './ar/mail.ts'
import { NETWORK } from './ar/network.ts'
import { PAPER_CODES } from './ar/paper-codes.ts'
import { ATTENDANCE, PAPER, POLLING_ERRORS, VOTING } from './ar/polling.ts'
import { TRIAL } from './ar/trial.ts'
import { CODES, COMPARE, VOTERS } from './ar/voters.ts'
import type { Texts } from './en.ts'

export const TEXTS: Texts = {
  tag: 'ar',
  language: 'اللغة',
  choose: 'اختر',
  textLanguage: 'لغة هذا النص',
  desk: 'برنامج إدارة التصويت',
  rooms: { label: 'الأقسام', elections: 'عمليات التصويت', keys: 'مفاتيحي', network: 'الشبكة' },
  folder: 'كل ما تفعله هنا محفوظ في هذا المجلد:',
  errorTitle: (title) => `خطأ: ${title}`,
  changedElsewhere:
    'تغيّر هذا في نافذة أخرى. ترى هنا ما كتبته أنت. احفظه ليحل محل النسخة الأخرى، أو ارجع لتبقى النسخة الأخرى.',
  mistakes: 'من فضلك صحّح هذا',
  copy: 'انسخ النص',
  copied: 'نُسخ النص.',
  save: 'احفظ',
  continue: 'متابعة',
  back: 'رجوع',
  details: 'تفاصيل لمسؤول الدعم الفني',

  working: 'لحظة من فضلك',
  workingStory: 'يعمل البرنامج الآن. يستغرق ذلك عادةً أقل من دقيقة. يمكنك مغادرة هذه الصفحة، ويستمر العمل.',
  lookAgain: 'تحقق مرة أخرى',
  failedAt: (time) => `لم ينجح ذلك (${time}):`,

  locked: 'لا يمكن استخدام البرنامج من هذه النافذة',
  lockedStory:
    'افتح البرنامج مرة أخرى كما فتحته أول مرة. يأخذ عنوانًا جديدًا كلما بدأ، ولا يعود العنوان القديم صالحًا.',
  noPage: 'لا توجد هذه الصفحة',
  noPageStory: 'ابدأ من جديد من قائمة عمليات التصويت.',
  problem: 'حدث خطأ',
  passphrase: 'كلمة مرور مفتاحك',
  passphraseHint: 'يطلبها البرنامج كل مرة ولا يحتفظ بها.',

  ...{ errors: { ...ERRORS, ...MAIL_ERRORS, ...POLLING_ERRORS }, keys: KEYS, network: NETWORK },
  ...{ elections: ELECTIONS, draft: DRAFT, publish: PUBLISH, trial: TRIAL },
  ...{ voters: VOTERS, codes: CODES, compare: COMPARE, letters: LETTERS, enrolment: ENROLMENT },
  ...{ voting: VOTING, paper: PAPER, attendance: ATTENDANCE },
  paperCodes: PAPER_CODES,
  ...{ afterwards: AFTERWARDS },
  ...{ mail: MAIL, mailServer: MAIL_SERVER },
  closing: CLOSING,
}
