export const assemble = 1;
