export const workCodes = ['streamFull', 'streamStalled', 'consumerStalled', 'consumerUnbound'] as const;
