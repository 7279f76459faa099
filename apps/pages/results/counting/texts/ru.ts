/** How a count explains itself, in Russian. */
import type { CountTexts } from '../../../../../client/counting/index.ts'

export const TEXTS: CountTexts = {
  methods: {
    'instant-runoff': 'Мгновенный второй тур',
    stv: 'Единый передаваемый голос',
    'scottish-stv': 'Единый передаваемый голос по шотландскому закону',
    schulze: 'Метод Кондорсе — Шульце',
    'majority-judgment': 'Суждение большинства',
    'majority-judgment-belenios': 'Суждение большинства по правилам Belenios',
    borda: 'Метод Борда',
    score: 'Голосование баллами',
    approval: 'Одобрительное голосование',
  },
  method: (method, seats) => `Метод: ${method}. Мест: ${seats}`,
  ballots: (all, valid, blank, invalid) =>
    `Бюллетеней: ${all}, из них действительных: ${valid}, пустых: ${blank}, недействительных: ${invalid}`,
  nobodyWins: 'Победителя нет.',
  winner: (name) => `Победитель: ${name}`,
  winners: (names) => `Победители: ${names}`,
  emptySeats: (seats) => `Свободных мест: ${seats}, потому что в бюллетенях больше нет ответов с местом.`,

  place: 'Место',
  answer: 'Ответ',
  result: 'Результат',
  points: 'Баллы',
  ranking: 'Порядок',

  quota: (votes) => `Голосов, нужных для места: ${votes}.`,
  rounds: 'Голоса в каждом туре',
  round: (number, what) => `Тур ${number}: ${what}`,
  reachesQuota: (names) => `Достаточно голосов для места: ${names}.`,
  dropsOut: (name) => `Меньше всего голосов, выбывает: ${name}.`,
  surplusMoves: (name, votes) => `Лишние голоса (${name}) переходят: ${votes}.`,
  votesMove: (votes) => `Эти голоса переходят: ${votes}.`,
  noVoteMoves: 'Ни один голос не переходит.',
  votesTo: (votes, name) => `${name} — ${votes}`,
  votesToNobody: (votes) => `никому — ${votes}`,
  remaining: (names) => `Ответов осталось не больше, чем мест. Поэтому побеждают: ${names}.`,
  electedIn: (round) => `место в туре ${round}`,
  outIn: (round) => `выбыл в туре ${round}`,
  notElected: 'без места',
  neverRanked: 'нет ни в одном бюллетене',
  nobody: '(никому)',

  beatsAll: (name) => `В сравнении с каждым другим ответом этот чаще стоит выше, чем ниже: ${name}.`,
  chainsDecide: 'Ни один ответ не побеждает все остальные. Поэтому решают цепочки побед.',
  beaten: (winner, loser, votes, weakest) =>
    `«${winner}» побеждает «${loser}» со счётом ${votes}. Но цепочка побед ведёт от «${loser}» обратно к «${winner}», и самая слабая из них — ${weakest}.`,
  toVotes: (won, lost) => `${won} : ${lost}`,
  unbeaten: (names) => `Ни один ответ не побеждает все остальные. Без поражений: ${names}.`,
  pairs: 'Сколько бюллетеней ставят ответ строки выше ответа столбца',

  grades: (grades) => `Оценки: ${grades}`,
  gradesGiven: 'Сколько бюллетеней дали каждую оценку',
  middleGrade: 'Средняя оценка',
  gradesPicture: 'Оценки каждого ответа от лучшей к худшей. Решает та, что посередине.',

  ties: {
    seat: (tied, chosen, rule) => `Равенство: ${tied}. Победа: ${chosen}. Решило: ${rule}.`,
    turn: (tied, chosen, rule) => `Равенство: ${tied}. Первым идёт: ${chosen}. Решило: ${rule}.`,
    exclusion: (tied, chosen, rule) => `Равенство: ${tied}. Выбывает: ${chosen}. Решило: ${rule}.`,
  },
  tieRules: {
    listed: 'При равенстве побеждает ответ, который стоит в списке раньше.',
    given: (order) => `При равенстве побеждает ответ, который стоит раньше в этом порядке: ${order}.`,
    rounds: 'Прежде чем применить это правило, сравнивают голоса в предыдущих раундах.',
  },
  orderOfAnswers: 'порядок ответов',
  givenOrder: 'порядок, установленный для равенства',
  votesInRound: (round) => `голоса в туре ${round}`,

  exchange:
    'Это не голосование. На этом этапе избиратели обменивают свой код на новый код для голосования, без имени.',
  exchanged: (count) => `Обменяно кодов для голосования: ${count}`,
  ballotsWithNumbers: (all, blank) =>
    `Бюллетеней с числом для каждого ответа: ${all}, из них пустых: ${blank}`,
  noMethod:
    'В вопросе не указан метод подсчёта, известный здесь. Команда psephos count может подсчитать запись любым методом.',
  numbersGiven: 'Сколько бюллетеней дали ответам какое число',
  over: (number) => `больше ${number}`,

  onPaper:
    'По одним этим бюллетеням победителя назвать нельзя. ' +
    'Голосовали и на бумаге, и эти места и оценки нужно подсчитать вместе с электронными.',
  paperUnknown:
    'В этом подсчёте только электронные бюллетени. Если голосовали и на бумаге, он не определяет победителя.',
}
