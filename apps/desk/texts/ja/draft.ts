/** The texts of drafting and publishing in Japanese. */
import type { Texts } from '../en.ts'

export const DRAFT: Texts['draft'] = {
  title: '質問と日程',
  toTasks: 'この投票の作業一覧',
  yesNo: ['はい', 'いいえ'],
  name: '投票の名前',
  nameHint: '手紙と投票ページの上部に載ります。例：「2027年5月 住民投票」',
  description: '有権者への説明',
  descriptionHint: '数行の文。なくてもかまいません。',
  question: '質問',
  questionOf: (number) => `質問 ${number}`,
  questionText: '質問の文',
  answer: (number) => `答え ${number}`,
  addAnswer: '答えを追加する',
  addQuestion: '質問を追加する',
  remove: '削除する',
  removeAnswerOf: (answer, question) => `質問 ${question} の答え ${answer} を削除する`,
  removeQuestion: (number) => `質問 ${number} を削除する`,
  max: '答えをいくつまで選べますか？',
  maxHint: 'この数まで選べます。',
  blank: 'この質問で白票を認める',
  counted: {
    seats: '何人（いくつ）が選ばれますか？',
    seatsHint:
      '投票者は答えに順位を付けます。一つだけ選ぶときは優先順位付き決選投票（IRV）、複数のときは単記移譲式（STV）で数えます。',
    grades: '評価（よい順）',
    gradesHint: '一行に一つずつ書いてください。中央の評価が最もよい答えが選ばれます。',
    usualGrades: ['とてもよい', 'よい', 'ふつう', 'よくない'],
    rankRule: '答えに順位を付けてください。一部だけでもかまいません。',
    noBlank: 'この質問では白票を投じられません。',
    bestGrade: '最初の評価が最も高い評価です。',
    gradeRule: (grades) => `それぞれの答えを評価してください：${grades}。`,
    listsRule: '名簿を一つ選び、その候補者を一人以上選んでください。',
    published:
      '投票の終了後、この質問への票は一枚ずつ、名前なしで公開されます。そのため、珍しい順位を証拠として求める人がいるかもしれません。圧力を受ける人がいそうなときは、単純に選ぶ質問にしてください。',
    fewGrades: (number) => `質問 ${number} には、評価が二つ以上必要です。`,
  },
  dates: '日程',
  ownClocks: (zone) => `時刻はすべて、このパソコンの時計によります（${zone}）。`,
  otherClocks: (town, zone) => `時刻はすべて、${town} の時計によります（${zone}）。`,
  changeZone: 'ほかの場所の時刻を使う',
  zone: '場所（同じ時刻を使う代表的な都市。都市名は英語です）',
  whoVotes: '誰が投票しますか？',
  oneList: 'すべての有権者が一つの名簿に載り、結果も一つ',
  severalGroups: 'いくつかのグループがあり、名簿と結果はグループごと',
  severalGroupsHint: '例：郡の各町村、大学の各学部。全員が同じ質問に答えます。',
  groupNames: 'グループの名前',
  groupNamesHint: '一行に一つずつ入力してください。',
  opens: '投票開始',
  closes: '投票終了',
  date: '日付',
  time: '時刻',
  check: '次へ',
  saved: 'すべて保存されています。',
  unsaved:
    '最後の変更がまだ保存されていません。「保存する」を押してください。それでもこのページが応答しない場合は、プログラムを起動し直してください。',
  savedByItself: '入力した内容は、このパソコンに自動で保存されます。公開するまで、ほかの人には見えません。',
  warningsHeading: 'これでよいですか？',
  warnings: {
    weekend: '投票の開始か終了が、土曜日か日曜日です。問い合わせに答える職員はいますか？',
    night:
      '投票の開始か終了が夜間です。「午前0時」や「24時」は、どちらの日か間違えやすいため、昼間の時刻にしてください。',
    'clock-change':
      '投票の開始から終了までの間に、夏時間の切り替えがあります。手紙の時刻は正しく書かれますが、係の人たちに伝えてください。',
    short: '投票できる時間が、1日より短くなっています。',
    soon: '投票の開始まで10日もありません。それまでに、名簿担当が有権者の名簿に署名し、手紙が届く必要があります。',
    'letters-late': '投票の開始まで4日もありません。郵便で送る手紙は間に合いません。',
  },
  isPublished: 'この投票は公開済みです。もう誰も変更できません。',
  wasProofRead: '内容を確認した人：',
  isSending:
    'この内容をネットワークに送りましたが、届いたかどうかまだ分かりません。そのため、今は変更できません。',
  publishAgain: 'もう一度送る',
  rule: (min, max, isBlankAllowed) => {
    const choice =
      min === max ? `${max}個選ぶ` : min === 0 ? `${max}個まで選べる` : `${min}個から${max}個まで選ぶ`
    return isBlankAllowed ? `${choice}。または白票。` : `${choice}。`
  },
  mistakes: {
    name: '投票の名前を入力してください。',
    questions: '質問を追加してください。',
    question: (number) => `質問 ${number} の文がありません。`,
    answers: (number) => `質問 ${number} には、答えが二つ以上必要です。`,
    answer: (question, answer) =>
      `質問 ${question} の答え ${answer} が空です。入力するか、削除してください。`,
    sameAnswer: (question, first, second) =>
      `質問 ${question} の答え ${first} と答え ${second} が同じです。有権者が区別できません。`,
    date: { opens: '投票を始める日を選んでください。', closes: '投票を終える日を選んでください。' },
    time: { opens: '投票を始める時刻を選んでください。', closes: '投票を終える時刻を選んでください。' },
    groups: 'グループの名前を二つ以上、一行に一つずつ入力してください。',
    manyGroups: (count, max) => `グループが${count}あります。${max}までにしてください。`,
    sameGroup: (name) => `「${name}」というグループが二つあります。片方の名前を変えてください。`,
    colonInGroup: (name) => `「${name}」から半角のコロン（:）を除いてください。`,
    past: '投票の開始は、これからの日時にしてください。',
    order: '投票の終了は、開始よりあとにしてください。',
    clockChange:
      'この時間帯に夏時間の切り替えがあるため、この時刻は存在しないか、二度あります。数時間前かあとの時刻を選んでください。',
  },
}

