version: '0.2'
language: en-US
dictionaries: [project, k8s, softwareTerms]
dictionaryDefinitions:
  - { name: project, path: ./words.txt }
# Code and link targets are not prose.
ignoreRegExpList:
  - /^ *```[\s\S]*?^ *```/gm
  - /`[^`\n]+`/g
  - /\]\([^)]*\)/g
