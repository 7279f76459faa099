/** The texts about e-mails to voters, and the e-mails themselves, in Japanese. */
import type { Texts } from '../en.ts'

const greeting = '{voter} 様'
const ending = 'どうぞよろしくお願いいたします。'
const questions = (contact: string): string =>
  contact === ''
    ? 'ご質問は、このメールへの返信でお寄せください。'
    : `ご質問は、こちらにお寄せください：${contact}`
const where = (page: string): string => (page === '' ? '' : `投票はこちら：${page}\n\n`)
const byLink = (page: string): string =>
  '投票はこちら：{link}\n\n' +
  'ほかの人も使う端末では、リンクを開かないでください。' +
  'コードがブラウザーの履歴に残ります。' +
  `プライベートウィンドウで ${page} を開き、コードを入力してください。\n\n`
const NEVER =
  '投票コードは秘密です。メールや電話で投票コードをお尋ねすることは決してありません。誰にも教えないでください。'

const READY: Texts['mail']['ready'] = {
  notice: ({ election, opens, closes, page, contact }) => ({
    subject: `${election}：投票コードの手紙をお送りします`,
    text: `${greeting}

まもなく「${election}」の投票が始まります。

投票開始：${opens}
投票終了：${closes}

投票コードを書いた手紙を、郵便でお送りします。投票にはこのコードが必要です。投票が始まっても手紙が届かない場合は、お知らせください。

${where(page)}${questions(contact)}

${NEVER}

${ending}
`,
  }),
  codes: ({ election, opens, closes, page, contact }) => ({
    subject: `${election}：あなたの投票コード`,
    text: `${greeting}

「${election}」に投票していただけます。

投票開始：${opens}
投票終了：${closes}

あなたの投票コードは次のとおりです。

{code}

${page === '' ? '' : byLink(page)}\
このコードを持つ人は、あなたの代わりに投票できます。このメールを転送せず、投票が終わったら削除してください。

${questions(contact)}

${ending}
`,
  }),
  reminder: ({ election, closes, page, contact }) => ({
    subject: `${election}：まだ投票できます`,
    text: `${greeting}

「${election}」の投票を受け付けています。

投票終了：${closes}

投票には、先にお送りした投票コードが必要です。お手元にない場合は、お知らせください。

${where(page)}このメールは、すべての有権者にお送りしています。すでに投票された方は、何もしていただく必要はありません。

${questions(contact)}

${NEVER}

${ending}
`,
  }),
  absent: ({ election, closes, page, contact }) => ({
    subject: `${election}：まだ投票できます`,
    text: `${greeting}

「${election}」の投票を受け付けています。

投票終了：${closes}

投票には、先にお送りした投票コードが必要です。お手元にない場合は、お知らせください。

${where(page)}このメールは、投票した人の一覧にまだお名前がない方にお送りしています。何を選んだかは、一覧には載りません。投票するかどうかは、ご自由にお決めください。

${questions(contact)}

${NEVER}

${ending}
`,
  }),
}

