/** Preloaded into a service that a script starts, so that it does not outlive a killed script. */
process.on('disconnect', () => process.kill(process.pid, 'SIGTERM'));
process.channel?.unref();
