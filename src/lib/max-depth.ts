/** Maximum JSON nesting depth, for replies and files. The deepest real reply has 9 levels. */
export const maxDepth = 32;
