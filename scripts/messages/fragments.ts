/**
 * Finds sentences built from fragments, which a translator cannot reorder. Combine self-contained messages with
 * `src/text/locale.ts`, and insert elements into a message with `<Message>`.
 */
import * as ts from 'typescript/ast';
import type { Messages } from './catalogues.ts';
import { descendants, locationOf } from './sources.ts';

export function fragmentsInCatalogue(messages: Messages) {
  return [...messages]
    .filter(([, text]) => /^(\s|[,;:，；：、]|(and|or|but) )|(\s|[,;，；、]| (and|or|but|of|the))$/.test(text))
    .map(([key]) => `${key}: a fragment: it starts or ends in the middle of a sentence`);
}

export function fragmentsInCode(source: ts.SourceFile) {
  return descendants(source).flatMap((node) => {
    const problem = problemOf(node);
    return problem === null ? [] : [`${locationOf(node)}: ${problem}`];
  });
}

function problemOf(node: ts.Node) {
  if (partsJoinedBy(node).some(isMessage)) return 'a fragment: a message is joined to other text';
  if (isTranslation(node) && valuesOf(node).some(isMessage)) return 'a fragment: a message is put into another one';
  if ((ts.isJsxElement(node) || ts.isJsxFragment(node)) && runsOn(node.children))
    return 'a fragment: a message is followed or preceded by other text';
  if (isHardCoded(node)) return 'text outside the catalogues';
  return null;
}

function isTranslation(node: ts.Node): node is ts.CallExpression {
  return ts.isCallExpression(node) && ts.isIdentifier(node.expression) && node.expression.text === 't';
}

/** Whether an expression can be the result of `t`, directly or through a constant in scope. */
function isMessage(node: ts.Node | undefined): boolean {
  if (node === undefined) return false;
  if (ts.isIdentifier(node)) return isMessage(initializerOf(node));
  if (ts.isParenthesizedExpression(node) || ts.isSpreadElement(node)) return isMessage(node.expression);
  if (ts.isConditionalExpression(node)) return isMessage(node.whenTrue) || isMessage(node.whenFalse);
  if (ts.isBinaryExpression(node)) return isMessage(node.right);
  if (ts.isArrayLiteralExpression(node)) return node.elements.some(isMessage);
  if (ts.isArrowFunction(node)) return isMessage(node.body);
  if (ts.isCallExpression(node) && ts.isPropertyAccessExpression(node.expression)) {
    const { expression, name } = node.expression;
    return name.text === 'filter'
      ? isMessage(expression)
      : /^(map|flatMap)$/.test(name.text) && isMessage(node.arguments[0]);
  }
  return isTranslation(node);
}

function initializerOf(name: ts.Identifier) {
  for (let scope = name.parent; !ts.isSourceFile(scope); scope = scope.parent) {
    if (ts.isFunctionLikeDeclaration(scope) && scope.parameters.some((one) => one.name.getText() === name.text)) break;
    if (!ts.isBlock(scope) && !ts.isCaseClause(scope)) continue;
    const declaration = scope.statements
      .filter(ts.isVariableStatement)
      .flatMap((statement) => statement.declarationList.declarations)
      .find((one) => one.name.getText() === name.text && one.end <= name.pos);
    if (declaration !== undefined) return declaration.initializer;
  }
  return undefined;
}

/** The parts concatenated by a template, `+` or `join`. Separate lines do not count as one sentence. */
function partsJoinedBy(node: ts.Node): readonly ts.Node[] {
  if (ts.isTemplateExpression(node)) return node.templateSpans.map((span) => span.expression);
  if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.PlusToken)
    return [node.left, node.right];
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return [];
  const isJoin = node.expression.name.text === 'join' && node.arguments[0]?.getText() !== String.raw`'\n'`;
  return isJoin ? [node.expression.expression] : [];
}

function valuesOf(call: ts.CallExpression) {
  const values = call.arguments[1];
  if (values === undefined || !ts.isObjectLiteralExpression(values)) return [];
  return values.properties.flatMap((property) => {
    if (ts.isPropertyAssignment(property)) return property.initializer;
    return ts.isShorthandPropertyAssignment(property) ? property.name : [];
  });
}

/**
 * Whether a message runs on into adjacent content: `{t('a')} {count}`, `{t('a')}: <Name />`. A middle dot counts as a
 * separator.
 */
function runsOn(children: readonly ts.JsxChild[]) {
  const isGlue = (child: ts.JsxChild | undefined) =>
    child !== undefined &&
    (ts.isJsxText(child)
      ? !child.containsOnlyTriviaWhiteSpaces && !child.text.includes('·')
      : child.getText() === "{' '}");
  return children.some(
    (child, index) =>
      ts.isJsxExpression(child) &&
      isMessage(child.expression) &&
      (isGlue(children[index - 1]) || isGlue(children[index + 1])),
  );
}

/** Hard-coded text in markup. Keyboard keys and code are the same in every language. */
function isHardCoded(node: ts.Node) {
  if (ts.isJsxText(node)) {
    const tag = ts.isJsxElement(node.parent) ? node.parent.openingElement.tagName.getText() : '';
    return /[a-z]{2}/.test(node.text.replaceAll(/&\w+;/g, '')) && !/^(Kbd|code)$/.test(tag);
  }
  return (
    ts.isJsxAttribute(node) &&
    /^(title|label|alt|aria-label|aria-description)$/.test(node.name.getText()) &&
    node.initializer !== undefined &&
    ts.isStringLiteral(node.initializer) &&
    /[a-z]{2}/.test(node.initializer.text)
  );
}
