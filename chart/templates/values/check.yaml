{{- /*
Renders nothing. Helm names the file that it was rendering as the place of a refusal, and it starts
with the deepest folder that comes last in the alphabet.
*/}}
{{- include "redisha.resolve" . }}
