/** The texts of the list of elections and of the tasks of one election, in Japanese. */
import type { Texts } from '../en.ts'

export const ELECTIONS: Texts['elections'] = {
  title: '投票の一覧',
  new: '新しい投票',
  none: 'まだ投票はありません。',
  outdatedList:
    '最新ではなく、以前の有権者名簿が承認されました。' +
    '最新の名簿にだけ載っている人にはコードがありません。' +
    '名前が変わった人と同姓同名の人の住所を確認してください。' +
    '投票所と他の署名者にも以前の名簿を渡してください。',
  id: '投票のID',
  compareTerms:
    '管理部門とIDも含めて、告示と照らし合わせてください。' +
    '別の管理部門が同じ名前の複製を公開することもできます。',
  readTranslations:
    'この投票には翻訳があります。ここには表示されず、誤解を招くおそれがあります。' +
    '結果ページで、原文の言語も含めて各言語の質問を確認してください。',
  ownFiles: 'このパソコンにある内容を表示しています。',
  asOf: (time) => `${time}の状況を表示しています。`,
  groupsOf: (count) => `${count}の有権者グループ`,
  pollStory: (count) =>
    `${count}の有権者グループが同じ質問に答えます。名簿、手紙、結果はグループごとにあるため、作業もグループごとに行います。`,
  unnamed: '名前のない投票',
  isDraft: 'このパソコンで作成中',
  groups: { coming: '準備中', open: '受付中', over: '終了' },
  from: (time) => `投票開始：${time}`,
  until: (time) => `投票終了：${time}`,
  ended: (time) => `投票は終了しました：${time}`,
  abandoned: '中止',

  template: '何を尋ねますか？',
  templateHint: 'あとですべて変更でき、質問も追加できます。',
  templates: {
    'yes-no': { name: '「はい」か「いいえ」', example: '橋を建設しますか？' },
    one: { name: 'いくつかの答えから一つ', example: '誰が議長になりますか？' },
    several: { name: 'いくつかの答えから、決まった数まで', example: '優先する事業を三つ選んでください。' },
    ranking: { name: '答えに順位を付ける', example: '理事になるのは誰ですか？' },
    grades: { name: 'それぞれの答えを評価する', example: 'それぞれの案はどのくらいよいですか？' },
  },
  begin: '始める',

  next: '次にすること',
  nothing: '今、あなたがすることはありません。',
  parts: { before: '投票の前', during: '投票の受付中', after: '投票のあと' },
  tasks: {
    draft: '質問と日程を決める',
    trial: '模擬投票で試す',
    publish: '投票を公開する',
    voters: '有権者の名簿を取り込む',
    codes: '有権者に投票コードを割り当てる',
    compare: '有権者の名簿を照合して署名する',
    signatures: 'ほかの名簿担当が有権者の名簿に署名する',
    key: '鍵の管理者が、投票用紙を暗号化する鍵を作る',
    enrolment: '登録した人を確かめ、名簿に署名する',
    exchange: '誰が投票したか分からないように、コードを交換する',
    exchanged: '交換後の名簿に署名する',
    letters: '手紙を印刷する',
    mail: '有権者にメールを送る',
    remind: '有権者にメールで投票を呼びかける',
    unreached: 'メールが届かない有権者に電話か手紙で連絡する',
    voting: '有権者が投票する',
    paper: '紙で投票した有権者を名簿から除外する',
    attendance: '投票した人の一覧を廃棄する',
    totals: '紙の投票用紙を数える',
    result: '結果を確認して発表する',
    'put-away': '投票の資料を整理する',
  },
  states: { todo: '要対応', done: '済み', blocked: 'まだ始められません', awaited: '待っています' },
  optional: '任意',
  obstacles: {
    'draft-incomplete': '質問か日程がまだ足りません。',
    'not-administrator': '管理部門の鍵が必要ですが、このパソコンにはありません。',
    'not-published': '先に投票を公開する必要があります。',
    'no-voters': '有権者の名簿がありません。',
    'no-codes': '有権者にまだ投票コードがありません。',
    'not-enrolled': '先に、登録した人の名簿に名簿担当が署名する必要があります。',
    'not-exchanged': '先にコードを交換する必要があります。',
    'exchange-abandoned':
      '交換は中止され、予備の交換も残っていません。提出されたコードでは誰も投票できません。新しい投票を作ってください。',
    'roll-not-accepted':
      '先に、ほかの名簿担当が有権者の名簿に署名する必要があります。それまで、投票コードは有効になりません。',
    'other-roll':
      '別の名簿担当の名簿が確定したため、ここで作った投票コードは無効です。手紙はその名簿担当が印刷します。',
    'other-desk':
      '同じ鍵を使って、別のコンピューターで投票コードを作成済みです。コードはそのコンピューターにしかないため、そちらで続けてください。',
    'not-ready': '先に、鍵と署名済みの有権者の名簿がそろう必要があります。',
    'not-closed': '先に投票が終了する必要があります。',
    'no-result': '先に結果が出る必要があります。',
  },
  awaits: (names, needed, count, until) => {
    const whom = needed < count ? `${names}のうち${needed}` : names
    return until === '' ? `待っている相手：${whom}` : `待っている相手：${whom}（期限：${until}）`
  },
  askThem: '相手に送る文',
  codesText: (election, until) =>
    `いつもお世話になっております。\n\n「${election}」を公開いたしました。投票事務プログラムを開いてこの投票を選び、有権者の名簿を取り込んで、投票コードを割り当ててください。手紙は投票開始（${until}）までに届く必要がありますので、お早めにお願いいたします。\n\nどうぞよろしくお願いいたします。`,
  signText: (election, until) =>
    `いつもお世話になっております。\n\n「${election}」の有権者の名簿に、署名をお願いいたします。投票事務プログラムを開いてこの投票を選び、名簿を照合して署名してください。期限は${until}です。途中で、添付のファイルを選んでいただきます。署名が足りないと、投票を行うことができません。\n\nどうぞよろしくお願いいたします。`,
  keyText: (election, until) =>
    `いつもお世話になっております。\n\n「${election}」には、鍵の管理者として貴機関の参加が必要です。${until}までに、投票用のサーバーが動いていて、ネットワークにつながっていることをご確認ください。そのあとは、サーバーが自動で作業を行います。\n\nどうぞよろしくお願いいたします。`,
  resultText: (election) =>
    `いつもお世話になっております。\n\n「${election}」の投票が終了しました。結果を出すには、鍵の管理者として貴機関の参加が必要です。投票用のサーバーが動いていて、ネットワークにつながっていることをご確認ください。そのあとは、サーバーが自動で作業を行います。\n\nどうぞよろしくお願いいたします。`,
  wasAbandoned: 'この投票は中止され、もう行うことができません。',
  reason: (reason) => `ネットワークが示す理由：${reason}`,
  again: '同じ質問で新しく始める',
  unknown: 'その投票はありません',
  unknownStory: 'このパソコンにもネットワークにもありません。一覧から選んでください。',
}
