language: typescript
app: node tools/run.js tools/package/build.ts && node build/main.js
output: dist
