"""Checks the files of the built site, including the Javadoc and the playground.

Every link must lead to a file and an anchor that exist. Nothing may be loaded from another host.
No address may begin with a slash, because GitHub Pages serves the site below a prefix.
"""

import logging
import posixpath
import re
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit

log = logging.getLogger("mkdocs.hooks.built_site")

CSS_ADDRESS = re.compile(r"""url\(\s*(?:"([^"]*)"|'([^']*)'|([^)]*))|@import\s+["']([^"']*)""")
# The playground reads the part after the # as its own state.
PLAYGROUND_STATE = re.compile(r"free|(lesson|run)=.+")
# Material's script asks other hosts for more if it finds one of these.
MATERIAL_TRIGGERS = {("data-md-component", "source"), ("class", "mermaid")}


def addresses_in_css(css):
    return ["".join(groups) for groups in CSS_ADDRESS.findall(re.sub(r"(?s)/\*.*?\*/", "", css))]


class Document(HTMLParser):
    """What an HTML, SVG or CSS file offers and needs."""

    def __init__(self, path):
        super().__init__()
        self.anchors = set()
        self.links = set()
        self.loads = set()
        self.triggers = set()
        text = path.read_text(encoding="utf-8")
        if path.suffix == ".css":
            self.loads.update(addresses_in_css(text))
        else:
            self.feed(text)

    def handle_starttag(self, tag, attributes):
        self.triggers.update(MATERIAL_TRIGGERS.intersection(attributes))
        is_link = tag == "a" or ("rel", "canonical") in attributes
        for name, value in attributes:
            if not value:
                continue
            if name == "id" or (tag, name) == ("a", "name"):
                self.anchors.add(value)
            elif name in ("href", "xlink:href"):
                (self.links if is_link else self.loads).add(value)
            elif name in ("src", "data", "poster"):
                self.loads.add(value)
            elif name == "srcset":
                self.loads.update(choice.split()[0] for choice in value.split(","))
            elif name == "style":
                self.loads.update(addresses_in_css(value))

    def handle_data(self, data):
        if self.cdata_elem == "style":
            self.loads.update(addresses_in_css(data))


class Site:
    def __init__(self, directory, prefix):
        self.prefix = prefix
        paths = {path.relative_to(directory).as_posix(): path for path in directory.rglob("*")}
        self.names = {name for name, path in paths.items() if path.is_file()}
        self.documents = {
            name: Document(paths[name]) for name in self.names if name.endswith((".html", ".svg", ".css"))
        }

    def problems(self):
        for name, document in sorted(self.documents.items()):
            for attribute, value in document.triggers:
                yield f'{name} has {attribute}="{value}", for which Material asks another host'
            for address in sorted(document.links | document.loads):
                parts = urlsplit(address)
                if parts.netloc and address in document.loads:
                    yield f"{name} loads {address} from another host"
                elif not parts.scheme and not parts.netloc:
                    if problem := self.problem_of(name, unquote(parts.path), unquote(parts.fragment)):
                        yield f"{name} refers to {address}, {problem}"

    def problem_of(self, name, path, anchor):
        # The page for missing addresses is shown at any depth, so it has to name the prefix.
        if name == "404.html" and path.startswith(self.prefix):
            path = path.removeprefix(self.prefix) or "."
        if path.startswith("/"):
            return "which does not work below a prefix"
        target = posixpath.normpath(posixpath.join(posixpath.dirname(name), path)) if path else name
        if target not in self.names:
            target = posixpath.normpath(f"{target}/index.html")
        if target not in self.names:
            return "which does not exist"
        if not anchor or (target == "playground/index.html" and PLAYGROUND_STATE.fullmatch(anchor)):
            return None
        if target not in self.documents or anchor not in self.documents[target].anchors:
            return "but that page has no such anchor"
        return None


def on_post_build(config):
    for problem in Site(Path(config.site_dir), urlsplit(config.site_url).path).problems():
        log.warning("%s", problem)
