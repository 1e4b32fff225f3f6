/**
 * Texts that a careless page would run, load or rewrite, by kind. Each is a valid subject and fits a label, so that real servers
 * carry it and no page shortens it. What they would call or load is named `hurt`, on the page's own origin.
 */
export const markupTexts: Readonly<Record<string, readonly string[]>> = {
  HTML: [
    '<img/src=hurt/onerror=hurt()>',
    '<script>hurt()</script>',
    '<iframe/srcdoc="<img/src=hurt>">',
    '<b>bold</b><u>under</u>',
    '<base/href=hurt><!--',
    '</title></textarea><h6>hurt</h6>',
  ],
  'SVG and MathML': [
    '<svg/onload=hurt()>',
    '</text></svg><image/href=hurt>',
    '<math><mi/href=javascript:hurt()>x',
    '<![CDATA[<i>hurt</i>]]>',
  ],
  'attribute breakers': [
    '"onfocus="hurt()"autofocus="',
    "'onmouseover='hurt()'x='",
    '"><object/data=hurt>',
    '`${hurt()}`\\"',
  ],
  URLs: [
    'javascript:hurt()',
    'data:text/html,<script>hurt()</script>',
    '/hurt?a=1&b=2#c',
    '%3Cimg%2Fsrc%3Dhurt%3E%2F%25',
  ],
  'the library for messages': [
    '{{name}}{{target}}{{count}}',
    '{{-account}}{{server,number}}',
    '$t(ui:close)',
    '$t(ui:close,{"lng":"zh-CN"})',
    'ui:close',
    '<0>zero</0><1/>',
    '<strong>strong</strong><br/>',
  ],
  markdown: ['[link](javascript:hurt())', '![image](/hurt)', '**bold**_it_`code`'],
  CSS: ['<style>@import"/hurt";</style>', 'red;background:url(/hurt)', '"]{color:red}[x="'],
  entities: ['&lt;b&gt;&amp;&quot;', '&#60;img&#x2F;src=hurt&#62;'],
  'names that every object has': ['__proto__', 'constructor', 'toString'],
  'format strings, patterns and formulas': ['%s%d%n%c%o%', "$&$1$`$'$$", '{account}{user}{0}(?<x>[', '=1+1;@SUM(A1)'],
};
