import { embedCases } from '#e2e/embed/cases.ts';
import { hostVariants } from '#e2e/support/host.ts';

embedCases(hostVariants);
