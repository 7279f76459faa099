/** The texts of the desk in Russian. */
import type { Texts } from './en.ts'
import { AFTERWARDS } from './ru/afterwards.ts'
import { CLOSING } from './ru/closing.ts'
import { DRAFT, PUBLISH } from './ru/draft.ts'
import { ELECTIONS } from './ru/elections.ts'
import { ENROLMENT } from './ru/enrolment.ts'
import { ERRORS } from './ru/errors.ts'
import { KEYS } from './ru/keys.ts'
import { LETTERS } from './ru/letters.ts'
import { MAIL, MAIL_ERRORS, MAIL_SERVER } from './ru/mail.ts'
import { NETWORK } from './ru/network.ts'
import { PAPER_CODES } from './ru/paper-codes.ts'
import { ATTENDANCE, PAPER, POLLING_ERRORS, VOTING } from './ru/polling.ts'
import { TRIAL } from './ru/trial.ts'
import { CODES, COMPARE, VOTERS } from './ru/voters.ts'

export const TEXTS: Texts = {
  tag: 'ru',
  language: 'Язык',
  choose: 'Выбрать',
  textLanguage: 'Язык этого текста',
  desk: 'Программа для голосований',
  rooms: { label: 'Разделы', elections: 'Голосования', keys: 'Мои ключи', network: 'Сеть' },
  folder: 'Всё, что вы здесь делаете, хранится в этой папке:',
  errorTitle: (title) => `Ошибка: ${title}`,
  changedElsewhere:
    'Это изменено в другом окне. Здесь вы видите то, что ввели вы. Сохраните это, чтобы заменить другую версию, или вернитесь назад, чтобы её оставить.',
  mistakes: 'Пожалуйста, исправьте',
  copy: 'Скопировать текст',
  copied: 'Текст скопирован.',
  save: 'Сохранить',
  continue: 'Продолжить',
  back: 'Назад',
  details: 'Подробности для человека, который вам помогает',

  working: 'Одну минуту',
  workingStory:
    'Программа работает. Обычно это занимает меньше минуты. Вы можете уйти с этой страницы: работа продолжится.',
  lookAgain: 'Посмотреть ещё раз',
  failedAt: (time) => `Это не получилось (${time}):`,

  locked: 'У этого окна больше нет доступа',
  lockedStory:
    'Откройте программу ещё раз так же, как в первый раз. При каждом запуске у неё новый адрес, а старый больше не действует.',
  noPage: 'Такой страницы нет',
  noPageStory: 'Начните снова со списка голосований.',
  problem: 'Что-то пошло не так',
  passphrase: 'Пароль вашего ключа',
  passphraseHint: 'Программа спрашивает его каждый раз и не хранит.',

  ...{ errors: { ...ERRORS, ...MAIL_ERRORS, ...POLLING_ERRORS }, keys: KEYS, network: NETWORK },
  ...{ elections: ELECTIONS, draft: DRAFT, publish: PUBLISH, trial: TRIAL },
  ...{ voters: VOTERS, codes: CODES, compare: COMPARE, letters: LETTERS, enrolment: ENROLMENT },
  ...{ voting: VOTING, paper: PAPER, attendance: ATTENDANCE },
  paperCodes: PAPER_CODES,
  ...{ afterwards: AFTERWARDS },
  ...{ mail: MAIL, mailServer: MAIL_SERVER },
  closing: CLOSING,
}
