// All that the dashboard says, in the language that the browser asks for first.
import { de } from './de.js';
import { en } from './en.js';

const LANGUAGES = { en, de };

export const language =
  navigator.languages.map(tag => tag.slice(0, 2).toLowerCase()).find(tag => tag in LANGUAGES) ?? 'en';

/** Texts by place; those with figures are functions. English is the one that has all of them. */
export const t = LANGUAGES[language];
document.documentElement.lang = language;

/** What is wrong with the cluster: the gateway's own words, where this language has no others. */
export const trouble = view => (view.trouble && t.trouble?.(view.trouble, view.nodes)) || view.sentence;
