/** The texts about keys and their copies in Japanese. */
import type { Texts } from '../en.ts'

export const KEYS: Texts['keys'] = {
  title: '自分の鍵',
  story:
    '担当者として行うことには、鍵で署名します。鍵はこのプログラムのフォルダーにあるファイルで、パスワードで守られています。',
  offices: { administrator: '管理部門', registrar: '名簿担当' },
  duties: {
    administrator: '投票の質問と日程を決めて、公開します。',
    registrar: '有権者の名簿を管理し、投票コードを作り、ほかの名簿担当と一緒に名簿に署名します。',
  },
  none: 'この担当の鍵はありません。',
  get: '鍵を用意する',
  getFor: { administrator: '管理部門の鍵を用意する', registrar: '名簿担当の鍵を用意する' },
  inOffice: (name) => `「${name}」として登録されています。`,
  notInOffice: (name) =>
    `「${name}」の鍵はここにありますが、ネットワークにまだ登録されていません。ネットワークを運営する機関に、鍵の登録票を送ってください：`,
  unknownOffice: (name) =>
    `「${name}」の鍵はここにあります。今ネットワークから応答がないため、登録されているかどうか分かりません。`,
  card: '登録票を保存する',
  cardStory: '登録票は公開してよいもので、どの鍵があなたのものかを示します。',
  message: '登録票に添える文',
  messageText: (network, office, name) =>
    `いつもお世話になっております。\n\n投票ネットワーク「${network}」への登録をお願いいたします。\n\n  担当：${office}\n  名前：${name}\n\n登録票を添付いたします。登録のコマンドは「psephos governance propose join」です。\n\nどうぞよろしくお願いいたします。`,

  new: '新しい鍵',
  name: 'あなたの名前か部署名（誰にでも見えます）',
  newPassphrase: '新しいパスワード',
  newPassphraseHint:
    '8文字以上。単語を四つか五つ並べるとより安全です。紙に書いて、鍵のかかる場所に保管してください。忘れると、誰にも再発行できません。',
  again: '同じパスワードをもう一度',
  create: '鍵を作る',
  bring: 'すでに鍵を持っている場合',
  file: '鍵のファイル',
  fileHint: 'ファイル名はふつう .key で終わります。',
  filePassphrase: 'その鍵のパスワード',
  filePassphraseHint: 'まだパスワードがない場合は、今決めてください。',
  take: 'この鍵を使う',

  noName: '名前を1文字以上64文字以内で入力してください。',
  shortPassphrase: 'パスワードは8文字以上にしてください。',
  differ: '二つのパスワードが違います。両方とも入力し直してください。',
  noFile: '鍵のファイルを選んでください。',
  wrongPassphrase: 'このパスワードでは鍵を開けません。または、別の担当の鍵です。',
  badFile: 'このファイルは鍵ではありません。',
  strangeKey:
    'この鍵でこの担当に登録されている人はいません。別の鍵のファイルを選ぶか、ここで新しい鍵を作ってください。今日登録したばかりの場合は、あとでもう一度試してください。',

  nag: 'このパソコンにしかない鍵があります。パソコンが壊れると、担当者としての作業ができなくなります。',
  nagLink: '今すぐコピーを作る',
  backupTitle: '鍵のコピー',
  backupStory:
    'それぞれの鍵を、このパソコンではなくUSBメモリーに保存し、鍵のかかる場所に保管してください。保存したコピーをここで選ぶと、欠けていないか確認します。',
  saveKey: { administrator: '管理部門の鍵を保存する', registrar: '名簿担当の鍵を保存する' },
  isCopied: 'コピーがあります。',
  notCopied: 'まだコピーがありません。',
  copyFile: 'USBメモリーにあるコピー',
  check: 'このコピーを確認する',
  badCopy:
    'このファイルは、ここにある鍵と同じではありません。鍵をもう一度保存して、保存したファイルを選んでください。',
  noCopy: 'USBメモリーにあるファイルを選んでください。',
  allCopied: 'すべての鍵にコピーがあります。パスワードとは別にして、鍵のかかる場所に保管してください。',
}
