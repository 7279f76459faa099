/**
 * Lists the code pages (legacy encodings) for text that is not Unicode, and the alphabets of the languages
 * that use them. Encoding detection rules out a code page if the decoded text fits none of that code page's
 * languages.
 */

export interface CodePage {
  /** The name for `--encoding`. It is also passed to `TextDecoder`, unless `high` is set. */
  readonly name: string
  /** The characters of the bytes 128 to 255, for code pages that `TextDecoder` lacks or decodes wrongly. */
  readonly high?: string
  /**
   * One string for each language that uses the code page. It lists the language's lower-case letters other
   * than a to z.
   */
  readonly alphabets: readonly string[]
  /** Matches letter sequences that never occur in these languages, and so indicate the wrong code page. */
  readonly misfit?: RegExp
  /**
   * Whether the code page is rarely used. If a rare and a common code page both fit, the common one is
   * chosen.
   */
  readonly isRare?: boolean
}

/**
 * Matches letters in positions where Western European languages do not use them. õ must be followed by e
 * (Portuguese), ñ must be followed by a vowel (Spanish), and ï must be next to a vowel (French).
 */
const NOT_WESTERN = /õ(?!e)|ñ(?![aeiouáéíóú])|(?<![aeiou])ï(?![aeiou])/i
/**
 * Matches letters in positions where Central European languages do not use them: ń before a vowel (Polish), ă
 * before o or e (Romanian), and ő or ů next to a vowel.
 */
const NOT_CENTRAL = /ń[aeiouyó]|ă[oe]|[őů][aeiou]|[aeiou][őů]/i

const WESTERN: readonly string[] = [
  'äöüß', // German
  'àâæçéèêëîïôœùûüÿ', // French
  'áéíñóúüªº', // Spanish
  'àáâãçéêíóôõúªº', // Portuguese
  'àèéìòù', // Italian
  'åäöé', // Swedish, Finnish
  'æøåéöä', // Danish, Norwegian
  'éèëïöü', // Dutch
  'áéíóúýþæöð', // Icelandic
]
const CENTRAL: readonly string[] = [
  'ąćęłńóśźż', // Polish
  'áčďéěíňóřšťúůýžö', // Czech
  'áäčďéíĺľňóôŕšťúýž', // Slovak
  'áéíóöőúüű', // Hungarian
  'čćđšž', // Croatian, Slovene
  'ăâîşţșț', // Romanian
]
const CYRILLIC: readonly string[] = [
  'абвгдежзийклмнопрстуфхцчшщъыьэюяё', // Russian, Bulgarian
  'абвгґдеєжзиіїйклмнопрстуфхцчшщьюя', // Ukrainian
  'абвгдеёжзійклмнопрстуўфхцчшыьэюя', // Belarusian
  'абвгдђежзијклљмнњопрстћуфхцчџшѓќѕ', // Serbian, Macedonian
]

/** Code pages with one byte for each character. */
export const SINGLE_BYTE_PAGES: readonly CodePage[] = [
  {
    name: 'windows-1252',
    // Node.js 20 decodes the bytes 128 to 159 of this code page as control characters (nodejs/node#56542).
    high: '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ\u00a0¡¢£¤¥¦§¨©ª«¬\u00ad®¯°±²³´µ¶·¸¹º»¼½¾¿ÀÁÂÃÄÅÆÇÈÉÊËÌÍÎÏÐÑÒÓÔÕÖ×ØÙÚÛÜÝÞßàáâãäåæçèéêëìíîïðñòóôõö÷øùúûüýþÿ',
    alphabets: WESTERN,
    misfit: NOT_WESTERN,
  },
  { name: 'windows-1250', alphabets: CENTRAL, misfit: NOT_CENTRAL },
  { name: 'windows-1254', alphabets: ['âçğıîöşûüi̇'] },
  { name: 'windows-1257', isRare: true, alphabets: ['ąčęėįšųūž', 'āčēģīķļņšūž', 'äöõüšž'] },
  { name: 'windows-1251', alphabets: CYRILLIC },
  { name: 'windows-1253', alphabets: ['αβγδεζηθικλμνξοπρσςτυφχψωάέήίόύώϊϋ'] },
  { name: 'windows-1255', alphabets: ['אבגדהוזחטיךכלםמןנסעףפץצקרשת'] },
  { name: 'windows-1256', alphabets: ['ءآأؤإئابةتثجحخدذرزسشصضطظعغفقكلمنهوىيپچژگ'] },
  { name: 'macintosh', isRare: true, alphabets: WESTERN, misfit: NOT_WESTERN },
  { name: 'koi8-r', isRare: true, alphabets: CYRILLIC.slice(0, 1) },
  { name: 'ibm866', alphabets: CYRILLIC.slice(0, 1) },
  {
    name: 'cp850',
    isRare: true,
    high: 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0',
    alphabets: WESTERN,
    misfit: NOT_WESTERN,
  },
  {
    name: 'cp852',
    isRare: true,
    high: 'ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐└┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u00ad˝˛ˇ˘§÷¸°¨˙űŘř■\u00a0',
    alphabets: CENTRAL,
    misfit: NOT_CENTRAL,
  },
]

/**
 * Code pages with two bytes for most characters. `usual` matches the characters that are common in names and
 * addresses. It is applied to the raw bytes, read as Latin-1.
 */
export const DOUBLE_BYTE_PAGES: readonly { readonly name: string; readonly usual: RegExp }[] = [
  // Kana, symbols, Cyrillic, and the common (level 1) kanji of JIS X 0208. Half-width katakana take a single
  // byte.
  {
    name: 'shift_jis',
    usual: /(?:[\x81-\x83\x88-\x97][\x40-\xfc]|\x98[\x40-\x72]|\x84[\x40-\x91])|[\xa6-\xdf]/g,
  },
  // Symbols, Cyrillic, and the common (level 1) characters of GB 2312.
  { name: 'gb18030', usual: /[\xa1-\xa3\xa7\xb0-\xd7][\xa1-\xfe]/g },
  // Symbols and the common (level 1) characters of Big5.
  { name: 'big5', usual: /[\xa1\xa4-\xc6][\x40-\x7e\xa1-\xfe]/g },
  // Symbols, Cyrillic, and Hangul syllables.
  { name: 'euc-kr', usual: /[\xa1-\xa3\xac\xb0-\xc8][\xa1-\xfe]/g },
]

/** Other common names of encodings, which `--encoding` also takes. */
export const ALIASES: Readonly<Record<string, string>> = {
  utf8: 'utf-8',
  unicode: 'utf-16le',
  'utf-16': 'utf-16le',
  ansi: 'windows-1252',
  cp1252: 'windows-1252',
  cp1250: 'windows-1250',
  cp1251: 'windows-1251',
  cp932: 'shift_jis',
  'shift-jis': 'shift_jis',
  sjis: 'shift_jis',
  cp936: 'gb18030',
  gbk: 'gb18030',
  gb2312: 'gb18030',
  cp949: 'euc-kr',
  cp950: 'big5',
  mac: 'macintosh',
  'dos-850': 'cp850',
  ibm850: 'cp850',
  ibm852: 'cp852',
  cp866: 'ibm866',
}
