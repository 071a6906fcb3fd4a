# The site. .ci/site builds it, and docs/contribute/site.md explains it.
site_name: Multi-Paxos for the JVM
site_description: An embeddable Java library that keeps the state of your application on several machines.
site_url: !ENV [SITE_URL, 'https://multipaxos.github.io/multipaxos/']
repo_url: https://github.com/multipaxos/multipaxos
repo_name: GitHub
copyright: 'Licence: Apache-2.0'

docs_dir: ..
site_dir: ../../target/site
exclude_docs: /site/
use_directory_urls: false
strict: true

# Every page must be listed here. An entry without a title takes the title of its page.
nav:
  - Home: index.md
  - Start:
      - use/tutorial.md
      - use/installing.md
      - use/choosing.md
      - use/guarantees.md
      - use/comparison.md
  - Replicate any state:
      - use/plain.md
      - use/state-on-disk.md
      - use/own-log-and-transport.md
      - use/adopting.md
  - Build your service:
      - use/replica.md
      - use/requests.md
      - use/timers.md
      - use/outbox.md
      - use/tables-on-disk.md
      - use/records.md
      - use/migrations.md
      - use/errors.md
      - use/clients.md
      - use/http.md
      - use/watches.md
      - use/embedding.md
      - use/testing-your-application.md
      - use/replay.md
      - use/spring.md
      - use/groups.md
      - use/locks.md
      - use/commit.md
      - use/transactional.md
  - Operate:
      - use/configuration.md
      - operate/tls.md
      - operate/operations.md
      - operate/runbook.md
      - operate/members.md
      - operate/deploying.md
      - operate/backup.md
      - operate/recover.md
      - operate/upgrading.md
      - operate/zones.md
      - operate/data.md
      - operate/erase.md
  - Example servers:
      - source/paxos-examples/README.md
      - operate/coordination-server.md
  - Older interfaces and formats:
      - use/record-machine.md
      - operate/old-formats.md
  - Reference:
      - reference/settings.md
      - reference/codes.md
      - reference/metrics.md
      - reference/command.md
      - reference/status-port.md
      - reference/calls.md
      - reference/plain-json.md
      - reference/chart.md
      - reference/dump-and-export.md
      - reference/guarantees.md
      - internals/glossary.md
      - use/compatibility.md
      - benchmarks.md
      - changelog.md
  - Internals:
      - source/paxos-core/README.md
      - internals/architecture.md
      - internals/protocol.md
      - internals/identity.md
      - internals/tables.md
      - internals/bounds.md
      - internals/releases.md
      - internals/hosts.md
      - internals/storage.md
      - internals/wire.md
      - internals/formats.md
      - spec/README.md
      - adr/README.md
  - Contribute:
      - contribute/contributing.md
      - contribute/testing.md
      - contribute/simulation.md
      - contribute/scenarios.md
      - contribute/histories.md
      - contribute/playground.md
      - contribute/site.md
      - contribute/dependencies.md
  - Javadoc: api/index.html
  - Playground: playground/index.html

# The decisions have an index of their own, and source files are reached by links.
not_in_nav: |
  /adr/0*.md
  /source/

validation:
  nav:
    omitted_files: warn
  links:
    absolute_links: warn
    unrecognized_links: warn
    anchors: ignore # hooks/built_site.py checks them, also those of the Javadoc

extra:
  generator: false
  # Names that are never linked to the Javadoc by themselves, because the pages also use them for
  # something else. A qualified name, such as Settings.get, is still linked.
  ambiguous_names: [Verdict, Watch, get, join, put, remove, run, size]

theme:
  name: material
  custom_dir: theme
  font: false # Material would load fonts from Google
  favicon: assets/icon.svg
  logo: assets/icon.svg
  icon:
    repo: fontawesome/brands/github
  features:
    - content.action.edit
    - content.code.copy
    - navigation.footer
    - search.highlight
  palette:
    - media: '(prefers-color-scheme)'
      toggle: { icon: material/brightness-auto, name: Use light colours }
    - media: '(prefers-color-scheme: light)'
      scheme: default
      toggle: { icon: material/weather-sunny, name: Use dark colours }
    - media: '(prefers-color-scheme: dark)'
      scheme: slate
      toggle: { icon: material/weather-night, name: Use the colours of the system }

extra_css:
  - assets/site.css
extra_javascript:
  - assets/diagrams.js

plugins:
  - search:
      # Also splits names such as tls.key-file and Replica.start(...) into words.
      separator: '[\s\-,:;!=\[\]()"`/]+|\.(?!\d)|&[lg]t;'

markdown_extensions:
  - sane_lists
  - toc:
      permalink: true
      toc_depth: 3
  - pymdownx.highlight:
      line_spans: line # gives each line an id, for the links to a line of a source file
  - pymdownx.magiclink
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: diagram # Material would load Mermaid from another host for the class "mermaid"
          format: !!python/name:pymdownx.superfences.fence_div_format

hooks:
  - hooks/github_markdown.py
  - hooks/parts.py
  - hooks/repository.py
  - hooks/api_links.py
  - hooks/search_order.py
  - hooks/built_site.py
