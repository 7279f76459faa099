/** The texts of the observers' pages in Japanese. */
import { type ActTexts, actText } from './acts.ts'
import type { Texts } from './en.ts'

const ACTS: ActTexts = {
  voters: '有権者数：',
  draft: '投票を作成し、その内容をすべて確定',
  rollChunk: '有権者の名簿、またはその一部を公開',
  rollSignature: '有権者の名簿に署名',
  rollStrike: '紙で投票した有権者を名簿から除外',
  ticketStrike: '紙で投票した有権者を、管理者が名簿から除外するために指定',
  ticketShuffle: '紙で投票した有権者の暗号化された項目を混ぜた',
  ticketDecryption: 'その項目のうち自分の分を、有権者を除外するために復号',
  paperTotals: '紙の投票用紙の集計を申告',
  partialDecryption: '全投票用紙の合計のうち、自分の分を復号',
  mixingPart: '数えられない、またはまだ完成していない作業を公開',
  shuffled: '投票用紙を混ぜた',
  decrypted: '混ぜた投票用紙のうち、自分の分を復号',
  passedOver: '投票用紙を混ぜて復号する作業が、管理者の一つを除いて進められた',
  ceremonyCertificate: '投票の鍵を作るための自分の鍵を登録',
  ceremonyCommitment: '投票の鍵の自分の分を約束',
  ceremonyDealing: '投票の鍵の自分の分を公開し、各管理者に暗号化した分け前を配布',
  ceremonyKey: '受け取った分け前を確認し、自分の公開鍵を公開',
  trusteeKey: '自分の公開鍵を公開',
  ceremonyComplaint: '誤った分け前を受け取ったと申し立て',
  evidence: '矛盾する署名を行い、その証拠が記録に残っている',
  leftOut: '管理者の一つが、鍵の作成から外された',
  keyMade: '管理者の分を合わせて、投票の鍵ができた',
  rollAccepted: '有権者の名簿に必要な署名がそろい、確定した',
  frozen: '鍵と名簿がそろい、これ以降は投票の内容を変えられなくなった',
  opened: '投票が始まった',
  closed: '投票が終わり、投票用紙の暗号化された合計が確定した',
  tallied: '必要な数の管理者が復号し、結果が出た',
  abandoned: '投票は中止された',
}

