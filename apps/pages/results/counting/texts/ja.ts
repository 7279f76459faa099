/** How a count explains itself, in Japanese. */
import type { CountTexts } from '../../../../../client/counting/index.ts'

export const TEXTS: CountTexts = {
  methods: {
    'instant-runoff': '即時決選投票',
    stv: '単記移譲式投票',
    'scottish-stv': 'スコットランド法による単記移譲式投票',
    schulze: 'コンドルセ・シュルツ方式',
    'majority-judgment': 'マジョリティ・ジャッジメント',
    'majority-judgment-belenios': 'Belenios の数え方によるマジョリティ・ジャッジメント',
    borda: 'ボルダ方式',
    score: '点数投票',
    approval: '承認投票',
  },
  method: (method, seats) => `集計方法：${method}、議席：${seats}`,
  ballots: (all, valid, blank, invalid) => `投票 ${all} 票（有効 ${valid}、白票 ${blank}、無効 ${invalid}）`,
  nobodyWins: '当選はありません。',
  winner: (name) => `当選：${name}`,
  winners: (names) => `当選：${names}`,
  emptySeats: (seats) => `空席：${seats}。ほかに順位の付いた回答がないためです。`,

  place: '順位',
  answer: '回答',
  result: '結果',
  points: '点数',
  ranking: '順位表',

  quota: (votes) => `1 議席に必要な票数：${votes}`,
  rounds: '各回の票数',
  round: (number, what) => `第 ${number} 回：${what}`,
  reachesQuota: (names) => `議席に必要な票数に達しました：${names}。`,
  dropsOut: (name) => `${name}は票が最も少ないため、除かれます。`,
  surplusMoves: (name, votes) => `${name}の余った票が移ります：${votes}。`,
  votesMove: (votes) => `これらの票が移ります：${votes}。`,
  noVoteMoves: '移る票はありません。',
  votesTo: (votes, name) => `${name}へ ${votes}`,
  votesToNobody: (votes) => `移り先なし ${votes}`,
  remaining: (names) => `残りの回答が議席数以下になったため、次が当選です：${names}。`,
  electedIn: (round) => `第 ${round} 回で当選`,
  outIn: (round) => `第 ${round} 回で除外`,
  notElected: '落選',
  neverRanked: '順位なし',
  nobody: '（移り先なし）',

  beatsAll: (name) => `ほかのどの回答と比べても、${name}を上に置いた票のほうが多くあります。`,
  chainsDecide: 'ほかのすべてに勝つ回答はありません。そのため、勝ちの連なりで決まります。',
  beaten: (winner, loser, votes, weakest) =>
    `${winner}は${loser}に ${votes} で勝っています。しかし、${loser}から${winner}へ戻る勝ちの連なりがあり、その中で最も弱いものは ${weakest} です。`,
  toVotes: (won, lost) => `${won} 対 ${lost}`,
  unbeaten: (names) => `ほかのすべてに勝つ回答はありません。負けのない回答：${names}。`,
  pairs: '行の回答を列の回答より上に置いた票の数',

  grades: (grades) => `評価：${grades}`,
  gradesGiven: '各評価を付けた票の数',
  middleGrade: '中央の評価',
  gradesPicture: '各回答の評価を、良いものから順に並べた図です。中央の評価で決まります。',

  ties: {
    seat: (tied, chosen, rule) => `同点：${tied}。当選：${chosen}。決め手：${rule}。`,
    turn: (tied, chosen, rule) => `同点：${tied}。先に処理：${chosen}。決め手：${rule}。`,
    exclusion: (tied, chosen, rule) => `同点：${tied}。除外：${chosen}。決め手：${rule}。`,
  },
  tieRules: {
    listed: '同点の場合は、一覧で先にある回答が勝ちます。',
    given: (order) => `同点の場合は、次の順番で先にある回答が勝ちます：${order}。`,
    rounds: 'この規則を使う前に、それまでの回の票数を比べます。',
  },
  orderOfAnswers: '回答の順番',
  givenOrder: '同点のために決めておいた順番',
  votesInRound: (round) => `第 ${round} 回の票数`,

  exchange:
    'これは投票ではありません。この段階では、有権者が自分のコードを、名前のない新しい投票コードと交換します。',
  exchanged: (count) => `交換された投票コード：${count}`,
  ballotsWithNumbers: (all, blank) => `各回答に数字を付けた投票：${all} 票（白票 ${blank}）`,
  noMethod:
    'この質問には、ここで知られている集計方法が書かれていません。コマンド psephos count を使うと、記録をどの方法でも集計できます。',
  numbersGiven: '各回答にどの数字を付けた票がいくつあるか',
  over: (number) => `${number} より大きい`,

  onPaper:
    'この投票用紙だけでは当選者は決まりません。紙で投票した人もいるため、その順位や評価を電子投票と合わせて数える必要があります。',
  paperUnknown: 'この集計は電子投票だけのものです。紙で投票した人もいる場合、これで当選者は決まりません。',
}
