import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { encode } from 'iconv-lite';
import { chardet } from 'jschardet';
import { expect, test } from 'vitest';
import { DETECTED_ENCODINGS } from '../src/lib/base/decode-text.ts';
import { DETECTOR_ENTRY, withNeededModels } from './detector-models-plugin.ts';

const SAMPLES = {
  gbk: '欢迎来到我的网站，修改镜像版本后重新应用',
  big5: '歡迎來到我的網站，修改映像版本後重新套用',
  shift_jis: 'データベースのパスワードを設定します',
  'euc-kr': '데이터베이스 비밀번호를 설정합니다',
  win1251: 'Добро пожаловать на наш сайт',
  win1252: 'déploiement du frontal, créé à côté',
  cp866: 'развёртывание базы данных',
  'utf-8': '欢迎 добро café',
  'utf-16le': 'kind: 欢迎 добро café',
};

test('the smaller detector names the same encodings as the whole one', async () => {
  const whole = readFileSync(`node_modules/${DETECTOR_ENTRY}`, 'utf8');
  const code = withNeededModels(whole);
  const smaller = (await import(`data:text/javascript;base64,${Buffer.from(code).toString('base64')}`)) as { chardet: typeof chardet };
  expect(gzipSync(code).length).toBeLessThan(gzipSync(whole).length / 3);

  const options = { includeEncodings: DETECTED_ENCODINGS, compatNames: false };
  for (const [encoding, text] of Object.entries(SAMPLES))
    for (let length = 2; length <= text.length; length++) {
      const bytes = encode(`# ${text.slice(0, length)}`, encoding);
      expect(smaller.chardet.detect(bytes, options).encoding, `${length} in ${encoding}`).toBe(chardet.detect(bytes, options).encoding);
    }
});
