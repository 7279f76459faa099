/** The texts about closing the desk in Arabic. */
import type { Texts } from '../en.ts'

export const CLOSING: Texts['closing'] = {
  close: 'أغلق البرنامج',
  closed: 'أُغلق البرنامج',
  closedStory:
    'يمكنك الآن إغلاق هذه النافذة. افتح البرنامج في المرة القادمة كما فتحته اليوم، وستتابع من حيث توقفت.',
  busy: 'ما زال البرنامج يعمل',
  busyStory:
    'انتظر حتى ينتهي هذا العمل. إذا أغلقت البرنامج الآن، فسيتوقف العمل وعليك أن تبدأه من جديد لاحقًا.',
  wait: 'لا تغلقه',
  anyway: 'أغلقه رغم ذلك',
}
