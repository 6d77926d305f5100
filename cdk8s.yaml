language: typescript
app: node build/main.js
output: dist
