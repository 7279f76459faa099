/** The texts about the time after the vote, in Japanese. */
import type { Texts } from '../en.ts'

const PLACES: Texts['afterwards']['places'] = {
  codes: {
    name: '投票コードと手紙',
    loss: '削除すると、手紙をもう一度印刷することも、有権者の投票コードを調べることもできなくなります。',
    destroy: '投票コードをすべて削除する',
  },
  register: {
    name: 'どの投票コードが誰のものかを示す台帳',
    loss: '削除すると、ある人が投票したかどうかを誰も調べられなくなります。',
    destroy: '台帳を削除する',
  },
  lists: {
    name: '名前と住所が載った有権者の名簿',
    loss: '削除すると、誰に投票権があったかがここでは分からなくなります。元の台帳はそのまま残ります。',
    destroy: '有権者の名簿を削除する',
  },
  mails: {
    name: '有権者に送ったメールの一覧',
    loss: '削除すると、誰にメールを送ったか、誰のアドレスが間違っていたかが分からなくなります。',
    destroy: 'メールの一覧を削除する',
  },
  paper: {
    name: '紙で投票した人の名前',
    loss: '削除すると、間違って除外された人がいたかどうかを誰も調べられなくなります。',
    destroy: '紙で投票した人の名前を削除する',
  },
  attendance: {
    name: '投票した人の一覧',
    loss: '削除すると、誰が投票したかを誰も示せなくなります。',
    destroy: '投票した人の一覧を削除する',
  },
}

const TOTALS: Texts['afterwards']['totals'] = {
  title: '紙の投票用紙を数える',
  secondTitle: '紙の投票用紙を数える：二人目',
  ofOthers: '紙の投票用紙は、名簿担当が数えます。ここで入力するものはありません。',
  firstStory:
    '二人が順番に、集計表の数を入力します。入力の誤りを見つけるため、相手が入力した数は見えません。まず、一人目が入力してください。',
  secondStory: '一人目は終わりました。別の人に代わり、同じ集計表の数を入力してください。',
  ballots: '箱に入っていた紙の投票用紙（白紙や無効のものも含む）',
  blank: '白票',
  firstDone: '一人目の入力を終える',
  secondDone: '二人目の入力を終える',
  noNumber: '整数を入力してください。ない場合は 0 と入力してください。',
  restart: 'すべて入力し直す',
  differ:
    '二人が入力した数が違います。この投票用紙をもう一度数えてから、二人ともここの数を入力し直してください。',

  same: '二人の入力が一致しました：',
  doubtful: '誤りがあるかもしれません。署名する前に、集計表と比べてください：',
  otherNumber: (ballots, struck) =>
    `紙の投票用紙は${ballots}枚ですが、紙で投票して名簿から除外された有権者は${struck}人です。二つの数は同じはずです。`,
  doubts: {
    impossible: '紙の投票用紙の枚数からは、ありえない票数です。',
    'too-many': '白票ではない投票用紙で選べる数より、答えの合計が多くなっています。',
    'too-few':
      '答えの合計が、予想より少なくなっています。白紙か無効の投票用紙があった場合だけ、これで正しいです。',
  },
  replaces: 'この集計は、前に署名したものに置き換わります。',
  sign: (ballots) => `紙の投票用紙${ballots}枚の集計に署名する`,

  stated: 'この集計に署名しました。必要な数の名簿担当が同じ集計に署名すると、有効になります。',
  agreed: '紙の投票用紙の集計に、名簿担当が同意しました。結果に含まれます。',
  disagree: 'ほかの名簿担当が、違う集計に署名しました。電話で連絡し、次のものを一緒に数え直してください：',
  otherTotals: (registrar) => `${registrar}の集計と違うところ：`,
  message: (election) =>
    `いつもお世話になっております。\n\n「${election}」の紙の投票用紙を集計しており、貴担当の署名が必要です。投票事務プログラムを開いてこの投票を選び、集計表の数を入力してください。集計は、必要な数の名簿担当が同じ集計に署名すると有効になります。\n\nどうぞよろしくお願いいたします。`,
}

const RESULT: Texts['afterwards']['result'] = {
  title: '結果',
  notYet: 'まだ結果は出ていません。必要な数の鍵の管理者が参加すると、表示されます。',
  paperMissing: '紙の票は、この結果にまだ含まれていません：',

  ofAll: '全グループを合わせた結果',
  withoutGroups: (groups) => `次のグループはまだ結果が出ていないため、含まれていません：${groups}`,

  question: '質問',
  answer: '答え',
  electronic: '電子',
  paper: '紙',
  sum: '合計',
  votes: '票数',
  share: '割合',
  people: '投票用紙と人数',
  ballots: '投票用紙',
  voted: '投票した人',
  voters: '有権者',
  turnout: '投票率',
  saveTable: '表計算ソフトのファイルとして保存する',

  announce: '結果を発表する',
  notice: '掲示板や新聞に載せる文',
  noticeBegin: (election, ended) => `「${election}」の結果\n投票終了：${ended}`,
  noticeWithoutPaper: '紙の票はまだ集計中で、含まれていません。',
  noticeTurnout: (voted, voters, share) =>
    `有権者${voters}人のうち${voted}人が投票しました（投票率 ${share}）。`,
  noticeEnd: '誰が何を選んだかは誰にも分かりません。また、結果は誰でも数え直せます。',
  noticeRecount: (address) => `数え直しはこちら：${address}`,

  recount: '自分で数え直す',
  recountStory:
    'ネットワークから公開の記録を取り寄せ、投票用紙をすべて確認して集計し、報告書も作ります。結果を発表する前に行ってください。',
  recountAgain: '前に数え直したあとで変更があったため、記録と報告書を作り直す必要があります。',
  recountNow: (ballots) => `電子投票用紙をすべて数え直す（${ballots}枚）`,
  isSound: (ballots) => `電子投票用紙をすべて数え直しました（${ballots}枚）。その結果は正しいです。`,
  isUnproven: (ballots) =>
    `電子投票用紙をすべて数え直し（${ballots}枚）、誤りは見つかりませんでした。ただし、この投票では、管理者が順位や評価を正しく復号したことは完全には証明されていません。`,
  isNotSound: '公開の記録は、この結果を証明していません',
  isNotSoundStory:
    '結果を発表しないでください。証拠になるので記録を保存し、ネットワークを運営する機関に電話してください。',
  openReport: '報告書を開いて、読むか印刷する',
  saveRecord: '誰でも数え直せる公開の記録を保存する',
  saveProofs: '復号の証明を保存する',
}

