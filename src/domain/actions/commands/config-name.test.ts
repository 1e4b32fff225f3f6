import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { nameInConfig } from './config-name.ts';

describe('the name in a configuration', () => {
  it.each([
    ['{"name":"ORDERS"}', ['name'], 'ORDERS'],
    ['{"durable_name":"reader"}', ['name', 'durable_name'], 'reader'],
    ['{"name":"one","durable_name":"two"}', ['name', 'durable_name'], 'one'],
    // Servers treat an empty name as unset.
    ['{"name":"","durable_name":"two"}', ['name', 'durable_name'], 'two'],
    ['{"name":7,"durable_name":"two"}', ['name', 'durable_name'], 'two'],
    ['{"config":{"name":"inner"}}', ['name'], ''],
    ['{"toString":1}', ['toString', 'constructor'], ''],
    ['{}', ['name', '__proto__'], ''],
    ['["name"]', ['name', '0', 'length'], 'name'],
    ['null', ['name'], ''],
    ['"name"', ['length', 'name'], ''],
    ['', ['name'], ''],
    ['{"name":"ORD', ['name'], ''],
  ])('of %s is found in %j', (config, fields, name) => {
    expect(nameInConfig(config, ...fields)).toBe(name);
  });

  test.prop([fc.string(), fc.json()])('is extracted from any text without throwing', (text, json) => {
    expect([typeof nameInConfig(text, 'name'), typeof nameInConfig(json, 'name')]).toEqual(['string', 'string']);
  });

  test.prop([fc.string({ minLength: 1 }), fc.dictionary(fc.string(), fc.jsonValue())])(
    'round-trips',
    (name, others) => {
      expect(nameInConfig(JSON.stringify({ ...others, name }), 'name')).toBe(name);
    },
  );
});
