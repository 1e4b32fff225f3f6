import { embedCases } from '#e2e/embed/cases.ts';

embedCases('same-site');