const PUT_AWAY: Texts['afterwards']['putAway'] = {
  title: '投票の資料を整理する',
  stillNeeded: (until) =>
    `投票はまだ終わっていません（終了：${until}）。それまでは手紙や投票コードが必要になることがあるため、何も削除できません。`,

  keep: '保管するもの',
  recountFirst: '先に、結果を証明する記録を取り寄せる必要があります。',
  keepStory:
    'これらのファイルがあれば、何年たっても結果を証明できます。公開してよいものです。役所の文書庫に保管してください。',
  kept: {
    record: {
      name: '公開の記録',
      story: 'すべての投票用紙が、暗号化されたまま入っています。誰でも結果を数え直せます。',
    },
    proofs: {
      name: '復号の証明',
      story: '管理者が正しく復号したことを示します。公開の記録と一緒に保管してください。',
    },
    report: {
      name: '報告書',
      story: '結果、誰がいつ何をしたか、その確認方法が書かれています。紙にも印刷してください。',
    },
    table: { name: '結果の表', story: '表計算ソフトで、自分で計算するときに使います。' },
    roll: { name: '署名された投票コードの名簿', story: '名前も秘密の情報も載っていません。' },
    network: { name: 'ネットワークの説明ファイル', story: '報告書の確認には、このファイルが必要です。' },
  },
  keys: '自分の鍵',
  keysStory: '次の投票でも使います。鍵は秘密です。コピーは文書庫に入れず、鍵のかかる場所に保管してください。',
  tooLarge:
    '公開の記録は大きすぎて、ZIPファイルに入りません。別のリンクから保存し、ZIPファイルと一緒に保管してください。',
  saveAll: '保管するものをすべて保存する',
  archivedStory: 'ファイルを文書庫に入れたら、ここを押してください：',
  archived: '役所の文書庫に入れました',
  archivedOn: (time) => `役所の文書庫に保管済み：${time}`,
  notArchived: '文書庫に入れていないことにする',
  readMe: (election, ended) =>
    [
      `「${election}」`,
      `投票終了：${ended}`,
      '',
      'これらのファイルは結果を証明します。すべて公開してよいものです。',
      '',
      'report.html      報告書。どのブラウザーでも開けます。すべてをもう一度確認する方法も書かれています。',
      'result.xlsx      結果の表',
      'election.bel     すべての投票用紙が暗号化されて入っている、公開の記録',
      'election.proofs  復号の証明（ある場合だけ入っています）。election.bel と同じ場所に保管してください。',
      'roll.json        署名された投票コードの名簿。名前はありません（このパソコンにあった場合だけ入っています）。',
      'genesis.json     ネットワークの説明ファイル',
      '',
      'ネットワークなしで結果を数え直すには、psephos をインストールして次のコマンドを実行してください：',
      '',
      '  psephos audit election.bel',
      '',
    ].join('\r\n'),

  destroy: '廃棄するもの',
  destroyStory: 'これらは個人に関するファイルです。それぞれ、いつから必要なくなるかが書かれています。',
  nothingLeft: 'この投票の有権者に関するファイルは、もうここにはありません。',
  from: (day) => `${day}から`,
  deletedOn: (time) => `削除しました：${time}`,
  contest: '投票への異議を申し立てられる期限',
  contestHint: '投票の規則に書かれています。',
  noDay: '日付を選んでください。',
  forGood: 'ここで削除したものは、元に戻せません。',
  early: (day) => `投票への異議が申し立てられた場合、${day}まではまだ必要になるかもしれません。`,
  elsewhere: 'プログラムでは削除できないもの',
  elsewhereList: [
    '戻ってきた手紙や、送らなかった手紙。シュレッダーにかけてください。',
    'ダウンロードのフォルダーやUSBメモリーなど、ほかの場所に保存した名簿や手紙。',
    'このプログラムのフォルダーのバックアップ。',
    'ほかの名簿担当のパソコンにあるもの。',
  ],
}

export const AFTERWARDS: Texts['afterwards'] = {
  places: PLACES,
  totals: TOTALS,
  result: RESULT,
  putAway: PUT_AWAY,
}
