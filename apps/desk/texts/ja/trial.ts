/** The texts of the preview and of the trial run in Japanese. */
import type { Texts } from '../en.ts'

export const TRIAL: Texts['trial'] = {
  mark: '模擬投票です。ここでは何も数えられません。',
  preview: '有権者が見るページ',
  previewStory:
    '入力した内容がすぐに反映されます。試してみてください。内容がこのパソコンの外に出ることはありません。',
  needsScript: '投票ページには JavaScript が必要ですが、このブラウザーでは無効になっています。',
  noResults: '模擬投票に結果はありません',
  noResultsStory: '実際の投票では、ここに投票率と結果が載ります。',

  title: '模擬投票で試す',
  story: '下の手紙を読み、実際の有権者と同じように、それを使って投票してみてください。',
  storyOfKeys:
    '実際の有権者と同じように投票してみてください。有権者は数日前にログインするので、この模擬投票は端末に鍵がある状態から始まります。',
  voteWithKey: 'この鍵で投票する',
  storyOfOthers:
    'ほかの職員にも、手助けなしで試してもらってください。投票コードは見本です。内容がこのパソコンの外に出ることはなく、投票用紙も作られません。',
  letterStory:
    '手紙の四角い図をクリックしても始められます。このページはこのパソコンの中だけにあるため、スマートフォンでは開けません。',
  vote: 'この手紙で投票してみる',
  print: '手紙を開いて印刷する',
  letter: '有権者への手紙',
  voter: '山田 花子',
  after: 'うまくいきましたか？',
  done: 'はい、模擬投票を終える',
  change: 'いいえ、内容を直す',
}
