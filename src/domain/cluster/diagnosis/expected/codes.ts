/** `…Deleted`: the client that deleted it is known. */
export const expectedCodes = [
  'streamDeleted',
  'streamMissing',
  'consumerDeleted',
  'consumerMissing',
  'assetDiffers',
] as const;
