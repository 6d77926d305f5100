language: typescript
app: node tools/build.js && node build/main.js
output: dist