export const MAIL: Texts['mail'] = {
  title: '有権者へのメール',
  story: 'メールは、職場のメールサーバーを通して、有権者が知っているアドレスから送ります。',
  ofOthers: 'メールは、投票コードを作った名簿担当のところから送ります。',
  ready: READY,
  mailings: {
    notice: { name: 'お知らせ', about: 'まもなく投票があり、投票コードが手紙で届くことを伝えます。' },
    codes: { name: '投票コードをメールで送る', about: '手紙の代わりです。手紙ほど安全ではありません。' },
    reminder: { name: '全員への呼びかけ', about: 'まだ投票できることを伝えます。' },
    absent: { name: 'まだ投票していない人への呼びかけ', about: '誰が投票したかを、プログラムが調べます。' },
  },
  warnings: {
    codes:
      'このメールを読んだ人は、本人の代わりに投票できます。家族、同僚、メールを運ぶ会社の人も読めるかもしれません。手紙のほうが安全です。いったん送った投票コードは、誰にも取り消せません。',
    absent:
      'このメールを送るには、誰が投票したかをプログラムが調べます。監視されている、圧力をかけられていると感じる人がいるかもしれません。国によっては、このような呼びかけは禁止されています。先に法律の専門家に尋ねてください。',
  },
  agree: {
    codes: 'それでも投票コードをメールで送る',
    absent: 'まだ投票していない人だけに呼びかける',
  },
  faults: {
    missing: '何か入力してください。',
    long: '長すぎます。短くしてください。',
    'code-missing': '本文には {code} か {link} が必要です。ないと、投票コードが誰にも届きません。',
    'code-outside':
      '{code} と {link} を除いてください。投票コードを書けるのは、投票コードを送るメールの本文だけです。',
    'unknown-field':
      '波かっこの中に、使えない言葉があります。使えるのは {voter}、{code}、{link} だけで、件名では {voter} だけです。',
  },
  states: {
    waiting: '未送信',
    sending: '送信したかもしれません',
    handed: 'メールサーバーに渡しました',
    refused: '拒否されました',
    returned: '戻ってきました',
  },
  withAddress: 'メールアドレスがある有権者',
  without: 'メールアドレスがない有権者',
  withoutNames: 'メールアドレスがないのは誰ですか？',
  more: (count) => `ほかに${count}人います。`,
  noAddresses: '有権者の名簿にメールアドレスがないため、誰にもメールを送れません。手紙なら全員に届きます。',
  notYet: '投票が始まると送れます',
  isOver: '投票は終了しました。',
  notSent: '未送信',
  progress: (settled, all) => `${all}通のうち${settled}通`,
  done: '送信済み',

  through: (host, from) => `${host} を通して、${from} から送ります。`,
  changeServer: 'メールサーバーの設定を変える',
  serverFirst: '先に、職場のメールサーバーを設定する必要があります。',
  setServer: 'メールサーバーを設定する',

  subject: '件名',
  text: '本文',
  textHint: '{voter} のところには、それぞれの有権者の名前が入ります。',
  codeHint:
    '{voter} のところには有権者の名前が、{code} のところには投票コードが入ります。{link} のところには、投票コードが入力された状態で投票ページを開くリンクが入ります。',
  noPage:
    '投票ページのアドレスがまだ設定されていないため、本文に載っていません。本文にアドレスを書くか、先に手紙のページで入力してください。',
  toLetters: '手紙のページへ',
  toSpecimen: '見本を見る',
  specimen: (name) => `${name}に届くメール`,
  from: '差出人',
  to: '宛先',
  changeText: '文を変える',
  resetText: '最初の文に戻す',
  send: (count, mailing) =>
    mailing === 'codes' ? `投票コードのメールを${count}通送る` : `メールを${count}通送る`,
  sendAbsent: 'まだ投票していない全員に送る',
  sendStory: (minutes) =>
    minutes <= 1
      ? '1分ほどかかります。送ったメールは取り消せません。'
      : `${minutes}分ほどかかります。途中でいつでも一時停止できますが、送ったメールは取り消せません。`,
  changedElsewhere:
    '文かメールサーバーの設定が、別のウィンドウで変更されました。見本をもう一度読んでください。',
  password: 'メールサーバーのパスワード',
  passwordHint: 'プログラムを終了するまでだけ使い、どこにも保存しません。',
  passwordKnown: '前に入力したものをまだ使えます。空のままにするか、新しいものを入力してください。',

  sending: 'メールを送っています',
  sendingStory: 'このページを離れても、作業は続きます。プログラムを終了した場合は、あとで続きから送れます。',
  handedOver: (settled, all) => `${all}通のうち${settled}通`,
  pause: '一時停止',
  result: 'メールの状況',
  resultStory: 'メールが届いたか、読まれたかは、誰にも分かりません。',
  later: (count, reason) =>
    `${count}通のメールが、今は受け付けられませんでした。1時間後にもう一度試してください。メールサーバーの返事：${reason}`,
  nobodyWaits: 'このメールを待っている人はいません。',

  unsure: (count) => `送ったかどうか分からないメールが${count}通あります`,
  unsureStory:
    '送っている途中で作業か接続が切れたため、送れたかどうか分かりません。有権者に尋ねるか、送信済みメールのフォルダーを見て、決めてください。',
  wasSent: () => '送れていた',
  sendAgain: () => 'もう一度送る',
  refused: (count) => `メールサーバーに拒否された有権者：${count}人`,
  retry: 'この人たちにもう一度送る',
  anew: 'もう一度呼びかける',
  needLetters: (count) => `${count}人の有権者に手紙が必要です`,
  needLettersStory:
    'この人たちには、届くメールアドレスがありません。投票コードは郵便で送る必要があります。一人ずつ名前で探して、手紙を印刷してください。',

  one: '一人だけにもう一度送る',
  oneStory:
    'メールが届かなかったときや、間違ったアドレスに送ったときは、もう一度送ってください。内容は同じです。',
  name: '有権者の名前',
  find: '探す',
  noName: '名前の一部を入力してください。',
  noVoter: (name) => `名前に「${name}」を含む有権者はいません。何も送っていません。`,
  found: (count) => `有権者が${count}人見つかりました`,
  foundMany: (count, shown) =>
    `有権者が${count}人見つかりました。最初の${shown}人を表示しています。ほかの人は、名前をもっと詳しく入力して探してください。`,
  address: 'メールアドレス',
  addressHint:
    '有権者から別のアドレスを聞いた場合は、変更してください。先に、頼んでいるのが本人であることを確かめてください。',
  badAddress: 'メールアドレスではありません。例：hanako@mihon.example',
  sendTo: (name) => `${name}に送る`,
  notReady: 'このメールにはまだ文がないか、送る時期が過ぎています。',

  cameBack: '戻ってきたメール',
  cameBackStory: (address) =>
    `アドレスが間違っていると、数分後か数日後に、メールが ${address} に戻ってきます。戻ってきたメールの文か、アドレスだけを、ここに貼り付けてください。該当する有権者を探します。`,
  cameBackText: 'メールの文、またはアドレス',
  mark: '「戻ってきた」と記録する',
  noneFound: 'この文には、このメールを送ったアドレスがありません。',

  unreached: 'メールが届かない有権者',
  unreachedStory:
    'この人たちには、電話をかけるか、手紙を送ってください。別のアドレスを教えてもらったら、メールをもう一度送れます。',
  allReached: '分かっている限り、すべての有権者に連絡がついています。',
  reached: '連絡がついた',
  reachedName: (name) => `${name}に連絡がついた`,
  otherAddress: '別のアドレス',
  otherAddressOf: (name) => `${name}の別のアドレス`,
}