export const TEXTS: Texts = {
  asking: 'ネットワークに問い合わせています…',

  elections: '投票の一覧',
  about: 'このネットワークの投票の状況と結果が分かります。自分で数え直すこともできます。',
  noElection: 'まだ投票はありません。',
  search: '投票を探す',
  noMatch: 'その言葉を含む名前の投票はありません。',
  groups: {
    open: '受付中',
    counting: '集計中',
    tallied: '結果',
    coming: 'これから',
    abandoned: '中止',
  },
  electorates: (count) => `${count}の有権者グループ`,
  votingFrom: (time) => `投票開始：${time}`,
  votingUntil: (time) => `投票終了：${time}`,
  votingEnded: (time) => `投票は終了しました：${time}`,
  exchange: '投票コードの交換',
  toElection: '投票本体へ',

  standing: {
    draft: 'この投票は準備中です。',
    frozen: 'この投票は準備ができています。もう誰も内容を変えられません。',
    open: '投票を受け付けています。終了するまで結果は出ません。',
    sorting: '投票は終了しました。紙で投票した人の電子投票用紙を除いています。1分ほどかかります。',
    decrypting: '投票は終了しました。必要な数の管理者が全投票用紙の合計を復号すると、結果が出ます。',
    tallied: '投票は終了し、結果が確定しました。',
    abandoned: 'この投票は中止されました。',
  },
  reason: (reason) => `理由：${reason}`,
  withoutPaper: '投票は終了しましたが、この結果には紙の票が欠けています。',
  withoutPaperRankings: '投票は終了しましたが、この結果には紙の票の順位と評価が欠けています。',

  mixing: '投票は終了しました。管理者は、投票用紙を混ぜてから復号します。',
  awaited: '待っていること',
  awaitsKey: (names, until) => `投票の鍵を作る次の作業を待っています：${names}（期限：${until}）`,
  awaitsRoll: (needed, names) =>
    `有権者の名簿の公開と署名が必要です。必要な署名の数は${needed}で、署名できるのは次の担当です：${names}`,
  awaitsMandatory: (names) => `次の管理者が復号しないと、結果は出ません：${names}`,
  awaitsMembers: (needed, names) => `次の管理者のうち、あと${needed}の復号が必要です：${names}`,
  awaitsShuffle: (name, until) =>
    `次の管理者が${until}までに投票用紙を混ぜます：${name}。間に合わなければ、次の管理者の番になります。`,
  awaitsTickets: {
    shuffle: '管理者は、紙で投票した有権者の暗号化された項目を1組、混ぜる必要があります。',
    decrypt: '管理者は、紙で投票した有権者の混ぜた項目を1組、復号する必要があります。',
  },
  needsAll: (names) => `この作業には次の管理者が欠かせません：${names}。`,
  needsSome: (needed, names) => `この作業には、次の管理者のうち、あと${needed}が必要です：${names}。`,
  awaitsPaper: (needed) =>
    `紙の投票用紙の集計が終わっていないか、集計に同意した名簿担当が${needed}に達していません。`,

  turnout: '投票率',
  voters: '名簿の有権者数',
  voted: '投票した有権者数',
  votedElectronically: '電子投票した有権者数',
  nobody: 'なし',
  votedOnPaper: '紙で投票した有権者数',
  paperBallots: '紙の投票用紙',
  ballots: '電子投票用紙（あとで置き換えられたものを含む）',
  numberAndShare: (number, share) => `${number}（${share}）`,
  numberOf: (number, all) => `${all}のうち${number}`,

  result: '結果',
  counting: '集計しています…',
  answer: '答え',
  votes: '票数',
  weightedVotes: '重みを付けた票数',
  electronic: '電子',
  onPaper: '紙',
  sum: '合計',
  share: '割合',
  shares: '割合は、投票した人全体に対するものです。',
  sharesOfElectronic: '割合は、電子投票をした人全体に対するものです。',
  sharesOfSeveral:
    '割合は、投票した人全体に対するものです。複数の答えを選べる質問では、合計が100%を超えることがあります。',

  pollStory: (count) => `${count}の有権者グループが同じ質問に答えます。名簿と結果はグループごとにあります。`,
  noSumYet: '結果が出たグループはまだありません。',
  pollResult: '全グループを合わせた結果',
  partialResult: 'これまでの結果の合計',
  otherDescriptions: (names) =>
    '同じ回答でも、グループによって意味が異なる可能性があります。' +
    `次のグループは、説明または翻訳が最初のグループと異なります：${names}`,
  withoutSome: (names) => `次のグループの票はまだ含まれていません：${names}`,
  electoratesHeading: '有権者グループ',
  electorate: 'グループ',
  phase: '状況',
  phases: {
    draft: '準備中',
    frozen: '準備完了',
    open: '受付中',
    sorting: '集計中',
    decrypting: '集計中',
    tallied: '結果あり',
    abandoned: '中止',
  },

  translations: '翻訳',
  translationsMissing:
    'この投票には翻訳がありますが、このサイトにファイルがありません。名簿担当はまだ署名しないでください。',
  questions: '質問',
  blank: '白票',
  rule: (min, max, isBlankAllowed) => {
    const choice =
      min === max ? `${max}個選ぶ` : min === 0 ? `${max}個まで選べる` : `${min}個から${max}個まで選ぶ`
    return isBlankAllowed ? `${choice}。または白票。` : `${choice}。`
  },

  dates: '日程',
  begins: '投票開始',
  ends: '投票終了',

  key: '鍵を持つ管理者',
  keyStory: '投票用紙は暗号化されています。規則では、管理者が復号するのは全投票用紙の合計だけです。',
  keyStoryMixed:
    '投票用紙は暗号化されています。管理者は投票用紙を混ぜてから復号します。そのあと、順位や評価は名前なしで誰でも見られます。',
  trustee: '管理者',
  part: '鍵',
  parts: {
    mandatory: '必ず必要',
    member: '鍵の一部を持つ',
    'left-out': '鍵の作成から外されたため、持っていない',
  },
  wholeKey: '鍵の全体を持つ',
  hasShuffled: '混ぜました',
  hasDecrypted: '復号済み',
  isAwaited: '待っています',

  committee: '有権者の名簿の担当',
  committeeRule: (needed, all) =>
    needed === all ? '次の担当すべての署名が必要です。' : `${all}の担当のうち、${needed}の署名が必要です。`,
  registrar: '名簿担当',
  signature: '署名',
  hasSigned: '署名済み',
  hasNotSigned: '未署名',

  certified: (height, time) =>
    `この記録には、管理する機関のうち必要な数が署名しています：ブロック${height}、${time}。署名はこのブラウザーが確認しました。`,

  recount: {
    title: '数え直し',
    titleOf: (election) => `数え直し：${election}`,
    here: 'ここで数え直す',
    soFar: 'これまでの投票用紙を確認する',
    story:
      'この端末で、すべての電子投票を数え直し、証明を一つずつ確認できます。そのために投票用紙が復号されることはありません。',
    size: (ballots, _count, size) =>
      `記録には${ballots}枚の投票用紙があります。この端末は、サーバーから約${size}を読み込みます。`,
    fileHeading: 'ファイルを数え直す',
    fileStory:
      'ほかの人から記録のファイルを受け取った場合は、それを数え直してください。そうすれば、このサーバーに頼らずに済みます。ファイル名は .bel で終わります。ファイルはこの端末から出ず、ネットワークも必要ありません。',
    proofsStory: '名前が .proofs で終わるファイルも受け取った場合は、両方のファイルを一緒に選んでください。',
    file: 'ファイルを選ぶか、ここにドロップしてください',
    stop: '中止する',
    stopped: '数え直しを中止しました。',

    loading: 'サーバーから記録を読み込んでいます',
    loaded: (entries, all, size) => `${all}件のうち${entries}件が届きました（${size}）。`,
    busy: 'すべてのサーバーが混み合っています。少し待ってから、もう一度問い合わせます。',
    stages: {
      reading: '記録を読んでいます',
      ballots: '投票用紙を一枚ずつ確認しています',
      result: '結果を確認しています',
    },
    counted: (ballots, all) => `${all}枚のうち${ballots}枚を確認しました。`,
    checksNow: 'この端末が今確認していること',

    agrees: '数え直した結果は、認証された結果と同じです。',
    agreesSoFar: 'これまでの投票用紙に問題はありません。結果はまだ出ていません。',
    sound: 'このファイルに問題はなく、結果は投票用紙と合っています。',
    soundUnproven: 'このファイルはすべての確認に合格しましたが、結果は完全には証明されていません。',
    unproven:
      '管理者が正しく復号したことの証明が足りません。この証明がないと、1人の管理者が順位や評価を変えた可能性が残ります。' +
      '票の合計を1人で変えることはできません。証明は、名前が .proofs で終わるファイルに入っています。以前の投票には、このファイルはありません。',
    irregular: (count) => `正しい端末なら書かないはずの順位や評価：${count}件。`,
    soundSoFar: 'このファイルに問題はありません。結果はまだ含まれていません。',
    alone:
      'これが投票の完全な記録かどうかは、ネットワークでしか確かめられません。今は応答がないか、この投票を知りません。',
    different: 'ファイル自体に問題はありませんが、機関が署名した記録とは違います。',
    earlier: '投票の受付中であれば、前に保存したファイルではよくあることです。',
    unsound: 'この記録は、その結果を証明していません。',
    unsoundAdvice: 'ファイルを証拠として保管し、投票の担当窓口に知らせてください。',
    notARecord: 'このファイルは投票の記録ではないか、壊れています。',
    notARecordAdvice: '名前が .bel で終わるファイルを選ぶか、ファイルをもう一度入手してください。',
    recounted: '数え直した票数',
    certified: '認証された票数',
    checked: '確認した投票用紙',
    counting: '数えられる投票用紙（有権者一人につき一枚）',
    duration: 'かかった時間',
    seconds: (seconds) => `${seconds}秒`,
    leftOut: (ballots) =>
      `紙でも投票した人の電子投票用紙${ballots}枚は、記録に含まれていません。それらは数えられません。`,
    noOther: 'ほかに抜けている投票用紙がないことを、この端末が確認しました。',

    checks: 'すべての確認',
    what: '確認した内容',
    outcome: '判定',
    passed: '合格',
    notYet: 'まだ',
    failed: '不合格',
    words: {
      A01: '公開された記録のファイルは欠けておらず、読める。',
      A02: '記録のどの部分も変えられていない。それぞれが、保存されたときの指紋のままである。',
      A03: 'すべての項目が完全で、知られている種類のものである。',
      A04: 'すべての項目が一つ前の項目を指している。抜かれたり、足されたり、動かされたりした項目はない。',
      A05: '項目は投票の順に並んでいる：開始、投票用紙、終了、集計。',
      A06: '項目が指すものはすべてあり、余分なものはない。',
      A07: '質問と答えは完全で、紛らわしくない。',
      A08: '有権者の名簿に問題はなく、有権者ごとに有効な項目が一つある。',
      A09: '管理者の鍵は本物である。それぞれが、自分の鍵の秘密の部分を持つことを証明した。',
      A10: '投票用紙は、管理者全員が一緒に作った鍵だけで暗号化された。',
      A11: 'すべての投票用紙が完全で、この投票のために作られた。',
      A12: '名簿にない人は投票していない。',
      A13: '二度入れられた投票用紙はない。',
      A14: 'すべての投票用紙に有権者の署名があり、認められた選択が入っていることを証明している。',
      A15: '暗号化された合計は、数えられる投票用紙、つまり各有権者の最後の一枚だけの合計である。',
      A16: '合計の自分の分を復号した管理者は、それぞれ一度だけ復号し、添えられた証明は正しい。',
      A17: '投票が求める数の管理者が、復号に参加した。',
      A18: '結果は、復号された合計のとおりである。',
      A19: '投票用紙を混ぜた各管理者は、受け取ったものと同じ票を、順序だけを変えて渡した。',
      A20: '投票用紙は復号の前に秘密の順序に並べ替えられたので、公開の記録からは誰のものか分からない。',
    },

    save: '記録をファイルに保存する',
    saveProofs: '記録に付属する証明を保存する',
    tool: '同じファイルを、Belenios の公式ツールでも確認できます',
    again: 'ファイルを数え直す',
    back: '投票に戻る',
  },

  records: {
    title: '誰が何をしたか',
    titleOf: (election) => `誰が何をしたか：${election}`,
    see: '誰がいつ何をしたかを見る',
    story:
      'この投票で行われたことを、すべて順に並べています。記録を管理する機関が署名し、このブラウザーが署名を確認しました。',
    act: (act) => actText(act, ACTS),
    offices: {
      administrator: '管理部門',
      registrar: '名簿担当',
      trustee: '鍵の管理者',
      validator: '記録を管理する機関',
    },
    at: (time) => time,
    atLatest: (time) => `${time}、またはその前`,
    atEarliest: (time) => `${time}、またはその後`,
    days: '日ごとの投票用紙',
    daysStory: '投票用紙が少ない日はほかの日とまとめています。一日は協定世界時の0時に始まります。',
    day: '日',
    ballots: '投票用紙',
    proofs: '署名（専門家向け）',
    block: 'ブロック',
    signers: '署名した機関',
  },

  ways: 'ほかのページ',
  toAll: 'すべての投票',
  toVoting: '投票する、または投票用紙を確認する',
}
