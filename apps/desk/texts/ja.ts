/** The texts of the desk in Japanese. */
import type { Texts } from './en.ts'
import { AFTERWARDS } from './ja/afterwards.ts'
import { CLOSING } from './ja/closing.ts'
import { DRAFT, PUBLISH } from './ja/draft.ts'
import { ELECTIONS } from './ja/elections.ts'
import { ENROLMENT } from './ja/enrolment.ts'
import { ERRORS } from './ja/errors.ts'
import { KEYS } from './ja/keys.ts'
import { LETTERS } from './ja/letters.ts'
import { MAIL, MAIL_ERRORS, MAIL_SERVER } from './ja/mail.ts'
import { NETWORK } from './ja/network.ts'
import { PAPER_CODES } from './ja/paper-codes.ts'
import { ATTENDANCE, PAPER, POLLING_ERRORS, VOTING } from './ja/polling.ts'
import { TRIAL } from './ja/trial.ts'
import { CODES, COMPARE, VOTERS } from './ja/voters.ts'

export const TEXTS: Texts = {
  tag: 'ja',
  language: '言語',
  choose: '決定',
  textLanguage: 'この文の言語',
  desk: '投票事務プログラム',
  rooms: { label: '画面の一覧', elections: '投票の一覧', keys: '自分の鍵', network: 'ネットワーク' },
  folder: 'ここで行うことは、すべてこのフォルダーに保存されます：',
  errorTitle: (title) => `エラー：${title}`,
  changedElsewhere:
    'この内容は、別のウィンドウで変更されました。ここには、あなたが入力した内容が表示されています。保存すると、別の内容と置き換わります。別の内容を残すには、前のページに戻ってください。',
  mistakes: '次の点を直してください',
  copy: '文をコピーする',
  copied: 'コピーしました。',
  save: '保存する',
  continue: '次へ',
  back: '戻る',
  details: 'システム担当者に伝える詳しい内容',

  working: 'しばらくお待ちください',
  workingStory: '作業中です。ふつうは1分もかかりません。このページを離れても、作業は続きます。',
  lookAgain: 'もう一度確かめる',
  failedAt: (time) => `うまくいきませんでした（${time}）：`,

  locked: 'このウィンドウからは使えません',
  lockedStory:
    '最初に開いたときと同じ方法で、プログラムをもう一度開いてください。起動するたびにアドレスが新しくなり、前のアドレスは使えなくなります。',
  noPage: 'そのページはありません',
  noPageStory: '投票の一覧から、もう一度始めてください。',
  problem: '問題が起きました',
  passphrase: 'あなたの鍵のパスワード',
  passphraseHint: 'パスワードは保存されないため、毎回入力します。',

  ...{ errors: { ...ERRORS, ...MAIL_ERRORS, ...POLLING_ERRORS }, keys: KEYS, network: NETWORK },
  ...{ elections: ELECTIONS, draft: DRAFT, publish: PUBLISH, trial: TRIAL },
  ...{ voters: VOTERS, codes: CODES, compare: COMPARE, letters: LETTERS, enrolment: ENROLMENT },
  ...{ voting: VOTING, paper: PAPER, attendance: ATTENDANCE },
  paperCodes: PAPER_CODES,
  ...{ afterwards: AFTERWARDS },
  ...{ mail: MAIL, mailServer: MAIL_SERVER },
  closing: CLOSING,
}
