/** Tokens of mutating subjects. */
const token =
  /["'`.](STEPDOWN|REMOVE|MOVE|CANCEL_MOVE|EVACUATE|RESCUE|PURGE|CREATE|UPDATE|DELETE|PAUSE|RESET|UNPIN|RELOAD|KICK|LDM)["'`.]/;
/** Advisories only report changes; subscribing to them changes nothing. */
const events = /ADVISORY\.[A-Z_.]+/g;
/** Signing out of the service is an HTTP request, whose method looks like such a token. */
const httpMethod = /method:.DELETE./g;

/** @returns the first token of a mutating subject in the code */
export const changingSubject = (code: string): string | undefined =>
  token.exec(code.replace(events, '').replace(httpMethod, ''))?.[1];
