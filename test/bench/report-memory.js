// Preloaded into each measured Node.js process.
process.on('exit', () => console.error(`kilobytes=${process.resourceUsage().maxRSS}`));
