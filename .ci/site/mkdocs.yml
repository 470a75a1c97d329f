# The site, which .ci/build-site builds. pages.py adds the pages of the repository, and derives the navigation from docs/README.md.
site_name: Supervised
site_description: A distributed supervisor for Jakarta EE and MicroProfile
docs_dir: assets
site_dir: ../../target/site
# With this setting, and without site_url, the site works at any address and below any path.
use_directory_urls: false
hooks: [pages.py]

strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  custom_dir: theme
  font: false # the theme's fonts would come from another host
  icon:
    logo: material/file-tree
  features:
    - content.code.copy
    - navigation.footer
    - navigation.tabs
    - navigation.top
    - search.highlight
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: material/weather-night, name: Use dark colours}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: material/weather-sunny, name: Use light colours}
extra_css: [manual.css]

plugins:
  - search:
      # Separates the words within annotations and method calls, but not at the dots of a configuration key.
      separator: '[\s\-,:;!=@\[\]()<>{}"`/]+|&[lg]t;|\.(?!\w)|(?<!supervised(?:\.\w+)*)\.'

markdown_extensions:
  - sane_lists
  - tables
  - toc:
      permalink: true
      toc_depth: 3
  - pymdownx.highlight
  - pymdownx.superfences
