/** What both browsers can do as a distribution ships them. Playwright keeps up only with its own builds of them. */
export interface Tab {
  goto(url: string): Promise<unknown>;
  evaluate(expression: string): Promise<unknown>;
  click(xpath: string): Promise<unknown>;
}
