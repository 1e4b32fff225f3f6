import { parseSync, Visitor, type Plugin } from 'vite';

/** The functions of `src/contract/arguments` that only build a reader. */
const builders = new Set(['shape', 'byKind', 'limited', 'named', 'upTo', 'list']);

/** Only the service reads a request's arguments, so the browser's copy of the contract leaves out their readers. */
export const withoutArgumentReaders = (): Plugin => ({
  name: 'without-argument-readers',
  apply: 'build',
  enforce: 'pre',
  transform: {
    filter: { id: /\/src\/contract\/(features|arguments)\// },
    handler(code, id) {
      const edits: { start: number; end: number; text: string }[] = [];
      new Visitor({
        CallExpression({ callee, start, arguments: [rule] }) {
          if (callee.type !== 'Identifier' || edits.some((edit) => edit.start <= start && start < edit.end)) return;
          if (builders.has(callee.name)) edits.push({ start, end: start, text: '/* @__PURE__ */ ' });
          if (callee.name !== 'operation' || rule?.type !== 'ObjectExpression') return;
          for (const one of rule.properties)
            if (one.type === 'Property' && one.key.type === 'Identifier' && one.key.name === 'args')
              edits.push({ start: one.start, end: one.end, text: 'args: null' });
        },
      }).visit(parseSync(id, code).program);
      return edits
        .toSorted((a, b) => b.start - a.start)
        .reduce((edited, { start, end, text }) => edited.slice(0, start) + text + edited.slice(end), code);
    },
  },
});
