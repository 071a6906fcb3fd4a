"""Links the names of exported types and members, written in backticks, to the Javadoc.

The names come from the index that Javadoc builds for its own search. A name is linked once in each
section, and only if it can mean just one thing. docs/contribute/site.md has the rules.
"""

import html
import json
import re
from collections import defaultdict
from urllib.parse import unquote
from xml.etree.ElementTree import Element

from markdown import Extension
from markdown.treeprocessors import Treeprocessor
from mkdocs.utils import get_relative_url

# A name with dots, optional type arguments, and optional arguments.
NAME = re.compile(r"(?:@|new )?(?P<name>\w+(?:(?:\.|#|::)\w+)*)(?:<[^()]*>)?(?:\((?P<arguments>[^()]*)\))?")
FENCE = re.compile(r"(?ms)^ *```.*?^ *```")
DECLARED_TYPE = re.compile(r"\b(?:class|record|interface|enum) ([A-Z]\w*)")
FOREIGN_IMPORT = re.compile(r"import (?!io\.github\.multipaxos)[\w.]+\.(\w+);")
INHERITED = re.compile(r'(?s)<div class="inherited-list">.*?</div>')
INHERITED_LINK = re.compile(r'href="(?:[^":#]*/)?([\w.]+)\.html#([^"]+)"')


class Api:
    """The exported types and their members, each with its address in the Javadoc."""

    def __init__(self, files):
        self.files = files
        self.packages = {
            it["l"]: f"api/{it['m']}/{it['l'].replace('.', '/')}/"
            for it in self.index("package")
            if "m" in it
        }
        self.types = defaultdict(list)  # by name, such as PaxosNode.Builder: the pages
        for it in self.index("type"):
            if it.get("p") in self.packages:  # The index of packages lacks those of generated classes.
                self.types[it["l"]].append(self.page_of(it["p"], it["l"]))
                self.types[f"{it['p']}.{it['l']}"].append(self.page_of(it["p"], it["l"]))
        self.declared = defaultdict(list)  # by page: the anchors of the members
        for it in self.index("member"):
            if it["p"] in self.packages:
                self.declared[self.page_of(it["p"], it["c"])].append(unquote(it.get("u", it["l"])))
        self.members = {}

    def index(self, kind):
        file = self.files.get_file_from_path(f"api/{kind}-search-index.js")
        script = file.content_string if file else "[]"  # the Javadoc may not have been built
        return json.loads(script[script.index("[") : script.rindex("]") + 1])

    def page_of(self, package, type_name):
        return f"{self.packages[package]}{type_name}.html"

    def type(self, name):
        pages = self.types.get(name, [])
        return pages[0] if len(pages) == 1 else None

    def members_of(self, page):
        """Returns the page and the anchor of each member of a type, also of the inherited ones."""
        if page not in self.members:
            lists = "".join(INHERITED.findall(self.files.get_file_from_path(page).content_string))
            inherited = [(self.type(owner), unquote(it)) for owner, it in INHERITED_LINK.findall(lists)]
            members = [(page, it) for it in self.declared[page]] + inherited
            self.members[page] = [(owner, it) for owner, it in members if it in self.declared[owner]]
        return self.members[page]

    def member(self, page, name, arguments):
        """Of several overloads, returns the first with that many arguments, or else the first."""
        overloads = [it for it in self.members_of(page) if it[1].split("(")[0] == name]
        if arguments is not None:
            overloads.sort(key=lambda it: count(it[1].partition("(")[2][:-1]) != count(arguments))
        return "#".join(overloads[0]) if overloads else None


def count(arguments):
    return arguments.count(",") + 1 if arguments.strip() else 0


class Names:
    """What the names mean on one page."""

    def __init__(self, markdown, ambiguous):
        code = "".join(FENCE.findall(markdown))
        self.others = {*ambiguous, *DECLARED_TYPE.findall(code), *FOREIGN_IMPORT.findall(code)}
        words = set(re.findall(r"\b[A-Z]\w+", " ".join(re.findall(r"`+([^`]*)`+", markdown))))
        named = [name for name in api.types if name.split(".")[0] in words]
        self.named_types = [page for name in named for page in api.types[name]]

    def address_of(self, text):
        match = NAME.fullmatch(text)
        if not match or match["name"] in self.others:
            return None
        name, arguments = re.sub("#|::", ".", match["name"]), match["arguments"]
        if name in api.packages:
            return api.packages[name] + "package-summary.html"
        if name in api.types:
            return api.type(name)
        owner, _, member = name.rpartition(".")
        if owner:
            return api.type(owner) and api.member(api.type(owner), member, arguments)
        # A single word without parentheses can also be a setting, a subcommand or a value.
        if not name[0].islower() or (arguments is None and name.islower()):
            return None
        found = {api.member(page, name, arguments) for page in self.named_types} - {None}
        return found.pop() if len(found) == 1 else None


class Links(Treeprocessor):
    def run(self, root):
        self.linked = set()
        self.visit(root)

    def visit(self, parent):
        for index, element in enumerate(parent):
            if element.tag in ("h1", "h2"):
                self.linked.clear()
            elif element.tag == "code":
                address = names.address_of(html.unescape(element.text or ""))
                if address and address not in self.linked:
                    self.linked.add(address)
                    parent[index] = link_around(element, address)
            elif element.tag not in ("a", "pre", "h3", "h4", "h5", "h6"):
                self.visit(element)


def link_around(code, address):
    page, hash_sign, anchor = address.partition("#")
    link = Element("a", {"class": "api", "href": get_relative_url(page, page_url) + hash_sign + anchor})
    link.tail, code.tail = code.tail, None
    link.append(code)
    return link


class ApiLinks(Extension):
    def extendMarkdown(self, md):
        # These links are final, so this runs after MkDocs has turned .md into .html (0).
        md.treeprocessors.register(Links(md), "api_links", -1)


api = None
names = None
page_url = None


def on_config(config):
    config.markdown_extensions.append(ApiLinks())


def on_files(files, **_):
    global api
    api = Api(files)


def on_page_markdown(markdown, page, config, **_):
    global names, page_url
    names = Names(markdown, config.extra["ambiguous_names"])
    page_url = page.url
    return markdown