export const PUBLISH: Texts['publish'] = {
  title: '最後の確認',
  story: '有権者になったつもりで、一語ずつ読んでください。',
  groups: '有権者グループ',
  groupsStory: (count) =>
    `グループごとに一つ、合わせて${count}の投票を公開します。名簿、手紙、結果はそれぞれにあります。`,
  proofreader: '内容を確認したもう一人の名前',
  proofreaderHint:
    '上の内容をすべて読んだ、あなた以外の人の名前です。二人で読むと、誤りが見つかりやすくなります。',
  opens: '投票開始',
  closes: '投票終了',
  registrars: '有権者の名簿',
  registrarRule: (needed, all) =>
    all === 1
      ? '名簿担当の署名が必要です。'
      : needed === all
        ? `${all}の名簿担当すべての署名が必要です。`
        : `${all}の名簿担当のうち、${needed}の署名が必要です。`,
  change: '内容を変更する',
  forGood: '公開する（取り消せません）',
  forGoodStory: '公開したあとは、言葉も、答えも、日程も、誰も変更できません。',
  typeName: '投票の名前を入力してください',
  typeNameHint: (name) => `名前：${name}`,
  publish: 'この投票を公開する',
  publishGroups: (count) => `この${count}の投票を公開する`,
  notTried: 'この内容の投票ページを、まだ誰も試していません。',
  otherName: '投票の名前と違います。',
  refused: 'この内容は、ネットワークで受け付けられません：',
}
