import { describe, expect, it } from 'vitest';
import type { ConnectProblemCode } from '#domain/session/access/errors.ts';
import catalogue from '#text/catalogues/en/problems.ts';
import { problemConfig, type PageFacts } from './problem-config.ts';

const problems = catalogue.connect;
const page: PageFacts = {
  origin: 'https://console.example.com',
  secure: true,
  inboxPrefix: '_INBOX_wall',
  url: 'wss://n1:8443',
  signed: false,
};

describe('the suggested configuration fix', () => {
  it('allows the origin of this page, with a certificate if the page was loaded over HTTPS', () => {
    expect(problemConfig('unreachable', page)).toContain('allowed_origins: ["https://console.example.com"]');
    expect(problemConfig('unreachable', page)).toContain('cert_file');
    expect(problemConfig('unreachable', { ...page, secure: false })).toContain('no_tls: true');
  });

  it('allows replies under the inbox prefix in use', () => {
    expect(problemConfig('permissionsMissing', page)).toContain('"_INBOX_wall.>"');
  });

  it("adds the URL that the page's policy lacks, as valid JSON", () => {
    expect(JSON.parse(problemConfig('blockedByPolicy', page)!)).toMatchObject({ servers: [{ urls: [page.url] }] });
  });

  it('defines no account, because no one way to do so is safe on every server', () => {
    const codes = Object.keys(problems) as ConnectProblemCode[];
    expect(codes.map((code) => problemConfig(code, page)).join('\n')).not.toMatch(/accounts \{|system_account:/u);
  });

  it.each([
    ['maximum connections exceeded', false, /^max_connections/],
    ['maximum connections exceeded', true, /^max_connections/],
    ['maximum account active connections exceeded', false, /account.*\nlimits \{ max_connections/],
    ['maximum account active connections exceeded', true, /^nsc edit account/],
  ])('raises the limit that "%s" names (operator mode: %s)', (detail, signed, expected) => {
    expect(problemConfig('connectionLimit', { ...page, signed }, detail)).toMatch(expected);
  });

  it('uses nsc in operator mode', () => {
    const signed = { ...page, signed: true };
    expect(problemConfig('permissionsMissing', signed)).toMatch(/^SYS=\$\(nsc .*\nnsc edit user --account "\$SYS" /);
    expect(problemConfig('permissionsMissing', signed)).toContain("--allow-sub '_INBOX_wall.>'");
  });

  it('names the port that was tried', () => {
    expect(problemConfig('unreachable', { ...page, url: 'ws://n1:5433' })).toContain('port: 5433\n');
    expect(problemConfig('unreachable', { ...page, url: 'wss://n1' })).toContain('port: 443\n');
  });

  it('grants no permission that can change the cluster', () => {
    const codes = Object.keys(problems) as ConnectProblemCode[];
    expect(codes.map((code) => problemConfig(code, page)).join('\n')).not.toMatch(/STEPDOWN|REMOVE|PURGE|\$JS\.API/u);
  });
});

describe('connection error texts', () => {
  it.each(Object.entries(problems))('%s has its own title, reason and next step', (_code, texts) => {
    const others = Object.values(problems).filter((other) => other !== texts);
    for (const part of ['title', 'why', 'next'] as const) {
      expect(texts[part].length).toBeGreaterThan(10);
      expect(others.map((other) => other[part])).not.toContain(texts[part]);
    }
  });
});
