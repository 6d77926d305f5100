default: true
line-length: { line_length: 100, tables: false, code_blocks: false }
# The changelog repeats its headings for each version.
no-duplicate-heading: { siblings_only: true }
no-inline-html: { allowed_elements: [a, br, details, summary] }
table-column-style: false
# Runbooks label their parts in bold, which keeps them out of the outline.
no-emphasis-as-heading: false
