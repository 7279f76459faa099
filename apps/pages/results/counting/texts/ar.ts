/** How a count explains itself, in Arabic. */
import type { CountTexts } from '../../../../../client/counting/index.ts'

export const TEXTS: CountTexts = {
  methods: {
    'instant-runoff': 'الجولة الثانية الفورية',
    stv: 'الصوت الواحد القابل للتحويل',
    'scottish-stv': 'الصوت الواحد القابل للتحويل وفق القانون الاسكتلندي',
    schulze: 'كوندورسيه وشولتزه',
    'majority-judgment': 'حكم الأغلبية',
    'majority-judgment-belenios': 'حكم الأغلبية كما يحسبه Belenios',
    borda: 'بوردا',
    score: 'التصويت بالنقاط',
    approval: 'التصويت بالموافقة',
  },
  method: (method, seats) => `الطريقة: ${method}. المقاعد: ${seats}`,
  ballots: (all, valid, blank, invalid) =>
    `أوراق الاقتراع: ${all}، منها الصحيحة: ${valid}، والبيضاء: ${blank}، والباطلة: ${invalid}`,
  nobodyWins: 'لا فائز.',
  winner: (name) => `الفائز: ${name}`,
  winners: (names) => `الفائزون: ${names}`,
  emptySeats: (seats) => `المقاعد الشاغرة: ${seats}، لأن الأوراق لا ترتّب إجابات أخرى.`,

  place: 'المرتبة',
  answer: 'الإجابة',
  result: 'النتيجة',
  points: 'النقاط',
  ranking: 'الترتيب',

  quota: (votes) => `الأصوات اللازمة لمقعد: ${votes}.`,
  rounds: 'الأصوات في كل جولة',
  round: (number, what) => `الجولة ${number}: ${what}`,
  reachesQuota: (names) => `أصوات كافية لمقعد: ${names}.`,
  dropsOut: (name) => `الأقل أصواتًا، فيخرج من العدّ: ${name}.`,
  surplusMoves: (name, votes) => `ينتقل فائض ${name}: ${votes}.`,
  votesMove: (votes) => `تنتقل هذه الأصوات: ${votes}.`,
  noVoteMoves: 'لا ينتقل أي صوت.',
  votesTo: (votes, name) => `${votes} إلى ${name}`,
  votesToNobody: (votes) => `${votes} إلى لا أحد`,
  remaining: (names) => `لم تبقَ إجابات أكثر من المقاعد، لذلك تفوز: ${names}.`,
  electedIn: (round) => `مقعد في الجولة ${round}`,
  outIn: (round) => `خروج في الجولة ${round}`,
  notElected: 'بلا مقعد',
  neverRanked: 'ليست في أي ورقة',
  nobody: '(لا أحد)',

  beatsAll: (name) => `عند المقارنة بكل إجابة أخرى، الأوراق التي تفضّل ${name} أكثر من العكس.`,
  chainsDecide: 'لا توجد إجابة تغلب كل الإجابات الأخرى، لذلك تحسم سلاسل الانتصارات.',
  beaten: (winner, loser, votes, weakest) =>
    `تغلب ${winner} الإجابةَ ${loser} بنتيجة ${votes}. لكن سلسلة انتصارات تعود من ${loser} إلى ${winner}، وأضعفها ${weakest}.`,
  toVotes: (won, lost) => `${won} مقابل ${lost}`,
  unbeaten: (names) => `لا توجد إجابة تغلب كل الإجابات الأخرى. لم تُغلب: ${names}.`,
  pairs: 'عدد الأوراق التي تضع إجابة الصف قبل إجابة العمود',

  grades: (grades) => `التقديرات: ${grades}`,
  gradesGiven: 'عدد الأوراق التي أعطت كل تقدير',
  middleGrade: 'التقدير الأوسط',
  gradesPicture: 'تقديرات كل إجابة من الأفضل إلى الأسوأ. التقدير الذي في الوسط هو الذي يحسم.',

  ties: {
    seat: (tied, chosen, rule) => `تعادل: ${tied}. الفوز: ${chosen}. ما حسم الأمر: ${rule}.`,
    turn: (tied, chosen, rule) => `تعادل: ${tied}. الدور الأول: ${chosen}. ما حسم الأمر: ${rule}.`,
    exclusion: (tied, chosen, rule) => `تعادل: ${tied}. الخروج: ${chosen}. ما حسم الأمر: ${rule}.`,
  },
  tieRules: {
    listed: 'عند التعادل تفوز الإجابة الأسبق في القائمة.',
    given: (order) => `عند التعادل تفوز الإجابة الأسبق في هذا الترتيب: ${order}.`,
    rounds: 'قبل تطبيق هذه القاعدة تُقارن أصوات الجولات السابقة.',
  },
  orderOfAnswers: 'ترتيب الإجابات',
  givenOrder: 'الترتيب المحدد لحالات التعادل',
  votesInRound: (round) => `الأصوات في الجولة ${round}`,

  exchange: 'هذا ليس تصويتًا. في هذه الخطوة يستبدل الناخبون برمزهم رمز تصويت جديدًا بلا اسم.',
  exchanged: (count) => `رموز التصويت التي جرى تبديلها: ${count}`,
  ballotsWithNumbers: (all, blank) => `أوراق فيها رقم لكل إجابة: ${all}، منها البيضاء: ${blank}`,
  noMethod: 'لا يذكر السؤال طريقة عدّ معروفة هنا. يستطيع الأمر psephos count أن يعدّ السجل بأي طريقة.',
  numbersGiven: 'عدد الأوراق التي أعطت كل إجابة كل رقم',
  over: (number) => `أكثر من ${number}`,

  onPaper:
    'لا يمكن تسمية فائز من هذه الأوراق وحدها. ' +
    'فقد صوّت أناس على الورق أيضًا، ويجب عدّ ترتيباتهم وتقديراتهم مع الأوراق الإلكترونية.',
  paperUnknown: 'لا يشمل هذا العدّ إلا الأوراق الإلكترونية. فإن صوّت أناس على الورق أيضًا، فهو لا يحدّد الفائز.',
}
