import { PAGE } from '../site.ts';
import type { Stage } from '../stage.ts';

export const page: Stage = {
  need: { en: 'a site with a page of its own', 'zh-CN': '网站有自己的网页' },
  files: [
    {
      name: PAGE,
      text: `<meta charset="utf-8">
<h1>{{words}}</h1>
<p>¥ $PRICE</p>
`,
    },
  ],
};
