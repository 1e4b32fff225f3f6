import protobuf, { type Field, type IParserResult, type OneOf, type Type } from 'protobufjs';

/** The parser of protobufjs, which by itself rejects two things that protoc accepts. Throws at a fault. */
export function parse(text: string): IParserResult {
  // It adds the type of a group to whatever encloses the group, but a oneof takes only fields.
  const { prototype } = protobuf.OneOf;
  const add = Reflect.get(prototype, 'add');
  const groups = new Map<Type, OneOf>();
  prototype.add = function (this: OneOf, member: Field | Type) {
    if (!(member instanceof protobuf.Type)) return add.call(this, member);
    groups.set(member, this);
    return this;
  };
  try {
    const parsed = protobuf.parse(withBraces(text), new protobuf.Root(), { keepCase: true });
    for (const [type, { parent }] of groups) parent?.add(type);
    return parsed;
  } finally {
    prototype.add = add;
  }
}

const tokens = /"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|\w+|\S/g;

/** In the value of an option, angle brackets mean the same as braces. */
function withBraces(text: string): string {
  let [depth, last] = [0, ''];
  return text.replace(tokens, (token) => {
    if (/^\/[/*]/.test(token)) return token;
    const isInValue = depth > 0 || last === '=';
    last = token;
    if (!isInValue || !'{<>}'.includes(token)) return token;
    const opens = '{<'.includes(token);
    depth += opens ? 1 : -1;
    return opens ? '{' : '}';
  });
}
