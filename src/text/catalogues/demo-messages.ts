import english from './en/demo.ts';
import chinese from './zh-CN/demo.ts';

/** Words of the demo's panel, in every language: loaded with the panel, and so in no production build. */
export const demoMessages = { en: { demo: english }, 'zh-CN': { demo: chinese } };