export const MAIL_SERVER: Texts['mailServer'] = {
  title: '職場のメールサーバー',
  story:
    '入力する内容は、職場のシステム担当者が知っています。メールソフトの「送信サーバー」または「SMTP」の設定と同じです。',
  host: 'サーバーの名前',
  hostHint: '例：mail.mihon.example',
  port: 'ポート番号',
  portHint: 'ふつうは 587 です。最初から暗号化する場合は 465 です。',
  encryption: '暗号化',
  encryptions: {
    starttls: { name: '接続したあとで暗号化（STARTTLS）', about: 'ふつうはこれです。' },
    tls: { name: '最初から暗号化（TLS）', about: 'ポート番号が 465 の場合です。' },
    none: {
      name: 'なし',
      about:
        'サーバーが同じ建物の中にある場合だけ選んでください。途中で、パスワードやメールをほかの人に読まれるおそれがあります。',
    },
  },
  user: 'ユーザー名',
  userHint:
    'メールアドレスと同じことがよくあります。サーバーにパスワードが要らない場合は、空のままにしてください。',
  from: '差出人のメールアドレス',
  fromHint:
    '有権者が知っているアドレスにしてください。例：tohyo@mihon.example。届かなかったメールは、このアドレスに戻ってきます。',
  name: '差出人の名前',
  nameHint: '例：「みほん市 投票係」',
  replyTo: '返信先',
  replyToHint: '有権者の質問に答える人のアドレスです。差出人と同じ場合は、空のままにしてください。',
  pace: '1分間に送るメールの数',
  paceHint: '多くのサーバーは、一つの職場から1分間に30通までしか受け付けません。',
  to: '試しに送る、あなた自身のメールアドレス',
  test: '保存して、自分に試しのメールを送る',
  testSubject: '投票事務プログラムからの試しのメール',
  testText:
    'お疲れ様です。\n\nこのメールは、投票事務プログラムから送りました。有権者へのメールも、同じ方法で送れます。\n\n差出人が正しいか確かめてください。また、「返信」を押して、返信先が正しいかも確かめてください。\n',
  tested: (to) =>
    `メールサーバーが、${to} への試しのメールを受け付けました。届いたか確かめてください。迷惑メールに入っていた場合は、有権者へのメールも同じことになります。システム担当者に相談してください。`,
  arrived: '届きました',
  change: '設定を変えるか、もう一度試す',
  faults: {
    host: 'サーバーの名前を入力してください。例：mail.mihon.example',
    port: 'ポート番号は、1 から 65535 までの数です。ふつうは 587 です。',
    address: 'メールアドレスを入力してください。例：tohyo@mihon.example',
    pace: (most) => `1 から ${most} までの数を入力してください。`,
    password: 'メールサーバーのパスワードを入力してください。',
  },
}

