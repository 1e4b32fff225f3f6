import { embedCases } from '../embed/cases';
import { hostVariants } from '../support/host';

embedCases(hostVariants);
