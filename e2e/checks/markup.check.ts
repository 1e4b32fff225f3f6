import { markupTexts } from '../../src/testing/markup-texts';
import { markupCases } from '../markup/cases';

markupCases({ reported: markupTexts, stored: markupTexts });
