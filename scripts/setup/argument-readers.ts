import { parseSync, Visitor, type Plugin } from 'vite';

/** Only the service reads a request's arguments, so the browser's copy of the contract leaves out their readers. */
export const withoutArgumentReaders = (): Plugin => ({
  name: 'without-argument-readers',
  apply: 'build',
  enforce: 'pre',
  transform: {
    filter: { id: /\/src\/contract\/features\// },
    handler(code, id) {
      const readers: { start: number; end: number }[] = [];
      new Visitor({
        CallExpression({ callee, arguments: [rule] }) {
          if (callee.type !== 'Identifier' || callee.name !== 'operation' || rule?.type !== 'ObjectExpression') return;
          for (const one of rule.properties)
            if (one.type === 'Property' && one.key.type === 'Identifier' && one.key.name === 'args') readers.push(one);
        },
      }).visit(parseSync(id, code).program);
      return readers.reduceRight((text, { start, end }) => `${text.slice(0, start)}args: null${text.slice(end)}`, code);
    },
  },
});
