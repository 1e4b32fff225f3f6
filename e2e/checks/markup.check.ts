import { markupTexts as all } from '../../src/testing/markup-texts';
import { markupCases } from '../markup/cases';

markupCases({ reported: all, stored: all, listed: all, connect: all, clusters: all });