/** By the codes of errors. */
export const MAIL_ERRORS: Readonly<Record<string, string>> = {
  'mail-unreachable':
    'メールサーバーから応答がありません。失われたメールはありません。サーバーの名前とポート番号、このパソコンがインターネットにつながっているかを確かめてください。',
  'mail-host-unknown':
    'その名前のメールサーバーはありません。つづりと、このパソコンがインターネットにつながっているかを確かめてください。',
  'mail-encryption':
    'メールサーバーが、別の暗号化を求めています。ふつう、ポート番号が 465 なら最初から暗号化し、587 なら接続したあとで暗号化します。',
  'mail-certificate':
    'メールサーバーの証明書が有効でないため、本物かどうか確かめられません。そのため、何も送っていません。この画面をシステム担当者に見せてください。',
  'mail-login-refused':
    'メールサーバーに、ユーザー名かパスワードを拒否されました。両方とも入力し直してください。大文字と小文字は区別されます。',
  'mail-login-missing':
    'メールサーバーには、ユーザー名とパスワードが必要です。メールサーバーの設定で、ユーザー名を入力してください。',
  'mail-login-unavailable':
    'この接続では、メールサーバーがパスワードを受け付けません。別の暗号化を選ぶか、ユーザー名を空にしてください。',
  'mail-sender-refused':
    'メールサーバーが、この差出人からのメールを受け付けません。ふつう、差出人のアドレスは、ユーザー名の持ち主のものでなければなりません。',
  'mail-recipient-refused':
    'メールサーバーが、このアドレスへのメールを受け付けません。つづりを確かめてください。',
  'mail-busy':
    'メールサーバーが、今はメールを受け付けません。1時間か1日に送れる数に、上限があるのかもしれません。あとで続きを送ってください。まだ送っていない相手は記録されています。',
  'mail-all-refused':
    'メールサーバーに続けて拒否されたため、送るのを止めました。理由は下にあります。解決したら、拒否された有権者にもう一度送ってください。',
  'mail-broken-off':
    'メールサーバーが何度も接続を切ったため、送るのを止めました。数分後に続きを送ってください。まだ送っていない相手は記録されています。',
}
