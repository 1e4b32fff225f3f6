/** Whether the tests run in `npm run verify`, where they also take older servers and more cases. */
export const isVerify = process.env['CONCLAVE_SUITE'] === 'verify';
