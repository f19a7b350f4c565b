# 'make docs' builds the site. hooks.py derives the navigation from docs/README.md.
site_name: kubectl etcdmember
site_url: !ENV [DOCS_SITE_URL, ""]
repo_url: !ENV [DOCS_REPO_URL, "https://github.com/etcdmember/kubectl-etcdmember"]
docs_dir: ../../docs
site_dir: ../../bin/site
strict: true
hooks: [hooks.py]

exclude_docs: |
  *.go
  *.txtar

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  font: false # Readers load no fonts from another host.
  features: [content.code.copy, navigation.footer, navigation.prune, navigation.tabs, search.highlight, toc.integrate]

markdown_extensions:
- pymdownx.highlight
- pymdownx.superfences
- toc:
    permalink: true
    # These are the anchors that GitHub generates, so each link works in both places.
    slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
