// nothing
export const claimed = JSON.parse('1') as number;
