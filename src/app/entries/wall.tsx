import engineUrl from '#engine/read.ts?worker&url';

// A static import would put the wall into the chunk that all documents start with.
void import('#app/wall/start.tsx').then(({ startWall }) => startWall(engineUrl));
