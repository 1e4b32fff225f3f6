import { parseSync, Visitor, type Plugin } from 'vite';

/** The functions of Valibot and of `src/contract/arguments` that only build a reader. */
const builders = /^(v\.(?!safeParse|parse|is$)\w+|shape|byKind|limited|named|upTo|list)$/;
/** The parts of an operation's rule that no browser reads. */
const ofService = new Set(['args', 'value', 'tenant']);

/** Only the service reads a request's arguments and narrows a tenant's, so the browser's contract leaves that out. */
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
          if (edits.some((edit) => edit.start <= start && start < edit.end)) return;
          const name = code.slice(callee.start, callee.end);
          if (builders.test(name)) edits.push({ start, end: start, text: '/* @__PURE__ */ ' });
          if (name !== 'operation' || rule?.type !== 'ObjectExpression') return;
          // Having `args` is what tells an operation from a topic.
          for (const one of rule.properties)
            if (one.type === 'Property' && one.key.type === 'Identifier' && ofService.has(one.key.name))
              edits.push({ start: one.start, end: one.end, text: one.key.name === 'args' ? 'args: null' : '...{}' });
        },
      }).visit(parseSync(id, code).program);
      const lean = edits
        .toSorted((a, b) => b.start - a.start)
        .reduce((edited, { start, end, text }) => edited.slice(0, start) + text + edited.slice(end), code);
      return { code: lean, moduleSideEffects: false };
    },
  },
});
