import { expect, test } from 'vitest';
import { pageWords, responseWords } from './page-words.ts';

test.each([
  ['<h1>Tea &amp; <b>cake</b></h1>\n<p>today:\n 10</p>', ['Tea & cake', 'today: 10']],
  ['<!DOCTYPE html><head><title>Shop</title><style>p { color: red }</style></head><!-- <p>old</p> --><p>&#x9762;&#39302;', ['面馆']],
  ['<title>My app</title><div id="root"></div><script>document.write("<p>x</p>")</script>', ['My app']],
  ['<table><tr><td>price</td><td>20</td></tr></table>', ['price 20']],
  ['1 < 2, &lt;script&gt; &constructor; &#99999999;', ['1 < 2, <script> &constructor; &#99999999;']],
])('the words of the page %s are those that a browser shows', (html, lines) => {
  expect(pageWords('text/html', html)).toEqual(lines);
});

test('plain text keeps its tags, and loses its control characters', () => {
  expect(responseWords('HTTP/1.1 200 OK\r\nContent-Type: text/plain; charset=utf-8\r\n\r\n<b>Hi</b>\u0007\n\nthere\n')).toEqual([
    '<b>Hi</b>',
    'there',
  ]);
});

test('a long line keeps its start and its end', () => {
  const [line] = pageWords('text/plain', `Welcome ${'very '.repeat(500)}much, today: 10`);
  expect(line).toMatch(/^Welcome very.{80,100}….{20,40}today: 10$/);
});
