import { toJsonSchema } from '@valibot/to-json-schema';
import * as v from 'valibot';
import { roleNeededFor, ruleOf } from '#contract/contract.ts';
import type { ApiEndpoint } from './endpoint.ts';
import { endpoints } from './endpoints.ts';
import { errorBody } from './schemas.ts';

const errors = {
  400: 'The query or the body is invalid.',
  401: 'The token is unknown.',
  403: 'There is no token, or its role or account does not allow this.',
  429: 'Too many requests.',
  503: 'The cluster has not been read yet.',
};

/** Its server is relative to the document, and so holds under a proxy's prefix and for each of several clusters. */
export function openApiDocument() {
  const paths = [...endpoints].map(
    ([path, one]) => [path, { [one.method.toLowerCase()]: operationOf(path, one) }] as const,
  );
  return {
    openapi: '3.1.0',
    info: { title: 'Conclave', version: '1', description: 'What is unknown is null. Later releases may add fields.' },
    servers: [{ url: '.' }],
    security: [{ token: [] }],
    components: { securitySchemes: { token: { type: 'http', scheme: 'bearer' } } },
    paths: Object.fromEntries(paths),
  };
}

function operationOf(path: string, { method, summary, needs, input, output }: ApiEndpoint) {
  const failures = Object.entries(errors).map(([status, text]) => [status, described(text, errorBody)] as const);
  const common = {
    operationId: method.toLowerCase() + path.replaceAll(/\/(.)/g, (_, first: string) => first.toUpperCase()),
    summary,
    'x-role': roleNeededFor(needs),
    'x-tenants': ruleOf(needs).access.byTenant,
    responses: { 200: described('Success.', output), ...Object.fromEntries(failures) },
  };
  if (method === 'GET') {
    const fields = Object.entries(jsonSchemaOf(input).properties ?? {});
    return { ...common, parameters: fields.map(([name, schema]) => ({ name, in: 'query', schema })) };
  }
  return {
    ...common,
    requestBody: { required: true, ...described('At most 64 KiB.', input) },
    responses: {
      ...common.responses,
      409: described('Refused. Asking again does not help.', output),
      413: described('The body is too long.', errorBody),
      503: described('Not yet. Repeat the request.', v.union([output, errorBody])),
    },
  };
}

function described(description: string, schema: v.GenericSchema) {
  return { description, content: { 'application/json': { schema: jsonSchemaOf(schema) } } };
}

function jsonSchemaOf(schema: v.GenericSchema) {
  const json = toJsonSchema(schema, { target: 'draft-2020-12' });
  delete json.$schema;
  return json;
}
